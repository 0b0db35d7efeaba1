package dev.quoin.core.lease;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The timed leases by ID. Thread-safe.
 *
 * <p>This hash table chains the leases themselves through {@link TimedLease#nextInBucket}, and so needs at most 8 bytes
 * per lease. A {@code ConcurrentHashMap} needs 64, which would nearly halve the number of leases that fit in the heap.
 * Each segment has its own lock, so growing a segment delays only a few renewals, and only briefly.
 */
final class LeaseIndex {
    private static final int SEGMENT_BITS = 6;

    private final Segment[] segments = new Segment[1 << SEGMENT_BITS];
    private final AtomicInteger size = new AtomicInteger();
    private final long seed;

    /** Creates an empty index. Clients can choose lease IDs, so {@code seed} should be unknown to them. */
    LeaseIndex(long seed) {
        this.seed = seed;
        for (int i = 0; i < segments.length; i++) {
            segments[i] = new Segment();
        }
    }

    int size() {
        return size.get();
    }

    @Nullable
    TimedLease get(long id) {
        return segment(id).get(id);
    }

    /** Adds a lease, and replaces any lease with the same ID. */
    void put(TimedLease lease) {
        segment(lease.id).put(lease);
    }

    /** Adds a lease and returns null, or returns the existing lease with the same ID. */
    @Nullable
    TimedLease putIfAbsent(TimedLease lease) {
        return segment(lease.id).putIfAbsent(lease);
    }

    void remove(long id) {
        segment(id).remove(id);
    }

    void clear() {
        for (Segment segment : segments) {
            segment.clear();
        }
    }

    private Segment segment(long id) {
        return segments[(int) (hash(id) >>> (Long.SIZE - SEGMENT_BITS))];
    }

    /** Applies the 64-bit finalizer of MurmurHash3. */
    private long hash(long id) {
        long h = id ^ seed;
        h = (h ^ (h >>> 33)) * 0xFF51AFD7ED558CCDL;
        h = (h ^ (h >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return h ^ (h >>> 33);
    }

    /** A part of the table. Its lock guards its buckets and the links between their leases. */
    private final class Segment {
        private @Nullable TimedLease[] buckets = new TimedLease[1];
        private int count;

        synchronized @Nullable TimedLease get(long id) {
            TimedLease lease = buckets[bucket(id)];
            while (lease != null && lease.id != id) {
                lease = lease.nextInBucket;
            }
            return lease;
        }

        synchronized void put(TimedLease lease) {
            remove(lease.id);
            add(lease);
        }

        synchronized @Nullable TimedLease putIfAbsent(TimedLease lease) {
            TimedLease existing = get(lease.id);
            if (existing == null) {
                add(lease);
            }
            return existing;
        }

        synchronized void remove(long id) {
            int bucket = bucket(id);
            TimedLease previous = null;
            for (TimedLease lease = buckets[bucket]; lease != null; lease = lease.nextInBucket) {
                if (lease.id == id) {
                    if (previous == null) {
                        buckets[bucket] = lease.nextInBucket;
                    } else {
                        previous.nextInBucket = lease.nextInBucket;
                    }
                    lease.nextInBucket = null;
                    count--;
                    size.decrementAndGet();
                    return;
                }
                previous = lease;
            }
        }

        synchronized void clear() {
            buckets = new TimedLease[1];
            size.addAndGet(-count);
            count = 0;
        }

        private void add(TimedLease lease) {
            if (count == buckets.length) {
                grow();
            }
            link(lease);
            count++;
            size.incrementAndGet();
        }

        private void grow() {
            @Nullable TimedLease[] old = buckets;
            buckets = new TimedLease[2 * old.length];
            for (TimedLease first : old) {
                TimedLease lease = first;
                while (lease != null) {
                    TimedLease next = lease.nextInBucket;
                    link(lease);
                    lease = next;
                }
            }
        }

        private void link(TimedLease lease) {
            int bucket = bucket(lease.id);
            lease.nextInBucket = buckets[bucket];
            buckets[bucket] = lease;
        }

        private int bucket(long id) {
            return (int) hash(id) & (buckets.length - 1);
        }
    }
}
