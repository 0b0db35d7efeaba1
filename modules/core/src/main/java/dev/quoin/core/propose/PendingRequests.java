package dev.quoin.core.propose;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.core.response.Outcome;
import dev.quoin.protocol.error.EtcdError;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The requests that this member has proposed and that still await their outcome. They are stored in a fixed-size ring.
 * The low bits of a request ID select the slot, so removal needs no search. Requests are refused while the ring is
 * full. Thread-safe.
 */
public final class PendingRequests {
    private static final int MEMBER_SHIFT = 48;
    private static final int TIME_SHIFT = 8;
    /**
     * The number of slots to try before the ring counts as full. One try is not enough, because a slow request may
     * still occupy a slot.
     */
    private static final int TRIES = 64;
    /** The mask for the sequence number in an ID. */
    private static final long COUNT = ~(-1L << MEMBER_SHIFT);
    /**
     * The number of expiry passes between full scans of the ring. A normal pass can miss a request if the adding thread
     * was paused after it took a sequence number and before it filled the slot. A full scan finds such a request.
     */
    private static final int FULL_SCAN_INTERVAL = 64;

    private final AtomicReferenceArray<@Nullable Pending> ring;
    private final long mask;
    private final long prefix;
    private final AtomicLong sequence;
    private final LongAdder failed = new LongAdder();
    /**
     * All requests up to this sequence number had completed when {@link #expire} last ran. Only that method uses this
     * field and the next two.
     */
    private long settled;

    private long issuedBefore;
    private long passes;
    private long leaderTerm;
    private long lastBefore;

    private volatile Listener listener = new Listener() {};

    /** The latest attempt to commit a request, if the engine {@linkplain ConsensusNode#reportsTerms reports terms}. */
    interface Attempt {
        /**
         * Returns the term whose leader was given the request, or {@link Long#MAX_VALUE} while the request is queued.
         */
        long term();

        /** Records that this member may have missed the request's entry. */
        void outcomeUnknown();

        /** Proposes the request again after its term has ended. Returns false if that could apply it twice. */
        boolean repeat();
    }

    /** Follows the requests in flight. Called without a lock, on the thread that caused the event. */
    interface Listener {

        /** Reports that a request is no longer pending. */
        default void removed(long cost, boolean applied) {}

        /** Returns the number of pending requests that wait for a leader. */
        default int leaderless() {
            return 0;
        }

        /** Reports the time, before each search for expired requests. */
        default void tick(long nowNanos) {}

        /** Reports that all requests are about to fail because the member stops. */
        default void stopping(EtcdError error) {}
    }

    /**
     * Creates an empty ring. A request ID consists of the member ID's low 16 bits and a sequence number. The sequence
     * is seeded from the wall clock. Request IDs therefore differ between members, and between runs of the same member.
     *
     * @param capacity the maximum number of pending requests, a power of two
     */
    public PendingRequests(long memberId, long wallMillis, int capacity) {
        ring = new AtomicReferenceArray<>(capacity);
        mask = capacity - 1L;
        prefix = memberId << MEMBER_SHIFT;
        sequence = new AtomicLong(wallMillis << TIME_SHIFT);
        settled = sequence.get();
        issuedBefore = settled;
    }

    void listen(Listener newListener) {
        listener = newListener;
    }

    /**
     * Registers a request.
     *
     * @param deadlineNanos the time after which {@link #expire} fails it
     * @param cost reported to the listener when the request is removed
     * @return the ID, or 0 if too many requests are pending
     */
    long add(Waiter waiter, long deadlineNanos, long cost) {
        for (int i = 0; i < TRIES; i++) {
            long id = prefix | (sequence.incrementAndGet() & COUNT);
            if (ring.compareAndSet(slot(id), null, new Pending(id, waiter, deadlineNanos, cost))) {
                return id;
            }
        }
        return 0;
    }

    /** Attaches an attempt to a request, before the engine receives it. */
    void track(long id, Attempt attempt) {
        Pending found = ring.get(slot(id));
        if (found != null && found.id == id) {
            found.attempt = attempt;
        }
    }

    /** Removes a request that is being applied. Returns null if it is not pending on this member. */
    public @Nullable Waiter take(long id) {
        Waiter waiter = remove(id, true);
        if (waiter != null && waiter.isCancelled()) {
            failed.increment();
        }
        return waiter;
    }

    /** Counts requests that failed after they were {@linkplain #take taken}. */
    public void countFailed(int requests) {
        failed.add(requests);
    }

    /** Returns the number of requests that failed while pending, or whose client left before they were applied. */
    long failed() {
        return failed.sum();
    }

    @Nullable
    Waiter remove(long id, boolean applied) {
        int slot = slot(id);
        Pending found = ring.get(slot);
        if (found == null || found.id != id || !ring.compareAndSet(slot, found, null)) {
            return null;
        }
        listener.removed(found.cost, applied);
        return found.waiter;
    }

