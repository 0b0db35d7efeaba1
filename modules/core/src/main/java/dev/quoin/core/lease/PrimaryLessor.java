package dev.quoin.core.lease;

import dev.quoin.api.host.Agent;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Times the leases during one uninterrupted period of leadership, and revokes them when they expire. It takes leases
 * over from the store in background steps, or immediately if a client asks for one. Only the agent uses the expiry
 * queue. Any thread may look up leases.
 */
final class PrimaryLessor {

    /** The delay before a lost revocation is proposed again. */
    private static final long RETRY = 3 * LeaseTiming.SECOND;

    /** With fewer, even a few clients could grant leases faster than they expire. */
    private static final int MIN_REVOKES_PER_TICK = 8;

    /**
     * The number of leases per step. A step takes a few milliseconds, and the agent runs its other tasks between steps.
     */
    private final int leasesPerStep;

    private final int revokesPerTick;
    private final LeaseClock clock;
    private final Store store;
    private final LeaseProposals proposals;
    private final Agent agent;
    private final LongUnaryOperator extendNanos;
    private final LeaseCounts counts;
    private final Checkpoints checkpoints;
    private final LeaseIndex leases;
    private final LateRenewals lateRenewals = new LateRenewals();
    private final PriorityQueue<TimedLease> queue =
            new PriorityQueue<>(Comparator.comparingLong((TimedLease lease) -> lease.expiryCheckAt));
    private @Nullable ExpirySpreader spread = new ExpirySpreader();
    private volatile boolean over;

    /** The number of revocations so far. Incremented under this object's lock. */
    private final AtomicLong revocations = new AtomicLong();

    /**
     * Creates the lessor.
     *
     * @param extendNanos returns the time added to a lease that is taken over, by its ID, because clients could not
     *     renew during the election
     */
    PrimaryLessor(
            LeaseClock clock,
            Store store,
            LeaseProposals proposals,
            Agent agent,
            LongUnaryOperator extendNanos,
            LeaseCounts counts) {
        this.clock = clock;
        this.store = store;
        this.proposals = proposals;
        this.agent = agent;
        this.extendNanos = extendNanos;
        this.counts = counts;
        this.leases = new LeaseIndex(clock.now());
        this.leasesPerStep = store.tuning().leaseBatch();
        this.revokesPerTick = Math.clamp(leasesPerStep, MIN_REVOKES_PER_TICK, LeaseTiming.REVOKES_PER_TICK);
        this.checkpoints = new Checkpoints(proposals, leasesPerStep);
    }

    /** Starts the take-over. Agent only. */
    void begin() {
        takeOver(null);
    }

    /**
     * Stops all work, and completes the renewals that wait for the revocation of an expired lease. Called after
     * leadership is lost or the store is replaced.
     */
    void end() {
        over = true;
        lateRenewals.completeAll();
        post(this::release);
    }

    /** Frees the leases before the next take-over begins, because the heap may not have space for both sets. */
    private void release() {
        leases.clear();
        queue.clear();
        checkpoints.retain(this::isLive);
    }

    LeaseProposals proposals() {
        return proposals;
    }

    int count() {
        return leases.size();
    }

    private void takeOver(byte @Nullable [] from) {
        ExpirySpreader ends = spread;
        if (over || ends == null) {
            return;
        }
        byte[] next;
        long revokedBefore = revocations.get();
        try (StoreView view = store.openView()) {
            next = LeaseTable.forSome(view.backend(), from, leasesPerStep, row -> takeOver(row, ends, revokedBefore));
        }
        if (next != null) {
            agent.schedule(0, () -> takeOver(next));
        } else {
            spread = null;
        }
    }

    private void takeOver(LeaseTable.Row row, ExpirySpreader ends, long revokedBefore) {
        if (leases.get(row.id()) == null) {
            TimedLease lease = new TimedLease(row, ends.assignExpiry(extendedEnd(row)));
            if (adopt(lease, revokedBefore)) {
                track(lease);
            }
        }
    }

    /**
     * Adds a lease that was read from the store, unless it is known already or was revoked after that read. No later
     * event would remove a revoked lease, so clients could renew it forever.
     *
     * @param revokedBefore the number of revocations before the view of the store was opened
     */
    private synchronized boolean adopt(TimedLease lease, long revokedBefore) {
        return (revocations.get() == revokedBefore || stored(lease.id) != null) && leases.putIfAbsent(lease) == null;
    }

    private LeaseTable.@Nullable Row stored(long id) {
        try (StoreView view = store.openView()) {
            return LeaseTable.find(view.backend(), id);
        }
    }

