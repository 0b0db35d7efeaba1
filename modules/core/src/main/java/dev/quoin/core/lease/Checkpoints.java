package dev.quoin.core.lease;

import dev.quoin.protocol.rpc.LeaseCheckpoint;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes the remaining TTL of each long-lived lease to the log every 5 minutes, so that a new leader does not restart
 * the lease's full TTL. All leases have the same interval, so their checkpoints become due in insertion order. Used by
 * the lessor's agent.
 */
final class Checkpoints {
    /** The same interval as in etcd. */
    static final long INTERVAL_SECONDS = 300;

    private static final long INTERVAL = INTERVAL_SECONDS * LeaseTiming.SECOND;
    private static final int LEASES_PER_REQUEST = 1000;
    /**
     * The maximum number of checkpoint requests per tick. At two ticks per second, checkpointing 1 million leases takes
     * less than a minute.
     */
    private static final int REQUESTS_PER_TICK = 10;

    private final LeaseProposals proposals;
    private final int leasesPerRequest;
    private final Deque<TimedLease> queue = new ArrayDeque<>();

    Checkpoints(LeaseProposals proposals, int leaseBatch) {
        this.leasesPerRequest = Math.min(LEASES_PER_REQUEST, leaseBatch);
        this.proposals = proposals;
    }

    /** Schedules checkpoints for a lease if its TTL exceeds the interval. */
    void add(TimedLease lease, long now) {
        if (lease.ttlSeconds > INTERVAL_SECONDS) {
            enqueue(lease, now);
        }
    }

    /** Drops the leases that no longer exist. */
    void retain(Predicate<TimedLease> isLive) {
        queue.removeIf(isLive.negate());
    }

    private void enqueue(TimedLease lease, long now) {
        lease.checkpointAt = now + INTERVAL;
        queue.addLast(lease);
    }

    /**
     * Proposes the checkpoints that are due.
     *
     * @param isLive tests whether a lease still exists
     */
    void tick(long now, Predicate<TimedLease> isLive) {
        for (int i = 0; i < REQUESTS_PER_TICK && isDue(now); i++) {
            propose(now, isLive);
        }
    }

    private boolean isDue(long now) {
        TimedLease first = queue.peekFirst();
        return first != null && first.checkpointAt - now <= 0;
    }

    private void propose(long now, Predicate<TimedLease> isLive) {
        LeaseCheckpointRequest.Builder request = LeaseCheckpointRequest.newBuilder();
        List<TimedLease> leases = new ArrayList<>();
        for (int i = 0; i < leasesPerRequest && isDue(now); i++) {
            TimedLease lease = queue.removeFirst();
            if (!isLive.test(lease)) {
                continue;
            }
            enqueue(lease, now);
            long left = proposals.mayCheckpoint() ? lease.beginCheckpoint(now) : 0;
            if (left > 0) {
                leases.add(lease);
                request.addCheckpoints(
                        LeaseCheckpoint.newBuilder().setID(lease.id).setRemainingTTL(left));
            }
        }
        if (!leases.isEmpty()) {
            proposals.checkpoint(request.build(), error -> leases.forEach(lease -> lease.endCheckpoint(error == null)));
        }
    }
}
