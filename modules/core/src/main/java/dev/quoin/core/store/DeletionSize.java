package dev.quoin.core.store;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Estimates the bytes that a deletion writes. It measures in short slices, each of which may use a newer view. Used by
 * one thread at a time.
 */
public final class DeletionSize {
    /** The work of one slice, in bytes written. Keys that do not exist count as {@link #KEY_OVERHEAD}. */
    private static final int SLICE_BYTES = 256 << 10;

    private static final int LEASE_CHUNK_BYTES = 4 << 10;
    /** The fixed size of the rows that the deletion of a key writes. */
    private static final int KEY_OVERHEAD = 96;
    /** The number of rows that have the key: the old version, the tombstone, the log row, and the head's removal. */
    private static final int KEY_COPIES = 4;

    private final Deque<KeyRange> ranges;
    private final long lease;
    /** The first key of the lease that is not in {@link #ranges} yet. */
    private byte[] leaseFrom = Keys.EMPTY;

    private boolean leaseHasMore;
    private long bytes;
    private long keys;
    private int keyCopies;

    private DeletionSize(List<KeyRange> ranges, long lease) {
        this.ranges = new ArrayDeque<>(ranges);
        this.lease = lease;
        this.leaseHasMore = lease != 0;
    }

    public static DeletionSize ofRanges(List<KeyRange> ranges) {
        return new DeletionSize(ranges, 0);
    }

    public static DeletionSize ofLease(long lease) {
        return new DeletionSize(List.of(), lease);
    }

    /** Returns an upper bound for deleting all keys of a store with the given {@linkplain Store#inUseBytes size}. */
    public static long upperBound(long storeBytes) {
        return 2 * storeBytes;
    }

    /** Returns the bytes that have been measured so far. */
    public long bytes() {
        return bytes;
    }

    /** Returns the number of keys that have been measured so far. */
    public long keys() {
        return keys;
    }

    public boolean isComplete() {
        return ranges.isEmpty() && !leaseHasMore;
    }

    /** Measures some more keys, and returns true if none remain. */
    public boolean measureSlice(StoreView view) {
        keyCopies = KEY_COPIES + (view.hasIndex() ? 1 : 0);
        long end = bytes + view.tuning().chunkBytes(SLICE_BYTES);
        while (bytes < end && !isComplete()) {
            if (ranges.isEmpty()) {
                addLeaseKeys(view);
            } else {
                measure(view, ranges.pop(), end);
            }
            end -= KEY_OVERHEAD;
        }
        return isComplete();
    }

    private void addLeaseKeys(StoreView view) {
        List<byte[]> chunk =
                LeaseKeys.chunk(view.backend(), lease, leaseFrom, view.tuning().chunkBytes(LEASE_CHUNK_BYTES));
        chunk.forEach(key -> ranges.add(KeyRange.of(key, Keys.EMPTY)));
        leaseHasMore = !chunk.isEmpty();
        if (leaseHasMore) {
            leaseFrom = Keys.after(chunk.getLast());
        }
    }

    private void measure(StoreView view, KeyRange range, long end) {
        if (range.single()) {
            ByteBuffer record = view.head(range.from());
            if (record != null) {
                add(range.from(), record);
            }
            return;
        }
        try (KeyScan scan = view.scan(range, view.revision())) {
            while (scan.next()) {
                ByteBuffer record = scan.record();
                byte[] key = KvRecord.keyOf(record);
                if (bytes >= end) {
                    ranges.push(new KeyRange(key, range.to(), false));
                    return;
                }
                add(key, record);
            }
        }
    }

    private void add(byte[] key, ByteBuffer record) {
        bytes += KEY_OVERHEAD + (long) keyCopies * key.length + record.limit();
        keys++;
    }
}
