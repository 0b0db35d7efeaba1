package dev.quoin.core.limit;

import com.google.protobuf.Message;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.caller.Callers;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.core.store.Store;
import dev.quoin.core.wire.Nesting;
import dev.quoin.core.wire.PlainEncoding;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The pipeline stage that delays or rejects the calls of a limited user or address. While no rule is in force, it costs
 * a unary call one volatile read. Streams are always tracked, so that a later block can end them. Thread-safe.
 */
public final class LimitStage {
    private final ClientLimits limits;
    private final Callers callers;
    private final Delays delays;
    private final LeaseAdmission leases;
    private final Releases releases;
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
            ClientLimits limits, Callers callers, Store store, HeapBudget waiting, int maxOps, Passwords passwords) {
        this.limits = limits;
        this.callers = callers;
        this.maxTxnOps = maxOps;
        WaitingMemory memory = new WaitingMemory(waiting);
        this.delays = new Delays(limits, passwords, memory, new Turns(limits.agent(), limits.clock(), memory));
        this.leases = new LeaseAdmission(store, delays);
        this.releases = new Releases(store);
        limits.onChange(() -> {
            List.copyOf(streams).forEach(LimitedStream::applyRules);
            delays.turns().serveAll();
        });
    }

    /** Links this stage to {@code next}. */
    public UnaryHandler unary(EtcdMethods method, UnaryHandler next) {
        Cost least = Cost.of(method);
        if (least == null) {
            return next;
        }
        UnaryHandler handler = method == EtcdMethods.LOCK_LOCK || method == EtcdMethods.ELECTION_CAMPAIGN
                ? (call, request) -> next.handle(new ContendingCall(call, callers.userNameOf(call)), request)
                : next;
        return (call, request) -> {
            List<ClientLimit> rules = limits.isEmpty() ? List.of() : rulesOf(method, call);
            if (rules.isEmpty()) {
                handler.handle(call, request);
            } else {
                admit(method, least, rules, call, request, handler);
            }
        };
    }

    private void admit(
            EtcdMethods method, Cost least, List<ClientLimit> rules, Call call, ByteBuffer bytes, UnaryHandler next) {
        Message request = decode(method, bytes);
        UnaryHandler handler = method == EtcdMethods.LEASE_GRANT ? (c, b) -> leases.admit(c, b, rules, next) : next;
        List<Turns.Charge> charges = Turns.Charge.of(rules, least.forRequest(request));
        if (request instanceof AuthenticateRequest login && login.getName().equals("root")) {
            handler.handle(payingForFailure(call, rules, charges, login), bytes);
        } else if (Refusal.isBlocked(rules) && !passesBlock(request) && !awaitsPredecessor(request)) {
            delays.reject(call, rules, Refusal.BLOCKED);
        } else if (charges.stream().anyMatch(charge -> charge.rate().isExceededBy(charge.operations()))) {
            delays.reject(call, rules, Refusal.SIZE);
        } else if (delays.turns().tryPay(charges)) {
            handler.handle(call, bytes);
        } else {
            // Keep only the bytes, because a decoded transaction can be many times larger.
            ByteBuffer copy = Delays.copy(bytes);
            boolean isPatient = awaitsPredecessor(request) || passesBlock(request);
            Consumer<Boolean> outcome = hasTurn -> resume(method, call, copy, hasTurn, handler);
            delays.await(call, rules, charges, request, copy.remaining(), isPatient, outcome);
        }
    }

    /** Charges a login of root only after a wrong password, so that no flood keeps an operator from a rule. */
    private Call payingForFailure(Call login, List<ClientLimit> rules, List<Turns.Charge> charges, Message request) {
        return new ForwardedCall(login) {
            @Override
            public void close(StatusCode code, String text) {
                if (text.equals(EtcdError.AUTH_FAILED.text()) && !delays.turns().tryPay(charges)) {
                    delays.await(login, rules, charges, request, 0, true, _ -> login.close(code, text));
                } else {
                    login.close(code, text);
                }
            }
        };
    }

    private void resume(EtcdMethods method, Call call, ByteBuffer bytes, boolean hasTurn, UnaryHandler next) {
        if (CallResponses.closeIfCancelled(call)) {
            return;
        }
        try {
            List<ClientLimit> rules = rulesOf(method, call);
            boolean isBlocked = Refusal.isBlocked(rules) && !passesBlock(decode(method, bytes));
            if (hasTurn && !isBlocked) {
                next.handle(call, bytes);
            } else {
                delays.reject(call, rules, isBlocked ? Refusal.BLOCKED : Refusal.RATE);
            }
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
    }

    private Message decode(EtcdMethods method, ByteBuffer bytes) {
        return method == EtcdMethods.KV_TXN
                ? TxnDecoding.received(bytes.duplicate(), maxTxnOps).txn()
                : Decoding.knownFields(method.request().getParserForType(), PlainEncoding.of(Nesting.FLAT, bytes));
    }

    /** Logins and releases wait for a block's write rate. If a login fails, Go's client ends its watches for good. */
    private boolean passesBlock(Message request) {
        return request instanceof AuthenticateRequest || releases.includes(request);
    }

    /**
     * Returns true for a read that waits instead of failing. It gains no turn, and a block has none. If that read
     * fails, Go's {@code Election.Campaign} abandons its key, which then leads the election for as long as the session
     * lives.
     */
    private static boolean awaitsPredecessor(Message request) {
        return request instanceof RangeRequest range && range.getMaxCreateRevision() > 0;
    }

    /** Links this stage to {@code next}. */
    public StreamHandler stream(EtcdMethods method, StreamHandler next) {
        // A stream outlives its token, so the user must be determined when it opens.
        return Cost.of(method) == null
                ? next
                : call ->
                        new LimitedStream(call, method, callers.userNameOf(call), delays, releases, streams).open(next);
    }

    /** No user's rule applies to a login, because anybody can send any name, and could use up that user's turns. */
    private List<ClientLimit> rulesOf(EtcdMethods method, Call call) {
        boolean needsUser = limits.hasUserRules() && method != EtcdMethods.AUTHENTICATE;
        return limits.find(needsUser ? callers.userNameOf(call) : "", call.remoteAddress());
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
                CostedCall.limited(call);
                Refusal.BLOCKED.fail(call);
            } else {
                super.close(code, message);
            }
        }
    }
}
