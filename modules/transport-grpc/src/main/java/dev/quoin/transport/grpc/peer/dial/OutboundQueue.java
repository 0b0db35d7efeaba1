package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.transport.grpc.peer.stream.Grpc;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/** A queue of outbound messages, bounded in count and bytes. Multiple producers, one consumer. */
final class OutboundQueue {
    /** The target size of one write. A single message may be larger. */
    private static final int BATCH_BYTES = 64 << 10;
    /**
     * The size of the buffer that is reused for batches. One small buffer is usually enough, because most batches fit
     * into it and are sent before the next batch is built.
     */
    private static final int KEPT_BYTES = 4 << 10;

    private final MpscArrayQueue<Outbound> messages;
    private final AtomicLong bytes = new AtomicLong();
    private final long maxBytes;
    private final ArrayList<Outbound> batch = new ArrayList<>();
    private @Nullable ByteBuf kept;

    private record Outbound(List<byte[]> parts, int bytes) {}

    OutboundQueue(int maxMessages, long maxBytes) {
        this.messages = new MpscArrayQueue<>(maxMessages);
        this.maxBytes = maxBytes;
    }

    /** Queues a message. Returns false if the queue is full. */
    boolean offer(List<byte[]> parts) {
        int size = 0;
        for (int i = 0; i < parts.size(); i++) {
            size += parts.get(i).length;
        }
        if (bytes.addAndGet(size) > maxBytes || !messages.offer(new Outbound(parts, size))) {
            bytes.addAndGet(-size);
            return false;
        }
        return true;
    }

    /**
     * Returns the next batch in wire format, copied into one direct buffer. Wrapping the messages' byte arrays would
     * only postpone the copy. In addition, writes of large wrapped arrays have been seen to fail between Netty's HTTP/2
     * queues and epoll.
     */
    @Nullable
    ByteBuf poll(ByteBufAllocator memory) {
        int size = 0;
        while (size < BATCH_BYTES) {
            Outbound next = messages.poll();
            if (next == null) {
                break;
            }
            batch.add(next);
            size += Grpc.PREFIX_BYTES + next.bytes;
        }
        if (batch.isEmpty()) {
            return null;
        }
        try {
            ByteBuf together = room(memory, size);
            for (int i = 0; i < batch.size(); i++) {
                write(batch.get(i), together);
            }
            return together;
        } finally {
            bytes.addAndGet((long) Grpc.PREFIX_BYTES * batch.size() - size);
            batch.clear();
        }
    }

    private ByteBuf room(ByteBufAllocator memory, int size) {
        if (size > KEPT_BYTES) {
            return memory.directBuffer(size);
        }
        if (kept == null || kept.refCnt() > 1) {
            forget();
            kept = memory.directBuffer(KEPT_BYTES, KEPT_BYTES);
        }
        return kept.clear().retain();
    }

    private void forget() {
        if (kept != null) {
            kept.release();
            kept = null;
        }
    }

    private static void write(Outbound message, ByteBuf into) {
        Grpc.prefix(into, message.bytes);
        for (int i = 0; i < message.parts.size(); i++) {
            into.writeBytes(message.parts.get(i));
        }
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    /** Discards all messages. Consumer thread only. */
    void clear() {
        forget();
        for (Outbound next = messages.poll(); next != null; next = messages.poll()) {
            bytes.addAndGet(-next.bytes);
        }
    }
}
