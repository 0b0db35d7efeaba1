package dev.quoin.transport.grpc.client;

import dev.quoin.api.support.ResponseMemory;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Tracks the large events that a watch stream has yet to send. Other streams may be sending the same buffers. */
final class SharedEvents {
    private final AtomicLong unsent = new AtomicLong();

    /** Event loop only, like the next field. */
    private final ArrayDeque<Message> queued = new ArrayDeque<>(2);

    private long queuedBytes;

    /** The shared buffers of one message. */
    static final class Message {
        final List<byte[]> arrays = new ArrayList<>(1);
        private long unsent;
        private long end;
    }

    /** Returns true if a message in its {@linkplain MessageStream queued form} has a shareable part. */
    static boolean hasAny(Object form) {
        if (form instanceof Object[] parts) {
            for (Object part : parts) {
                if (hasAny(part)) {
                    return true;
                }
            }
        }
        return form instanceof ByteBuffer part && ResponseMemory.isShareable(part);
    }

    /** Counts the shareable parts of a message. Called by the sending thread. */
    @SuppressWarnings("ByteBufferBackingArray") // The array only identifies the memory.
    Message submit(Object form) {
        Message message = new Message();
        for (Object part : form instanceof Object[] parts ? parts : new Object[] {form}) {
            if (part instanceof ByteBuffer buffer && ResponseMemory.isShareable(buffer)) {
                message.arrays.add(buffer.array());
                message.unsent += buffer.remaining();
            }
        }
        unsent.addAndGet(message.unsent);
        return message;
    }

    /** Returns the unsent bytes of the shared buffers. Thread-safe. */
    long unsentBytes() {
        return unsent.get();
    }

    /** Records that the stream's queue has grown. */
    void grown(long bytes) {
        queuedBytes += bytes;
    }

    /** Records that the stream's queue now ends with this message. */
    void queued(Message message) {
        message.end = queuedBytes;
        queued.add(message);
    }

    /** Releases the messages that are no longer among the last {@code pendingBytes} of the stream. */
    void drainedTo(long pendingBytes, Consumer<byte[]> release) {
        Message first;
        while ((first = queued.peek()) != null) {
            long left = Math.clamp(first.end - (queuedBytes - pendingBytes), 0, first.unsent);
            unsent.addAndGet(left - first.unsent);
            first.unsent = left;
            if (left > 0) {
                return;
            }
            queued.remove().arrays.forEach(release);
        }
    }
}
