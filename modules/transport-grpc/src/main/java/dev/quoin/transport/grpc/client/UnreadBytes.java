package dev.quoin.transport.grpc.client;

import dev.quoin.api.support.ResponseMemory;
import dev.quoin.transport.grpc.http2.Http2Connection;
import java.util.function.LongSupplier;

/**
 * Charges the unsent bytes of a call to a budget. The amount is rounded up to whole chunks, because a partly sent chunk
 * stays allocated. The budget's lock is therefore taken once per chunk instead of once per frame. Thread-safe.
 */
final class UnreadBytes {
    /** A call is charged from the time that it has this many unsent bytes until it has none. */
    static final int THRESHOLD = Http2Connection.LARGE_QUEUE_BYTES;

    private final LongSupplier unsent;
    private final ResponseMemory.Share share;
    private volatile long charged;

    UnreadBytes(ResponseMemory budget, LongSupplier unsent, Runnable evict, Runnable resume) {
        this.unsent = unsent;
        share = budget.share(() -> charged = rounded(), evict, resume);
    }

    private long rounded() {
        long bytes = unsent.getAsLong();
        return bytes <= 0 || charged == 0 && bytes < THRESHOLD
                ? 0
                : Math.ceilDiv(bytes, ChunkPool.SIZE) * ChunkPool.SIZE;
    }

    /** Called after the number of unsent bytes has changed. */
    void update() {
        if (rounded() != charged) {
            share.update();
        }
    }

    /** Called after the client has accepted bytes. */
    void progress() {
        share.touch();
        update();
    }

    /** Charges a buffer that the unsent bytes do not include, and returns the number of its holders. */
    int retain(byte[] buffer) {
        return share.retain(buffer);
    }

    void release(byte[] buffer) {
        share.release(buffer);
    }

    boolean mayGrow() {
        return share.mayGrow();
    }

    void close() {
        share.close();
    }
}
