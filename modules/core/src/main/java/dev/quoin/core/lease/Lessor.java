package dev.quoin.core.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.core.read.Readers;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.LeaseCheckpoint;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Times the leases on the leader, proposes their revocation when they expire, and checkpoints leases with long TTLs.
 * Any thread may renew a lease.
 *
 * <p>A new leader takes over the leases, which means that it starts to time them. It first waits for a read barrier, so
 * that its store has everything that earlier leaders acknowledged. Without the barrier, the take-over could miss a
 * lease that is not in the store yet, and that lease would never expire. The take-over could also use a checkpoint that
 * a renewal has already cleared, and the renewed lease would expire early.
 *
 * <p>The take-over runs in the background, in steps. Each lease restarts with its checkpointed time, or with its full
 * TTL if it has no checkpoint. One election timeout is added in both cases, unless this leader granted the lease. If a
 * client asks for a lease, that lease is taken over at once.
 */
public final class Lessor implements AutoCloseable {
    /**
     * The heap that a lease needs on the leader, in bytes: 64 for the {@link TimedLease}, 16 for the index and the
     * queues, and 16 while the leases are listed.
     */
    public static final int LEASE_BYTES = 96;

    private static final int INBOX = 1 << 16;
    private static final int MAX_DEFERRED = 1 << 16;

    private final LeaseClock clock;
    private final Store store;
    private volatile @Nullable LeaseProposals proposals;
    private final long extendNanos;
    private final Agent agent;
    private final Readers reader;
    /** Leases granted by the current batch, which are not visible in the store yet. Apply thread only. */
    private final Map<Long, LeaseTable.Row> fresh = new LinkedHashMap<>();
    /** Leases revoked by the current batch, which are still visible in the store. Apply thread only. */
    private final List<Long> gone = new ArrayList<>();

    private volatile Barrier barrier = (passed, refused) -> passed.run();
    /** Written under this object's lock. */
    private volatile boolean leading;
    /**
     * The primary lessor. It is null on a follower. On a leader, it is null until the read barrier has passed. Written
     * under this object's lock.
     */
    private volatile @Nullable PrimaryLessor primary;
    /**
     * Incremented whenever leadership changes or the store is replaced. A barrier that was requested in an earlier
     * epoch has no effect.
     */
    @GuardedBy("this")
    private long epoch;
    /** Requests that wait for the take-over. */
    @GuardedBy("this")
    private final List<Runnable> deferred = new ArrayList<>();

    /** The leases that were granted in this leader's term before its take-over. */
    @GuardedBy("this")
    private final Set<Long> ownGrants = new HashSet<>();

    private volatile long term = -1;

    /** The number of leases in the store, including the current batch. Written by the apply thread. */
    private final AtomicLong stored = new AtomicLong();

    private final LoggedRevocations revocations = new LoggedRevocations();
    private final LeaseCounts counts = new LeaseCounts();
    private final Meters.Histogram ttls;

    /** Waits until the store has everything that any member acknowledged before the call. */
    @FunctionalInterface
    public interface Barrier {
        /** Calls one of the callbacks, on any thread. Must not block. */
        void await(Runnable passed, Consumer<EtcdError> refused);
    }

    /**
     * Starts the agent.
     *
     * @param extend the time added to each lease after a leader change
     */
    public Lessor(Host host, Store store, Duration extend) {
        this.clock = new LeaseClock(host.clock());
        this.store = store;
        this.extendNanos = extend.toNanos();
        this.ttls = host.meters()
                .histogram(
                        "etcd_debugging_lease_ttl_total",
                        "Bucketed histogram of lease TTLs.",
                        Meters.exponential(1, 2, 24));
        this.agent = host.startAgent("lease", INBOX, () -> {});
        this.reader = new Readers(host, "lease-reader", 1);
    }

    /**
     * Sets the object that proposes revocations and checkpoints. Must be called before this member becomes the leader.
     */
    public void proposeThrough(LeaseProposals leaseProposals) {
        proposals = leaseProposals;
    }

    /** Sets the barrier that precedes each take-over. A barrier is required if the store can lag behind the log. */
    public void catchUpThrough(Barrier readBarrier) {
        barrier = readBarrier;
    }

    /** Reports the current term, before {@link #leading} reports its leader. */
    public void term(long now) {
        term = now;
    }

    /** Reports that leadership was won or lost. Called by one thread at a time. Never blocks, even with many leases. */
    public void leading(boolean now) {
        synchronized (this) {
            if (now == leading) {
                return;
            }
            leading = now;
        }
        restart();
    }

    /**
     * Reports that the store was opened, or replaced by a snapshot. If this member is the leader, it takes over the
     * leases again. Apply thread only.
     */
    public void storeReplaced() {
        countStored();
        restart();
    }

