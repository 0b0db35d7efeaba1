package dev.quoin.api.support;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of responses that clients have not read yet. Thread-safe.
 *
 * <p>The total is controlled in three stages, so that stalled clients lose their calls before reading clients do:
 *
 * <ol>
 *   <li>Above the limit, calls without progress for 2 seconds are evicted, longest stall first.
 *   <li>Above 150% of the limit, producers that respect backpressure wait. After they have waited for 2 seconds, the
 *       calls that have freed no memory for longest are evicted, even if they read a little. Calls that wait only for
 *       this member do not count here.
 *   <li>Above the {@link #ceiling}, usually 300% of the limit, calls are evicted immediately, longest stall first.
 * </ol>
 *
 * <p>A large buffer that several calls {@linkplain Share#retain retain} counts once. Such calls may stall for 30
 * seconds while all that they hold fits in the limit.
 *
 * <p>The only holder is evicted only if other calls wait, so a single response may exceed the limit. Callbacks run
 * without the lock, on any thread, and must not block.
 */
public final class ResponseMemory {
    /** The status message for an evicted call. */
    public static final String EVICTED =
            "etcdserver: too many requests: the client did not read its response, and other clients need the memory";

    /** Smaller amounts are not counted, so that small responses take no lock. */
    private static final long SMALL = 16 << 10;

    /** For smaller buffers, finding the other holders would cost more than it saves. */
    private static final int SHAREABLE = 60 << 10;

    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SHARED_STALL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final Executor TIMER = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Runnable::run);

    private final long max;
    private final long maxBurst;
    private final HeapAccounts.Account account;

    private final long ceilingStallNanos;
    private final Set<Share> holders = new HashSet<>();
    private final Set<Share> waiters = new LinkedHashSet<>();

    /** The number of calls that retain each buffer. */
    private final IdentityHashMap<byte[], Integer> references = new IdentityHashMap<>();
    /** Written under the lock. */
    private volatile long total;

    /** The maximum, lowered so that the ceiling fits in the parent budget. Written under the lock. */
    private volatile long limit;

    /** Written under the lock. */
    private volatile long ceiling;

    private final Share refusals = new Share(() -> 0, () -> {}, () -> {});

    private boolean isTimerSet;
    /** The time since which {@link #waiters} has not been empty. */
    private long waitingSince;

    /** Creates a budget for responses on the heap. */
    public ResponseMemory(HeapAccounts parent, String name, long limit) {
        this(parent, name, limit, 1);
    }

    /**
     * Creates a budget whose ceiling rises to {@code burstFactor} times the limit, within 2/3 of the free parent
     * budget.
     */
    public ResponseMemory(HeapAccounts parent, String name, long limit, int burstFactor) {
        this(parent, name, limit, burstFactor, Duration.ZERO);
    }

    /** Creates a budget for responses outside the heap, with a limit in bytes. */
    public ResponseMemory(long limit) {
        this(limit, Duration.ZERO);
    }

    /**
     * Creates a budget whose owner admits no new calls above the {@link #ceiling}.
     *
     * @param ceilingStall the time without progress after which a call is evicted above the ceiling
     */
    public ResponseMemory(long limit, Duration ceilingStall) {
        this(HeapAccounts.unlimited(), "", limit, 1, ceilingStall);
    }

    private ResponseMemory(HeapAccounts parent, String name, long limit, int burstFactor, Duration ceilingStall) {
        this.ceilingStallNanos = ceilingStall.toNanos();
        this.max = Math.min(limit, Long.MAX_VALUE / 4);
        this.maxBurst = Math.min(max, Long.MAX_VALUE / burstFactor) * burstFactor;
        this.limit = max;
        this.ceiling = 3 * max;
        this.account = parent.open(name, this::used);
    }

    /** Returns true if a method's streams deliver events, and wait while the budget is congested. */
    public static boolean pauses(String method) {
        return method.equals("/etcdserverpb.Watch/Watch") || method.equals("/v3electionpb.Election/Observe");
    }

    /** Returns true if a part of a response is worth {@linkplain Share#retain retaining}. */
    public static boolean isShareable(ByteBuffer part) {
        return part.remaining() >= SHAREABLE && part.hasArray();
    }

    /** Returns the limit in bytes. */
    public long limit() {
        return Math.min(max, account.allowance() / 3);
    }

    /** Returns the number of bytes in use. */
    public long used() {
        return total;
    }

    /** Returns the number of bytes above which calls are evicted immediately. */
    public long ceiling() {
        return ceiling;
    }

    private void adaptToParent() {
        long allowance = account.allowance();
        limit = Math.min(max, allowance / 3);
        ceiling = Math.max(3 * limit, Math.min(maxBurst, allowance / 3 * 2));
    }

    /**
     * Returns the share of one call.
     *
     * @param held returns the bytes that the call holds; called under the lock, on any thread
     * @param evict ends the call and frees its memory; called at most once
     * @param resume called after {@link Share#mayGrow} has returned false, once memory is available
     */
    public Share share(LongSupplier held, Runnable evict, Runnable resume) {
        return new Share(held, evict, resume);
    }

    /**
     * Evicts all stalled calls, even the only holder. For a caller that has to refuse a response for lack of memory.
     */
    public void evictStalled() {
        List<Runnable> callbacks = new ArrayList<>();
        synchronized (this) {
            evict(0, STALL_NANOS, 0, Share::stalledSince, callbacks);
            settle(callbacks);
        }
        callbacks.forEach(Runnable::run);
    }

    private void tick() {
        List<Runnable> callbacks = new ArrayList<>();
        synchronized (this) {
            isTimerSet = false;
            adaptToParent();
            evict(
                    ceiling(),
                    ceilingStallNanos,
                    waiters.isEmpty() || ceilingStallNanos == 0 ? 1 : 0,
                    Share::stalledSince,
                    callbacks);
            // If calls are waiting, even the only holder is using memory that others need.
            evict(limit, STALL_NANOS, waiters.isEmpty() ? 1 : 0, Share::stalledSince, callbacks);
            if (!waiters.isEmpty() && System.nanoTime() - waitingSince >= STALL_NANOS) {
                long awaitingMember = holders.stream()
                        .filter(share -> !share.awaitsClient)
                        .mapToLong(share -> share.counted)
                        .sum();
                evict(
                        limit + limit / 2 + awaitingMember,
                        1,
                        0,
                        (share, now) -> share.awaitsClient ? share.shrunk : now,
                        callbacks);
            }
            settle(callbacks);
        }
        callbacks.forEach(Runnable::run);
    }

    private void evict(long target, long stallNanos, int keep, Since since, List<Runnable> callbacks) {
        record Stall(Share share, long nanos) {}
        long now = System.nanoTime();
        boolean sparesSharers = sharersBytes() <= limit;
        List<Stall> stalls = holders.stream()
                .filter(share -> !(sparesSharers && share.onlyShares() && now - share.progressed < SHARED_STALL_NANOS))
                .map(share -> new Stall(share, now - since.of(share, now)))
                .sorted(Comparator.comparingLong(Stall::nanos)
                        .thenComparingLong(stall -> now - stall.share().shrunk)
                        .reversed())
                .toList();
        int spared = holders.size() - stalls.size();
        for (Stall stall : stalls) {
            if (total <= target || holders.size() - spared <= keep || Math.max(0, stall.nanos()) < stallNanos) {
                return;
            }
            Share share = stall.share();
            // The count may be stale, because update skips the lock for small amounts.
            share.count();
            if (share.isHolder) {
                share.remove();
                callbacks.add(share.evict);
            }
        }
    }

    /** Returns the bytes that evicting all calls that {@linkplain Share#onlyShares only share} could free. */
    private long sharersBytes() {
        long bytes = 0;
        for (Map.Entry<byte[], Integer> buffer : references.entrySet()) {
            bytes += buffer.getValue() > 1 ? buffer.getKey().length : 0;
        }
        for (Share share : holders) {
            bytes += share.onlyShares() ? share.counted : 0;
        }
        return bytes;
    }

    private static @Nullable Integer decrement(byte[] buffer, @Nullable Integer count) {
        return count == null || count == 1 ? null : count - 1;
    }

    /** Returns the time from which the stall of a call is measured. */
    private interface Since {
        long of(Share share, long now);
    }

    private void settle(List<Runnable> callbacks) {
        if (!isCongested()) {
            waiters.forEach(waiter -> callbacks.add(waiter.resume));
            waiters.clear();
        }
        if (total > limit && !isTimerSet) {
            isTimerSet = true;
            TIMER.execute(this::tick);
        }
    }

    /**
     * Returns true if a new call must be refused, because usage is above the ceiling. A refusal counts as a waiting
     * call, so that even the only holder, or a holder that reads slowly, is evicted.
     */
    public boolean refusesCall() {
        return total > ceiling() && !refusals.mayGrow();
    }

    /** Returns true if producers have to wait. */
    public boolean isCongested() {
        return total > limit + limit / 2;
    }

    /** The part of the budget that one call uses. */
    public final class Share {
        private final LongSupplier held;
        private final Runnable evict;
        private final Runnable resume;
        private volatile long counted;
        private volatile boolean isHolder;
        private volatile long progressed;

        /** The number of this call's references to each buffer. Guarded by the lock. */
        private final IdentityHashMap<byte[], Integer> retained = new IdentityHashMap<>(0);
        /** The time at which the call last freed memory, or began to hold some. Guarded by the lock. */
        private long shrunk;

        private volatile boolean awaitsClient = true;
        private volatile boolean closed;
        private volatile boolean hasWaited;

        private Share(LongSupplier held, Runnable evict, Runnable resume) {
            this.held = held;
            this.evict = evict;
            this.resume = resume;
        }

        /** Recounts the call's bytes. May evict calls, including this one. */
        public void update() {
            if (counted == 0 && held.getAsLong() < SMALL) {
                return;
            }
            change(() -> {});
        }

        private void change(Runnable underLock) {
            List<Runnable> callbacks = new ArrayList<>(0);
            synchronized (ResponseMemory.this) {
                underLock.run();
                count();
                if (total > ceiling()) {
                    evict(ceiling(), ceilingStallNanos, 1, Share::stalledSince, callbacks);
                }
                settle(callbacks);
            }
            callbacks.forEach(Runnable::run);
        }

        /**
         * Charges a buffer that other calls may hold too, until {@link #release} or {@link #close}. The bytes that the
         * call holds must not include it. May evict calls, including this one.
         *
         * @return the number of calls that hold the buffer
         */
        public int retain(byte[] buffer) {
            int[] count = {0};
            change(() -> {
                if (!closed) {
                    addToTotal(references.containsKey(buffer) ? 0 : buffer.length);
                    int holder = retained.merge(buffer, 1, Integer::sum) == 1 ? 1 : 0;
                    count[0] = references.merge(buffer, holder, Integer::sum);
                }
            });
            return count[0];
        }

        /** Gives up one reference to a buffer. */
        public void release(byte[] buffer) {
            change(() -> {
                if (retained.containsKey(buffer) && retained.compute(buffer, ResponseMemory::decrement) == null) {
                    dereference(buffer);
                    shrunk = System.nanoTime();
                }
            });
        }

        /** Returns true if evicting this call alone would free almost nothing. */
        private boolean onlyShares() {
            return counted < SHAREABLE
                    && !retained.isEmpty()
                    && retained.keySet().stream().allMatch(buffer -> references.getOrDefault(buffer, 0) > 1);
        }

        private void dereference(byte[] buffer) {
            if (references.compute(buffer, ResponseMemory::decrement) == null) {
                addToTotal(-buffer.length);
            }
        }

        /** Says whether the call waits for its client. A call that waits only for this member is not stalled. */
        public void awaitsClient(boolean awaits) {
            if (awaits && !awaitsClient) {
                touch();
            }
            awaitsClient = awaits;
        }

        private long stalledSince(long now) {
            return awaitsClient ? progressed : now;
        }

        /** Records that the client has read something. */
        public void touch() {
            if (isHolder) {
                progressed = System.nanoTime();
            }
        }

        /** Records that the client has read something, and recounts the call's bytes. */
        public void progress() {
            touch();
            update();
        }

        /** Returns true if the call may produce more output. Otherwise, its {@code resume} callback runs later. */
        public boolean mayGrow() {
            if (!isCongested()) {
                return true;
            }
            synchronized (ResponseMemory.this) {
                if (!isCongested()) {
                    return true;
                }
                hasWaited = true;
                if (!closed) {
                    waitingSince = waiters.isEmpty() ? System.nanoTime() : waitingSince;
                    waiters.add(this);
                }
                return false;
            }
        }

        /** Returns this share to the budget for good. */
        public void close() {
            closed = true;
            // If another thread is counting this share right now, it sees the flag when it checks again in count.
            if (!isHolder && !hasWaited) {
                return;
            }
            List<Runnable> callbacks = new ArrayList<>(0);
            synchronized (ResponseMemory.this) {
                remove();
                settle(callbacks);
            }
            callbacks.forEach(Runnable::run);
        }

        private void count() {
            long bytes = held.getAsLong();
            set(closed || bytes < SMALL ? 0 : bytes);
            if (closed) {
                remove();
            }
        }

        private void remove() {
            closed = true;
            waiters.remove(this);
            retained.keySet().forEach(this::dereference);
            retained.clear();
            set(0);
        }

        private void set(long bytes) {
            boolean holds = bytes > 0 || !retained.isEmpty();
            if (!holds) {
                holders.remove(this);
            } else if (!isHolder) {
                progressed = System.nanoTime();
                holders.add(this);
            }
            if (!isHolder || bytes < counted) {
                shrunk = System.nanoTime();
            }
            isHolder = holds;
            adaptToParent();
            addToTotal(bytes - counted);
            counted = bytes;
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // the caller holds the lock
        private void addToTotal(long bytes) {
            total += bytes;
        }
    }
}
