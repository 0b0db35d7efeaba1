package dev.quoin.core.kv;

import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;

/**
 * Limits the heap memory for the key-value records in one response. The limit applies to deletions and transactions.
 *
 * <p>Every member must apply a committed request in the same way, however much memory it has. A request that exceeds
 * the limit is therefore still applied in full. Once the limit is exceeded, the remaining records are left out of the
 * response, and the caller sends an error instead of that response. Used by one thread.
 */
public final class ResponseLimit implements AutoCloseable {
    /**
     * Half of the heap overhead of a record's buffer. Only half is counted here, because {@link #reserve} doubles its
     * argument.
     */
    private static final int RECORD_OVERHEAD = 48;

    private final HeapBudget heap;
    private final HeapBudget.Reservation share;
    private final boolean isTrial;
    private long bytesLeft;
    private boolean omitsRecords;

    /**
     * Creates the limit for one request.
     *
     * @param isAwaited whether a client of this member is waiting for the response. If not, the response needs no
     *     records
     */
    public ResponseLimit(HeapBudget heap, boolean isAwaited) {
        this(heap, isAwaited, Long.MAX_VALUE);
    }

    /** Creates a limit that is also exceeded if the response needs more than {@code maxBytes}. */
    public ResponseLimit(HeapBudget heap, boolean isAwaited, long maxBytes) {
        this.bytesLeft = maxBytes;
        this.isTrial = maxBytes < Long.MAX_VALUE;
        this.heap = heap;
        this.share = heap.newReservation();
        this.omitsRecords = !isAwaited;
    }

    /** Returns true if the response may lack records, and must not be sent. */
    public boolean omitsRecords() {
        return omitsRecords;
    }

    /** Reserves memory for a record, and returns false if the record must be omitted. */
    boolean admit(byte[] record) {
        if (!omitsRecords) {
            try {
                reserve(record.length + RECORD_OVERHEAD);
            } catch (RequestException e) {
                exceeded();
            }
        }
        return !omitsRecords;
    }

    /**
     * Reserves memory for a part of the response, and for its copy in the finished response.
     *
     * @throws RequestException if the limit is exceeded
     */
    void reserve(int bytes) {
        bytesLeft -= bytes;
        if (bytesLeft < 0) {
            throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
        share.reserve(2L * bytes);
    }

    /** Returns true if a long range should exceed this limit too, because the caller can serve it in slices. */
    boolean isTrial() {
        return isTrial;
    }

    void exceeded() {
        omitsRecords = true;
    }

    HeapBudget heap() {
        return heap;
    }

    @Override
    public void close() {
        share.close();
    }
}