    private void countStored() {
        try (StoreView view = store.openView()) {
            stored.set(LeaseTable.count(view.backend()));
        }
    }

    /**
     * Returns the heap that the leases need on the leader. A follower reports the same value, because it can become the
     * leader at any time. Thread-safe.
     */
    public long heapBytes() {
        return stored.get() * LEASE_BYTES;
    }

    /** Runs a task on the reader thread after a delay, or after several if its inbox is full. Thread-safe. */
    void readLater(long nanos, Runnable task) {
        agent.schedule(nanos, () -> {
            if (!reader.offer(task)) {
                readLater(nanos, task);
            }
        });
    }

    private void restart() {
        PrimaryLessor before;
        long started;
        synchronized (this) {
            before = primary;
            primary = null;
            ownGrants.clear();
            started = ++epoch;
        }
        if (before != null) {
            // The primary field must be cleared before this call. end() completes the renewals that wait for a
            // revocation, and those renewals must see that the old lessor is no longer the primary.
            before.end();
        }
        releaseDeferred();
        awaitBarrier(started);
    }

    private void awaitBarrier(long started) {
        if (isCurrent(started)) {
            // Retry after any error, even STOPPED, which an engine also reports while it is starting. The retries end
            // when the agent is closed.
            barrier.await(
                    () -> takeOver(started), error -> agent.schedule(LeaseTiming.TICK, () -> awaitBarrier(started)));
        }
    }

    private synchronized boolean isCurrent(long started) {
        return leading && started == epoch;
    }

    private void takeOver(long started) {
        LeaseProposals leaseProposals = Objects.requireNonNull(proposals, "the log is not open");
        PrimaryLessor begun;
        synchronized (this) {
            if (!isCurrent(started)) {
                return;
            }
            Set<Long> own = Set.copyOf(ownGrants);
            ownGrants.clear();
            begun = new PrimaryLessor(
                    clock, store, leaseProposals, agent, id -> own.contains(id) ? 0 : extendNanos, counts);
            primary = begun;
        }
        post(begun::begin);
        releaseDeferred();
    }

    /**
     * Runs a task on the agent after the take-over has begun or leadership is lost.
     *
     * @return false if too many tasks wait; the task then does not run
     */
    boolean deferUntilTakeOver(Runnable task) {
        RareBranch.LEASE_REQUEST_AWAITS_TAKE_OVER.reached();
        synchronized (this) {
            if (deferred.size() >= MAX_DEFERRED) {
                return false;
            }
            deferred.add(task);
        }
        releaseDeferred();
        return true;
    }

    private void releaseDeferred() {
        List<Runnable> released;
        synchronized (this) {
            if (deferred.isEmpty() || (leading && primary == null)) {
                return;
            }
            released = List.copyOf(deferred);
            deferred.clear();
        }
        post(() -> released.forEach(Runnable::run));
    }

    private void post(Runnable task) {
        if (!agent.offer(task)) {
            // The inbox is full. A delay can only make leases live longer.
            agent.schedule(LeaseTiming.TICK, task);
        }
    }

    /** Returns true if this member is the leader, even if it has not taken the leases over yet. */
    public boolean isLeading() {
        return leading;
    }

    /**
     * Returns the primary lessor, or null. A response to a client is valid only if the primary lessor did not change
     * while the response was built.
     */
    @Nullable
    PrimaryLessor primary() {
        return primary;
    }

    /** Returns the number of leases that this member times as the leader. */
    int count() {
        PrimaryLessor current = primary;
        return current == null ? 0 : current.count();
    }

    /**
     * Returns the thread for long scans. This thread is separate from the agent, so that a scan does not delay expiry.
     */
    Readers reader() {
        return reader;
    }

    public LoggedRevocations revocations() {
        return revocations;
    }

    public LeaseCounts counts() {
        return counts;
    }

    /** Records a grant in the current batch. Apply thread only. */
    void granted(StoreView batch, LeaseTable.Row row) {
        if (leading && primary == null && batch.term() == term) {
            grantedBeforeTakeOver(row.id());
        }
        counts.granted.increment();
        stored.incrementAndGet();
        ttls.observe((double) row.ttlSeconds());
        fresh.put(row.id(), row);
    }

    private synchronized void grantedBeforeTakeOver(long id) {
        if (ownGrants.size() < MAX_DEFERRED) {
            ownGrants.add(id);
        }
    }

