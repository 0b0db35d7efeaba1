package dev.quoin.core.lease;

import java.util.HashMap;
import java.util.Map;

/**
 * Spreads the expiry times of the leases that a new leader takes over.
 *
 * <p>After a take-over, many leases may expire at once, which would flood the log with revocations. As in etcd, if
 * there are many leases, the number that expire in any one second is limited to 75% of the maximum revocation rate. A
 * lease that would exceed this limit moves to the next second that is not yet full. An expiry is only ever postponed.
 * Each lease is placed individually, so leases can arrive in any order and in small batches.
 */
final class ExpirySpreader {
    /** The maximum number of revocations per second. Fewer leases than this cannot cause a backlog. */
    static final int FEW = Math.toIntExact(LeaseTiming.REVOKES_PER_TICK * LeaseTiming.SECOND / LeaseTiming.TICK);

    static final int MAX_PER_SECOND = FEW * 3 / 4;

    /**
     * The maximum number of seconds whose expiries are counted. Without this bound, leases with distinct TTLs would
     * need one map entry each. Leases that expire in other seconds keep their expiry times.
     */
    private static final int MAX_SECONDS = 1 << 15;

    private final Map<Long, Integer> counts = new HashMap<>();
    /**
     * Maps each full second to a later second to try instead. A second is full once it has {@link #MAX_PER_SECOND}
     * expiries. All seconds between the two are full, and the later second may be full too.
     */
    private final Map<Long, Long> later = new HashMap<>();

    private int placed;

    /** Returns the expiry time to use for a lease that would expire at {@code end}. */
    long assignExpiry(long end) {
        long second = Math.floorDiv(end, LeaseTiming.SECOND);
        boolean few = ++placed <= FEW;
        long free = few ? second : firstFree(second);
        if (counts.size() >= MAX_SECONDS && !counts.containsKey(free)) {
            return end;
        }
        int before = counts.merge(free, 1, Integer::sum) - 1;
        if (before + 1 == MAX_PER_SECOND) {
            later.put(free, free + 1);
        }
        return free == second ? end : free * LeaseTiming.SECOND + before * LeaseTiming.SECOND / MAX_PER_SECOND;
    }

    private long firstFree(long second) {
        long free = second;
        for (Long next = later.get(free); next != null; next = later.get(free)) {
            free = next;
        }
        // Compress the path, so that a long run of full seconds is not traversed again for each lease.
        for (long at = second; at != free; ) {
            Long next = later.put(at, free);
            at = next == null ? free : next;
        }
        return free;
    }
}
