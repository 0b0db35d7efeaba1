package dev.quoin.core.lease;

import dev.quoin.api.storage.ReadView;
import java.util.function.ToLongFunction;

/**
 * Sorts lease IDs by remaining time, then by ID. Each lease's remaining time is read only once, because renewals can
 * change it during the sort. The sort is an in-place heapsort on two primitive arrays, so it needs 16 bytes per lease.
 */
final class ExpiryOrder {
    private final long[] ids;
    private final long[] remaining;
    private int size;

    private ExpiryOrder(int leases) {
        ids = new long[leases];
        remaining = new long[leases];
    }

    /** Returns the IDs of all leases in the view, ordered by expiry time, earliest first. */
    static long[] of(ReadView view, ToLongFunction<LeaseTable.Row> remainingNanos) {
        ExpiryOrder order = new ExpiryOrder(LeaseTable.count(view));
        LeaseTable.forEach(view, row -> order.add(row.id(), remainingNanos.applyAsLong(row)));
        order.sort();
        return order.ids;
    }

    private void add(long id, long remainingNanos) {
        ids[size] = id;
        remaining[size] = remainingNanos;
        size++;
    }

    private void sort() {
        for (int root = size / 2 - 1; root >= 0; root--) {
            siftDown(root, size);
        }
        for (int end = size - 1; end > 0; end--) {
            swap(0, end);
            siftDown(0, end);
        }
    }

    private void siftDown(int root, int end) {
        int parent = root;
        while (parent < end / 2) {
            int child = 2 * parent + 1;
            if (child + 1 < end && precedes(child, child + 1)) {
                child++;
            }
            if (!precedes(parent, child)) {
                return;
            }
            swap(parent, child);
            parent = child;
        }
    }

    private boolean precedes(int a, int b) {
        return remaining[a] == remaining[b] ? Long.compareUnsigned(ids[a], ids[b]) < 0 : remaining[a] < remaining[b];
    }

    private void swap(int a, int b) {
        long id = ids[a];
        ids[a] = ids[b];
        ids[b] = id;
        long nanos = remaining[a];
        remaining[a] = remaining[b];
        remaining[b] = nanos;
    }
}
