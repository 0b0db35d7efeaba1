package dev.quoin.core.limit;

import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.caller.Callers;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.core.store.Store;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The pipeline stage that delays or rejects the calls of a limited user or address. While no rule is in force, it costs
 * a unary call one volatile read. Streams are always tracked, so that a later block can end them. Thread-safe.
 */
public final class LimitStage {
    private final ClientLimits limits;
    private final Callers callers;
    private final Delays delays;
    private final LeaseAdmission leases;
    private final BlockAdmission blocks;
    private final int maxTxnOps;
    /** Streams end in the order in which they opened, so that a simulation can be repeated. Iterate over a copy. */
    private final Set<LimitedStream> streams = Collections.synchronizedSet(new LinkedHashSet<>());

    /**
     * Creates the stage.
     *
     * @param callers identifies a call's user by the name that operators see
     * @param waiting the budget for the calls that wait
     */
    public LimitStage(
            ClientLimits limits, Callers callers, Store store, HeapBudget waiting, int maxTxnOps, Clock clock) {
        this.limits = limits;
        this.callers = callers;
        this.maxTxnOps = maxTxnOps;
        this.delays = new Delays(limits, clock, waiting);
        this.leases = new LeaseAdmission(store, limits.agent(), delays, clock);
        this.blocks = new BlockAdmission(store, limits, delays, maxTxnOps);
        limits.onChange(() -> List.copyOf(streams).forEach(LimitedStream::applyRules));
    }

    /** Links this stage to {@code next}. */
    public UnaryHandler unary(EtcdMethods method, UnaryHandler next) {
        Cost least = Cost.of(method);
        if (least == null) {
            return next;
        }
        UnaryHandler handler = method == EtcdMethods.LOCK_LOCK || method == EtcdMethods.ELECTION_CAMPAIGN
                ? (call, request) -> next.handle(new ContendingCall(call, userOf(call)), request)
                : next;
        return (call, request) -> {
            if (limits.isEmpty()) {
                handler.handle(call, request);
            } else {
                admit(method, least, call, request, handler);
            }
        };
    }

    private void admit(EtcdMethods method, Cost least, Call call, ByteBuffer request, UnaryHandler next) {
        List<ClientLimit> rules = rulesOf(call);
        if (rules.isEmpty()) {
            next.handle(call, request);
            return;
        }
        if (Refusal.isBlocked(rules)) {
            blocks.admit(method, call, request, rules, next);
            return;
        }
        TxnRequest txn = method == EtcdMethods.KV_TXN
                ? TxnDecoding.received(request.duplicate(), maxTxnOps).txn()
                : null;
        Cost cost = txn == null ? least : Cost.of(txn);
        UnaryHandler handler = method == EtcdMethods.LEASE_GRANT ? leases.before(next, rules) : next;
        if (limits.reserve(rules, cost.reads(), cost.writes(), 0) == 0) {
            handler.handle(call, request);
        } else {
            boolean isRelease = txn == null ? Releases.includes(method, request) : Releases.includes(txn);
            delay(method, call, request, rules, cost, isRelease, handler);
        }
    }

    /** Delays a request above a rate, or rejects it. A rejected request does not count against the rates. */
    private void delay(
            EtcdMethods method,
            Call call,
            ByteBuffer request,
            List<ClientLimit> rules,
            Cost cost,
            boolean isRelease,
            UnaryHandler next) {
        Delays.Held held = delays.hold(rules, request);
        if (held == null) {
            if (isRelease) {
                next.handle(call, request);
            } else {
                delays.reject(call, rules, Refusal.RATE);
            }
            return;
        }
        long maxWait = delays.maxWaitNanos(call);
        long wait = limits.reserve(rules, cost.reads(), cost.writes(), maxWait);
        if (wait < 0 && !isRelease) {
            held.release();
            delays.reject(call, rules, Refusal.RATE);
            return;
        }
        limits.countDelayed(rules);
        delays.after(wait < 0 ? maxWait : wait, call, () -> resume(method, call, held.release(), next));
    }

    private void resume(EtcdMethods method, Call call, ByteBuffer request, UnaryHandler next) {
        if (CallResponses.closeIfCancelled(call)) {
            return;
        }
        try {
            List<ClientLimit> rules = rulesOf(call);
            if (Refusal.isBlocked(rules)) {
                blocks.admit(method, call, request, rules, next);
            } else {
                next.handle(call, request);
            }
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
    }

    /** Links this stage to {@code next}. */
    public StreamHandler stream(EtcdMethods method, StreamHandler next) {
        Cost cost = Cost.of(method);
        if (cost == null) {
            return next;
        }
        return call -> {
            // A stream outlives its token, so the user must be determined now.
            LimitedStream stream = new LimitedStream(call, method, cost, userOf(call), limits, delays, streams::remove);
            // Register before reading the rules, so that no change of the rules misses the stream.
            streams.add(stream);
            return stream.open(next);
        };
    }

    private List<ClientLimit> rulesOf(Call call) {
        return limits.find(limits.hasUserRules() ? userOf(call) : "", call.remoteAddress());
    }

    /** Returns an empty name if the credentials are missing or invalid. A later stage rejects such a call. */
    private String userOf(Call call) {
        try {
            return callers.of(call).username();
        } catch (RequestException e) {
            return "";
        }
    }

    /** A call that waits for a lock or an election. Its handler polls for cancellation, and then leaves the queue. */
    private final class ContendingCall extends ForwardedCall {
        private final String user;
        private volatile boolean isBlocked;

        ContendingCall(Call call, String user) {
            super(call);
            this.user = user;
        }

        @Override
        public boolean isCancelled() {
            if (!limits.isEmpty() && Refusal.isBlocked(limits.find(user, remoteAddress()))) {
                isBlocked = true;
            }
            return isBlocked || super.isCancelled();
        }

        @Override
        public void close(StatusCode code, String message) {
            if (isBlocked && code != StatusCode.OK) {
                Refusal.BLOCKED.fail(call);
            } else {
                super.close(code, message);
            }
        }
    }
}
