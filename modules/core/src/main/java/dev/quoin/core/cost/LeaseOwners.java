package dev.quoin.core.cost;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Remembers to whom this member has granted leases. The store does not record that. Thread-safe.
 *
 * <p>Beyond {@link #CAPACITY} leases, this keeps a sample by the hash of the ID, in which each lease represents
 * several. A client that leaks leases therefore keeps its share of the sample, however many leases others hold.
 */
final class LeaseOwners {
    static final int CAPACITY = 8192;

    private static final int MAX_SHARED_OWNERS = 256;

    @GuardedBy("this")
    private Map<Long, Sample> leases = new HashMap<>();

    /** Lets the leases of a client share one key. */
    @GuardedBy("this")
    private final Map<CostKey, CostKey> owners = new HashMap<>();

    /** One of 2^level new leases is kept. */
    @GuardedBy("this")
    private int level;

    /** A lease that represents 2^level leases of its owner. */
    record Sample(CostKey owner, int level) {}

    /** The leases at one time. Counting consumes it. */
    record Snapshot(Map<Long, Sample> leases) {}

    synchronized void add(long id, CostKey owner) {
        if (!isSampled(id, level)) {
            return;
        }
        if (owners.size() == MAX_SHARED_OWNERS) {
            owners.clear();
        }
        leases.put(id, new Sample(owners.computeIfAbsent(owner, same -> same), level));
        while (leases.size() > CAPACITY) {
            int raised = ++level;
            leases.keySet().removeIf(kept -> !isSampled(kept, raised));
            leases.replaceAll((_, kept) -> kept.level >= raised ? kept : new Sample(kept.owner, raised));
        }
    }

    /** Hashes the ID, because a client may choose it. */
    private static boolean isSampled(long id, int level) {
        long mixed = (id ^ id >>> 31) * 0x9E3779B97F4A7C15L;
        return Long.numberOfLeadingZeros((mixed ^ mixed >>> 29) * 0xBF58476D1CE4E5B9L) >= level;
    }

    synchronized Optional<CostKey> owner(long id) {
        return Optional.ofNullable(leases.get(id)).map(Sample::owner);
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(new HashMap<>(leases));
    }

    /**
     * Forgets the leases of a snapshot that have ended, and adds the others to their owners' rows.
     *
     * @param exists looks a lease up in a view that is newer than the snapshot. It runs without the lock
     */
    void count(Snapshot snapshot, LongPredicate exists, GroupedCosts rows) {
        Map<Long, Sample> ended = snapshot.leases;
        Map<CostKey, Long> counts = new HashMap<>();
        ended.entrySet().removeIf(lease -> {
            boolean isLive = exists.test(lease.getKey());
            if (isLive) {
                counts.merge(lease.getValue().owner, 1L << lease.getValue().level, Long::sum);
            }
            return isLive;
        });
        counts.forEach((owner, count) -> rows.add(owner, Tally.of(Measure.LEASES, count)));
        synchronized (this) {
            Map<Long, Sample> kept = leases;
            ended.forEach(kept::remove);
            if (kept.size() < CAPACITY / 4 && !ended.isEmpty()) {
                // A copy has a smaller table.
                leases = new HashMap<>(kept);
                level = kept.isEmpty() ? 0 : Math.max(0, level - 1);
            }
        }
    }
}
