package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.compress.Compressor;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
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
    private final LongAdder sentBytes;
    private final Compressor compressor = new Compressor();
    private boolean compresses;
    private @Nullable ByteBuf kept;

    private record Outbound(List<byte[]> parts, int bytes, boolean isCompressed) {}

    /** Creates a queue that adds the size of each polled message, before compression, to {@code sentBytes}. */
    OutboundQueue(int maxMessages, long maxBytes, LongAdder sentBytes) {
        this.sentBytes = sentBytes;
        this.messages = new MpscArrayQueue<>(maxMessages);
        this.maxBytes = maxBytes;
    }

    /** Queues a message. Returns false if the queue is full. */
    boolean offer(List<byte[]> parts) {
        int size = 0;
        for (int i = 0; i < parts.size(); i++) {
            size += parts.get(i).length;
        }
        if (bytes.addAndGet(size) > maxBytes || !messages.offer(new Outbound(parts, size, false))) {
            bytes.addAndGet(-size);
            return false;
        }
        return true;
    }

    /** Prepares for a new connection, whose receiver knows no earlier message. Consumer thread only. */
    void startStream(boolean compressed) {
        compresses = compressed;
        compressor.restart();
    }

    /**
     * Returns the next batch in wire format, copied into one direct buffer. Wrapping the messages' byte arrays would
     * only postpone the copy. In addition, writes of large wrapped arrays have been seen to fail between Netty's HTTP/2
     * queues and epoll.
     */
    @Nullable
    ByteBuf poll(ByteBufAllocator memory) {
        int size = 0;
        for (int taken = 0; taken < BATCH_BYTES; ) {
            Outbound next = messages.poll();
            if (next == null) {
                break;
            }
            bytes.addAndGet(-next.bytes);
            sentBytes.add(Grpc.PREFIX_BYTES + next.bytes);
            taken += Grpc.PREFIX_BYTES + next.bytes;
            byte[] chunk = compresses ? compressor.compress(next.parts, next.bytes) : null;
            Outbound sent = chunk == null ? next : new Outbound(List.of(chunk), chunk.length, true);
            batch.add(sent);
            size += Grpc.PREFIX_BYTES + sent.bytes;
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
        into.writeByte(message.isCompressed ? Grpc.COMPRESSED : 0).writeInt(message.bytes);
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
        compressor.close();
        for (Outbound next = messages.poll(); next != null; next = messages.poll()) {
            bytes.addAndGet(-next.bytes);
        }
    }
}