    /**
     * Returns the number of pending requests, except those that wait for a leader, as in etcd. Scans the whole ring.
     */
    public int count() {
        int count = 0;
        for (int i = 0; i < ring.length(); i++) {
            count += ring.get(i) == null ? 0 : 1;
        }
        return Math.max(0, count - listener.leaderless());
    }

    /** Returns true if a request is still pending. */
    boolean isPending(long id) {
        Pending found = ring.get(slot(id));
        return found != null && found.id == id;
    }

    /** Returns true if a request is no longer pending, or its client has gone. */
    boolean isAbandoned(long id) {
        Pending found = ring.get(slot(id));
        return found == null || found.id != id || found.waiter.isCancelled();
    }

    /**
     * Gives a request a new ID, as if it had just been added, but keeps its deadline.
     *
     * @return the new ID, or 0 if the request is no longer pending
     */
    long renew(long id) {
        int slot = slot(id);
        Pending found = ring.get(slot);
        if (found == null || found.id != id || !ring.compareAndSet(slot, found, null)) {
            return 0;
        }
        long renewed = add(found.waiter, found.deadlineNanos, found.cost);
        if (renewed == 0) {
            fail(found, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
        return renewed;
    }

    /**
     * Fails the requests whose deadline has passed, although they may still be applied. The scan normally starts at the
     * oldest request that was still pending during the previous call, so that an idle member does almost no work.
     * Called by one thread.
     */
    public void expire(long nowNanos) {
        listener.tick(nowNanos);
        long issued = sequence.get();
        boolean all = ++passes % FULL_SCAN_INTERVAL == 0 || issued - settled >= ring.length();
        long from = all ? issued - mask : settled + 1;
        long oldest = issued + 1;
        for (long count = from; count <= issued; count++) {
            int slot = slot(count);
            Pending found = ring.get(slot);
            if (found == null) {
                continue;
            }
            if (nowNanos - found.deadlineNanos <= 0) {
                oldest = Math.min(oldest, issued - ((issued - found.id) & COUNT));
            } else if (ring.compareAndSet(slot, found, null)) {
                fail(found, EtcdError.TIMEOUT);
            }
        }
        // A sequence number that was just issued may not be in its slot yet.
        settled = Math.min(oldest - 1, issuedBefore);
        issuedBefore = issued;
    }

    /** Records that the leader of a term is known. Requests added from now on go to that leader. */
    public synchronized void leaderFound(long term) {
        if (term > leaderTerm) {
            leaderTerm = term;
            lastBefore = sequence.get();
        }
    }

    /**
     * Settles the requests that were sent to earlier leaders. Called by the apply thread after it has applied an entry
     * of a new term. No entry of an earlier term can follow that entry, so a request that is bound to such a term is
     * lost, and is proposed again. Any other request may still be in transit to the new leader, so its outcome is
     * unknown.
     */
    public void termBegun(long term) {
        long last;
        synchronized (this) {
            last = term == leaderTerm ? lastBefore & COUNT : -1;
        }
        long oldest = sequence.get() + 1;
        for (int i = 0; i < ring.length(); i++) {
            int slot = slot(oldest + i);
            Pending found = ring.get(slot);
            if (found == null) {
                continue;
            }
            Attempt attempt = found.attempt;
            boolean fails = attempt == null
                    ? (found.id & COUNT) <= last
                    : attempt.term() < term && (found.waiter.isCancelled() || !attempt.repeat());
            if (fails && ring.compareAndSet(slot, found, null)) {
                fail(found, EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL);
            }
        }
    }

    /** Records that a snapshot has replaced entries up to a term, which may have held pending requests. */
    public void entriesSkipped(long lastTerm) {
        for (int i = 0; i < ring.length(); i++) {
            Pending found = ring.get(i);
            Attempt attempt = found == null ? null : found.attempt;
            if (attempt != null && attempt.term() <= lastTerm) {
                attempt.outcomeUnknown();
            }
        }
    }

    /** Fails all pending requests when the member stops. */
    public void failAll(EtcdError error) {
        listener.stopping(error);
        for (int i = 0; i < ring.length(); i++) {
            Pending found = ring.getAndSet(i, null);
            if (found != null) {
                fail(found, error);
            }
        }
    }

    private void fail(Pending removed, EtcdError error) {
        failed.increment();
        removed.waiter.done(Outcome.of(error));
        listener.removed(removed.cost, false);
    }

    private int slot(long id) {
        return (int) (id & mask);
    }

    private static final class Pending {
        final long id;
        final Waiter waiter;
        final long deadlineNanos;
        final long cost;
        volatile @Nullable Attempt attempt;

        Pending(long id, Waiter waiter, long deadlineNanos, long cost) {
            this.id = id;
            this.waiter = waiter;
            this.deadlineNanos = deadlineNanos;
            this.cost = cost;
        }
    }
}