    /**
     * Passes the grants and revocations of a committed batch to the primary lessor. Apply thread only.
     *
     * <p>This method must be called after the commit. If it were called first, a take-over could start between the call
     * and the commit. That take-over would miss a new lease, because it would neither be notified of the lease nor find
     * it in the store. It would also give a revoked lease its full TTL again.
     */
    public void committed() {
        clock.batchCommitted();
        if (fresh.isEmpty() && gone.isEmpty()) {
            return;
        }
        PrimaryLessor current = primary;
        if (current != null) {
            gone.forEach(current::revoked);
            fresh.values().forEach(current::granted);
        }
        gone.clear();
        fresh.clear();
    }

    /**
     * Reports that the apply thread may be busy for a long time. Leases age by at most half a second from now until
     * {@link #committed}. Apply thread only.
     */
    public void applying() {
        clock.batchStarted();
    }

    /** Records a revocation in the current batch. Apply thread only. */
    void revoked(long id) {
        counts.revoked.increment();
        stored.decrementAndGet();
        fresh.remove(id);
        gone.add(id);
    }

    /** Records an applied checkpoint. Apply thread only. */
    void checkpointed(long id, long remainingSeconds) {
        PrimaryLessor current = primary;
        TimedLease lease = current == null ? null : current.known(id);
        if (lease != null) {
            lease.checkpointed(remainingSeconds);
        }
    }

    /**
     * Renews a lease. If the lease has a checkpoint, the checkpoint is first cleared through the log. If the lease has
     * expired, the response is delayed until the lease is revoked.
     *
     * @param renewed receives the TTL in seconds, or 0 if the lease is missing or expired; may run on another thread
     * @param failed receives the error if the checkpoint could not be cleared
     */
    public void renew(long id, LongConsumer renewed, Consumer<EtcdError> failed) {
        PrimaryLessor current = primary;
        TimedLease lease = current == null ? null : current.find(id);
        if (current == null || lease == null) {
            renewed.accept(0);
        } else {
            renew(current, lease, renewed, failed);
        }
    }

    private void renew(PrimaryLessor current, TimedLease lease, LongConsumer renewed, Consumer<EtcdError> failed) {
        switch (lease.renew(now())) {
            case TOO_LATE -> current.whenRevoked(lease, () -> renewed.accept(0));
            case DONE -> {
                counts.renewed.increment();
                renewed.accept(lease.ttlSeconds);
            }
            case HAS_CHECKPOINT -> clearCheckpointAndRenew(current, lease, renewed, failed);
        }
    }

    private void clearCheckpointAndRenew(
            PrimaryLessor current, TimedLease lease, LongConsumer renewed, Consumer<EtcdError> failed) {
        RareBranch.LEASE_CHECKPOINT_CLEARED.reached();
        LeaseCheckpoint nothing =
                LeaseCheckpoint.newBuilder().setID(lease.id).setRemainingTTL(0).build();
        current.proposals()
                .checkpoint(
                        LeaseCheckpointRequest.newBuilder()
                                .addCheckpoints(nothing)
                                .build(),
                        error -> {
                            boolean overtook = lease.hasCheckpoint();
                            boolean anew = lease.endClearing(error == null, now());
                            if (error != null) {
                                failed.accept(error);
                            } else if (anew && overtook && current.isLive(lease)) {
                                // An engine need not keep the order of proposals, so the checkpoint must be cleared
                                // again.
                                agent.schedule(LeaseTiming.TICK, () -> renew(current, lease, renewed, failed));
                            } else if (anew) {
                                renewed.accept(current.isLive(lease) ? lease.ttlSeconds : 0);
                            } else {
                                current.whenRevoked(lease, () -> renewed.accept(0));
                            }
                        });
    }

    /** Returns true if this member is timing the lease. */
    boolean knows(long id) {
        PrimaryLessor current = primary;
        return current != null && current.known(id) != null;
    }

    /**
     * Returns the remaining TTL in whole seconds: 0 while the revocation is pending, or -1 if there is no such lease.
     */
    public long secondsLeft(long id) {
        PrimaryLessor current = primary;
        TimedLease lease = current == null ? null : current.find(id);
        return lease == null ? -1 : Math.max(0, Math.floorDiv(lease.expiresAt() - now(), LeaseTiming.SECOND));
    }

    /** Returns the IDs of all leases, ordered by expiry time, earliest first. Scans the lease table. */
    static long[] list(StoreView view, Lessor lessor) {
        PrimaryLessor current = lessor.primary;
        long now = lessor.now();
        return ExpiryOrder.of(view.backend(), row -> {
            TimedLease timed = current == null ? null : current.known(row.id());
            return timed == null ? row.secondsLeft() * LeaseTiming.SECOND : timed.expiresAt() - now;
        });
    }

    private long now() {
        return clock.now();
    }

    @Override
    public void close() {
        reader.close();
        agent.close();
    }
}
