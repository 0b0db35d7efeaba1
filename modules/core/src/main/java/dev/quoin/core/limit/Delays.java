package dev.quoin.core.limit;

import com.google.protobuf.Message;
import dev.quoin.api.transport.Call;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.rpc.LoginQueue;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Delays the requests and errors of limited clients. Waiting is bounded by the call's deadline, and in bytes. The bytes
 * come from a budget of their own, and not from the transport's, so that other clients never wait for them. Called on
 * the event loop of each call.
 */
record Delays(ClientLimits limits, Passwords passwords, WaitingMemory memory, Turns turns) {
    /** A client that repeats a rejected request at once can do so only once in this time. */
    static final long ERROR_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The estimated heap size of a waiting call in the transport and in the core, without its request. */
    static final int CALL_BYTES = 1024;

    /** Below the default request timeout of 7 s, after which a member gives up a call that it has relayed. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A copy of a request, which counts against the budget until it is released. */
    record Held(ByteBuffer request, Runnable releaseMemory) {
        ByteBuffer release() {
            releaseMemory.run();
            return request;
        }
    }

    /** Returns the time for which a call may wait. A quarter of its remaining time is left for serving it. */
    long maxWaitNanos(Call call) {
        long deadline = call.deadlineNanos();
        return deadline == Long.MAX_VALUE
                ? MAX_WAIT_NANOS
                : Math.clamp((deadline - limits.clock().nanoTime()) / 4 * 3, 0, MAX_WAIT_NANOS);
    }

    /** Waits for the turns of a request. A patient request waits until its call ends. */
    void await(
            Call call,
            List<ClientLimit> rules,
            List<Turns.Charge> charges,
            Message request,
            int bytes,
            boolean isPatient,
            Consumer<Boolean> outcome) {
        limits.countDelayed(rules);
        CostedCall.limited(call);
        long maxWait = maxWaitNanos(call);
        List<Integer> groups = request instanceof AuthenticateRequest login
                ? LoginQueue.groups(call, login, passwords)
                : Groups.of(call, request, maxWait < MAX_WAIT_NANOS, isPatient);
        long giveUpAt = isPatient ? call.deadlineNanos() : limits.clock().nanoTime() + maxWait;
        turns.await(new Turns.Request(call, groups, bytes, giveUpAt, outcome), charges);
    }

    /** Copies a request, or returns null if the rules' share of the budget has no space for it. */
    @Nullable
    Held hold(List<ClientLimit> rules, ByteBuffer request) {
        Runnable release = memory.tryReserve(rules, (long) CALL_BYTES + request.remaining());
        return release == null ? null : new Held(copy(request), release);
    }

    static ByteBuffer copy(ByteBuffer request) {
        return ByteBuffer.allocate(request.remaining()).put(request.duplicate()).flip();
    }

    /** Runs a task on the call's event loop after a delay. */
    void after(long nanos, Call call, Runnable task) {
        limits.agent().schedule(nanos, () -> call.loop().execute(task));
    }

    /** Counts a rejection, and fails the call after the error delay. */
    void reject(Call call, List<ClientLimit> rules, Refusal refusal) {
        limits.countRejected(rules);
        CostedCall.limited(call);
        Runnable release = rules.isEmpty() ? null : memory.tryReserve(rules.getFirst(), CALL_BYTES);
        if (release == null) {
            refusal.fail(call);
            return;
        }
        after(Math.min(ERROR_DELAY_NANOS, maxWaitNanos(call)), call, () -> {
            release.run();
            refusal.fail(call);
        });
    }
}
