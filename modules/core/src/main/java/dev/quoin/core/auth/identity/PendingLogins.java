package dev.quoin.core.auth.identity;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.transport.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Delays calls whose token comes from a login that this member has not applied yet. This happens if the client has just
 * logged in through another member. A call proceeds when the login is applied or the wait times out. Thread-safe.
 */
public final class PendingLogins implements AutoCloseable {
    private static final int MAX_WAITING = 4096;
    private static final long POLL_NANOS = 200_000_000L;

    private final Authentication authentication;
    private final LongSupplier applied;
    private final Host host;
    private final long timeoutNanos;
    private final Agent agent;
    private volatile boolean hasWaiters;
    private List<Waiting> waiting = new ArrayList<>();

    /**
     * Creates an empty queue.
     *
     * @param applied supplies this member's applied index
     * @param timeoutNanos the maximum delay of a call
     */
    public PendingLogins(Authentication authentication, LongSupplier applied, Host host, long timeoutNanos) {
        this.authentication = authentication;
        this.applied = applied;
        this.host = host;
        this.timeoutNanos = timeoutNanos;
        this.agent = host.startAgent("auth-arrivals", 16, () -> {});
    }

    /** Returns true if the call's token refers to a log entry that this member has not applied yet. */
    public boolean isLoginPending(Call call) {
        long required = authentication.requiredIndex(call);
        return required != 0 && Long.compareUnsigned(required, applied.getAsLong()) > 0;
    }

    /**
     * Runs a task on the call's event loop after the login has been applied or the timeout has expired.
     *
     * @return false if too many calls are waiting; the task then does not run
     */
    public boolean await(Call call, Runnable task) {
        RareBranch.LOGIN_AWAITED.reached();
        Waiting one = new Waiting(
                call, authentication.requiredIndex(call), host.clock().nanoTime() + timeoutNanos, task);
        synchronized (this) {
            if (waiting.size() >= MAX_WAITING) {
                return false;
            }
            waiting.add(one);
            if (!hasWaiters) {
                hasWaiters = true;
                agent.schedule(POLL_NANOS, this::poll);
            }
        }
        // The login may have been applied since the caller checked.
        applied();
        return true;
    }

    /** Called after entries were applied. Releases the calls that were waiting for them. */
    public void applied() {
        if (hasWaiters) {
            release();
        }
    }

    private void poll() {
        release();
        synchronized (this) {
            if (hasWaiters) {
                agent.schedule(POLL_NANOS, this::poll);
            }
        }
    }

    private void release() {
        long index = applied.getAsLong();
        long now = host.clock().nanoTime();
        List<Waiting> go = new ArrayList<>();
        synchronized (this) {
            List<Waiting> stay = new ArrayList<>();
            waiting.forEach(one -> (one.isOver(index, now) ? go : stay).add(one));
            waiting = stay;
            hasWaiters = !stay.isEmpty();
        }
        go.forEach(one -> one.call.loop().execute(one.task));
    }

    @Override
    public void close() {
        agent.close();
    }

    private record Waiting(Call call, long from, long deadline, Runnable task) {
        boolean isOver(long index, long now) {
            return Long.compareUnsigned(from, index) <= 0 || now - deadline > 0;
        }
    }
}
