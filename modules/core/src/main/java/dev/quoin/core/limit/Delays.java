package dev.quoin.core.limit;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.response.HeapBudget;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delays the requests and errors of limited clients. Waiting is bounded by the call's deadline, and in bytes. The bytes
 * come from a budget of their own, and not from the transport's, so that other clients never wait for them.
 * Thread-safe.
 */
final class Delays {
    /** A client that repeats a rejected request at once can do so only once in this time. */
    static final long ERROR_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Below the default request timeout of 7 s, after which a member gives up a call that it has relayed. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The estimated heap size of a waiting call in the transport and in the core, without its request. */
    private static final int CALL_BYTES = 1024;

    private final ClientLimits limits;
    private final Agent agent;
    private final Clock clock;
    private final WaitingMemory memory;

    /** A copy of a request, which counts against the budget until it is released. */
    record Held(ByteBuffer request, Runnable releaseMemory) {
        ByteBuffer release() {
            releaseMemory.run();
            return request;
        }
    }

    Delays(ClientLimits limits, Clock clock, HeapBudget budget) {
        this.limits = limits;
        this.agent = limits.agent();
        this.clock = clock;
        this.memory = new WaitingMemory(budget);
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    /** Returns the time for which a call may wait. A quarter of its remaining time is left for serving it. */
    long maxWaitNanos(Call call) {
        long deadline = call.deadlineNanos();
        return deadline == Long.MAX_VALUE
                ? MAX_WAIT_NANOS
                : Math.clamp((deadline - clock.nanoTime()) / 4 * 3, 0, MAX_WAIT_NANOS);
    }

    /** Copies a request, or returns null if the rules' share of the budget has no space for it. */
    @Nullable
    Held hold(List<ClientLimit> rules, ByteBuffer request) {
        Runnable release = memory.tryReserve(rules, (long) CALL_BYTES + request.remaining());
        if (release == null) {
            return null;
        }
        return new Held(
                ByteBuffer.allocate(request.remaining())
                        .put(request.duplicate())
                        .flip(),
                release);
    }

    /** Runs a task on the call's event loop after a delay. */
    void after(long nanos, Call call, Runnable task) {
        agent.schedule(nanos, () -> call.loop().execute(task));
    }

    /** Counts a rejection, and runs the task that reports it after the error delay. Called on the call's event loop. */
    void reject(Call call, List<ClientLimit> rules, Runnable report) {
        limits.countRejected(rules);
        Runnable release = memory.tryReserve(rules, CALL_BYTES);
        if (release == null) {
            report.run();
            return;
        }
        after(Math.min(ERROR_DELAY_NANOS, maxWaitNanos(call)), call, () -> {
            release.run();
            report.run();
        });
    }

    void reject(Call call, List<ClientLimit> rules, Refusal refusal) {
        reject(call, rules, () -> refusal.fail(call));
    }
}