    private long extendedEnd(LeaseTable.Row row) {
        return now() + extendNanos.applyAsLong(row.id()) + row.secondsLeft() * LeaseTiming.SECOND;
    }

    /** Queues a lease for expiry and checkpoints. Invariant: a tick is scheduled whenever the queue is not empty. */
    private void track(TimedLease lease) {
        if (queue.isEmpty()) {
            agent.schedule(LeaseTiming.TICK, this::tick);
        }
        enqueue(lease, lease.expiresAt());
        checkpoints.add(lease, now());
    }

    private void enqueue(TimedLease lease, long checkAt) {
        lease.expiryCheckAt = checkAt;
        queue.add(lease);
    }

    /**
     * Drops revoked leases from the queues once there is one for every 8 live leases. Otherwise they would stay queued
     * until their TTL ends, and a client that grants and revokes leases with long TTLs would fill the heap.
     */
    private void dropRevoked() {
        if (queue.size() > leases.size() + leases.size() / 8L + leasesPerStep) {
            queue.removeIf(lease -> !isLive(lease));
            checkpoints.retain(this::isLive);
        }
    }

    /** Starts timing a lease whose grant is committed. Apply thread only. */
    void granted(LeaseTable.Row row) {
        TimedLease lease = new TimedLease(row, now() + row.secondsLeft() * LeaseTiming.SECOND);
        leases.put(lease);
        post(() -> track(lease));
    }

    void revoked(long id) {
        synchronized (this) {
            revocations.incrementAndGet();
            leases.remove(id);
        }
        lateRenewals.complete(id);
    }

    /** Runs {@code reply} once an expired lease is deleted, or once leadership is lost. */
    void whenRevoked(TimedLease lease, Runnable reply) {
        if (!lateRenewals.add(lease.id, reply)) {
            reply.run();
        } else if (!isLive(lease)) {
            lateRenewals.complete(lease.id);
        }
    }

    /** Returns a lease that was already taken over or granted, or null. */
    @Nullable
    TimedLease known(long id) {
        return leases.get(id);
    }

    /** Returns a lease, and takes it over first if needed. Returns null if it does not exist. */
    @Nullable
    TimedLease find(long id) {
        TimedLease known = leases.get(id);
        if (known != null || over) {
            return known;
        }
        long revokedBefore = revocations.get();
        LeaseTable.Row row = stored(id);
        if (row != null) {
            TimedLease fresh = new TimedLease(row, extendedEnd(row));
            if (adopt(fresh, revokedBefore)) {
                post(() -> track(fresh));
            }
        }
        return leases.get(id);
    }

    boolean isLive(TimedLease lease) {
        return !over && leases.get(lease.id) == lease;
    }

    private void tick() {
        expireDue(0);
    }

    /**
     * Expires the leases that are due. The queue may hold many entries that only appear due, because their leases were
     * renewed after being queued. Each step therefore examines a limited number of entries.
     */
    private void expireDue(int revokedBefore) {
        if (over) {
            return;
        }
        long now = now();
        List<LeaseProposals.Expired> ended = new ArrayList<>();
        int examined = 0;
        while (isDue(now) && revokedBefore + ended.size() < revokesPerTick && examined++ < leasesPerStep) {
            TimedLease lease = queue.remove();
            if (end(lease, now)) {
                ended.add(new LeaseProposals.Expired(lease.id, () -> isLive(lease) && lease.end(now())));
            }
        }
        if (!ended.isEmpty()) {
            counts.expired.add(ended.size());
            proposals.revoke(ended);
        }
        int revoked = revokedBefore + ended.size();
        if (isDue(now) && revoked < revokesPerTick) {
            agent.schedule(0, () -> expireDue(revoked));
        } else {
            dropRevoked();
            checkpoints.tick(now, this::isLive);
            if (!queue.isEmpty()) {
                agent.schedule(LeaseTiming.TICK, this::tick);
            }
        }
    }

    private boolean isDue(long now) {
        TimedLease first = queue.peek();
        return first != null && first.expiryCheckAt - now <= 0;
    }

    private boolean end(TimedLease lease, long now) {
        boolean ended = lease.hasExpired(now);
        if (!isLive(lease)) {
            return false;
        }
        enqueue(lease, ended ? now + RETRY : lease.expiresAt());
        return ended;
    }

    private void post(Runnable task) {
        if (!agent.offer(task)) {
            // The inbox is full. A delay can only make the lease live longer.
            agent.schedule(LeaseTiming.TICK, task);
        }
    }

    private long now() {
        return clock.now();
    }
}
