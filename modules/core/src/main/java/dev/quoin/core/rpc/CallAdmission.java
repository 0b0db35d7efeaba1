package dev.quoin.core.rpc;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.auth.rules.CallKind;
import dev.quoin.core.auth.rules.MethodRules;
import dev.quoin.core.auth.rules.MethodRules.Guard;
import dev.quoin.core.auth.rules.MethodRules.StreamKind;
import dev.quoin.core.auth.rules.MethodRules.Trait;
import dev.quoin.core.health.Action;
import dev.quoin.core.health.CallTable;
import dev.quoin.core.health.CallTable.Stage;
import dev.quoin.core.health.CallType;
import dev.quoin.core.health.ClientType;
import dev.quoin.core.health.Condition;
import dev.quoin.core.health.MemberHealth;
import dev.quoin.core.health.Referrals;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.relay.Relay;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.EndedStream;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The pipeline stage that decides if this member serves a call. A learner that is not a read replica admits only
 * requests for the status and for local data. Otherwise it does what {@link CallTable} decides. On a healthy member,
 * the check costs a few memory reads.
 */
public final class CallAdmission {
    /** The request header with which a backup job asks a learner for a linearizable read before a snapshot. */
    private static final String READ_BARRIER = "quoin-read-barrier";

    private static final String TOKEN = "token";

    private final ConsensusNode consensus;
    private final MemberRole role;
    private final MemberHealth health;
    private final LeaderStreams streams;
    private final OpenStreams open;
    private final Relay relay;
    private final RequestOptions limits;
    private final Authorizer authorizer;
    private final RepeatedRefusals refusals;
    private final Runnable onRefusedWrite;

    /**
     * Creates the check.
     *
     * @param streams tracks the admitted streams
     * @param heap limits the number of open streams
     */
    public CallAdmission(
            ConsensusNode consensus,
            MemberRole role,
            MemberHealth health,
            LeaderStreams streams,
            HeapLimit heap,
            Relay relay,
            RequestOptions limits,
            Authorizer authorizer,
            Runnable onRefusedWrite,
            Agent timers,
            Clock clock) {
        this.onRefusedWrite = onRefusedWrite;
        this.refusals = new RepeatedRefusals(clock);
        this.relay = relay;
        this.limits = limits;
        this.authorizer = authorizer;
        this.role = role;
        this.health = health;
        this.open = new OpenStreams(heap, timers);
        this.consensus = consensus;
        this.streams = streams;
    }

    /** Links this stage to {@code next}. */
    public UnaryHandler unary(EtcdMethods method, UnaryHandler next) {
        MethodRules rules = MethodRules.of(method);
        return (call, request) -> {
            try {
                admit(method, rules, call, request, next);
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
            }
        };
    }

    /**
     * Admits a unary call, and passes it to {@code local} unless the leader serves it.
     *
     * @throws RequestException if the call is rejected
     */
    private void admit(EtcdMethods method, MethodRules rules, Call call, ByteBuffer request, UnaryHandler local) {
        if (role.isRestricted(consensus.status())
                && (!rules.has(Trait.ON_LEARNER)
                        || kind(method, request).needsCluster() && call.header(READ_BARRIER) == null)) {
            throw new RequestException(EtcdError.NOT_SUPPORTED_FOR_LEARNER);
        }
        if (health.isHealthy() && !relay.hasShownNewerState()) {
            local.handle(call, request);
            return;
        }
        Condition condition = health.condition();
        if (request.remaining() > limits.maxBytes() && condition.leader() == Condition.Leader.KNOWN) {
            // The handler rejects the request.
            local.handle(call, request);
            return;
        }
        CallKind kind = kind(method, request);
        CallType type = type(method, kind, call);
        authorizer.authentication().renewToken(call);
        BiConsumer<Action, ByteBuffer> here = (action, message) -> {
            // A write that a slow member moves has not failed.
            if ((action == Action.REFER || action == Action.REFER_TWICE)
                    && !kind.isRead()
                    && !condition.is(Condition.State.SLOW)) {
                onRefusedWrite.run();
            }
            // A login on any other member would have replaced the token.
            if (action == Action.REFER_TWICE
                    && refusals.isLast(call.remoteAddress(), Objects.hashCode(call.header(TOKEN)))) {
                Referrals.giveUp(ClientType.of(call), call);
                return;
            }
            Referrals.apply(action, type, call);
            if (action.serves()) {
                local.handle(call, message);
            }
        };
        Consumer<ByteBuffer> returned = message ->
                here.accept(CallTable.decide(health.condition(), Stage.RETURNED, type, client(rules, call)), message);
        Action action = health.movableClients().decide(condition, type, client(rules, call), call, request);
        if (action != Action.RELAY) {
            here.accept(action, request);
        } else if (!relay.take(kind, call, request, returned)) {
            returned.accept(request);
        }
    }

    private ClientType client(MethodRules rules, Call call) {
        return ClientType.of(
                call,
                rules.guard() != Guard.PUBLIC && authorizer.authentication().isTokenAhead(call));
    }

    private static CallType type(EtcdMethods method, CallKind kind, Call call) {
        if (method == EtcdMethods.AUTHENTICATE) {
            return call.header(TOKEN) == null ? CallType.FIRST_LOGIN : CallType.REPEATED_LOGIN;
        }
        return switch (kind) {
            case LOCAL ->
                switch (method) {
                    case HEALTH_CHECK, HEALTH_LIST -> CallType.HEALTH_CHECK;
                    case MAINTENANCE_ALARM -> CallType.ALARM_LIST;
                    default -> CallType.LOCAL;
                };
            case SERIALIZABLE -> CallType.SERIALIZABLE_READ;
            case READ, WRITE, SECRET -> CallType.RELAYABLE;
            case UNRELAYED -> CallType.UNRELAYED;
        };
    }

    /** Refuses a watch after its first request, by which a repeated attempt is recognized. */
    private CallListener refuseWatch(Call call) {
        call.request(1);
        return request -> {
            int fingerprint = Objects.hash(request, call.header(TOKEN));
            if (refusals.isLast(call.remoteAddress(), fingerprint)) {
                refusals.forget(call.remoteAddress(), fingerprint);
                Referrals.giveUp(ClientType.of(call), call);
            } else {
                Referrals.apply(Action.REFER, CallType.WATCH, call);
            }
        };
    }

    /** Classifies a request, which may need less than its method does. Throws if it cannot be decoded. */
    private CallKind kind(EtcdMethods method, ByteBuffer request) {
        CallKind most = MethodRules.of(method).kind();
        ByteBuffer message = request.duplicate();
        return switch (method) {
            case KV_RANGE -> RangeQuery.parse(message).serializable() ? CallKind.SERIALIZABLE : most;
            case KV_TXN -> {
                TxnRequest txn =
                        TxnDecoding.received(message, limits.maxTxnOps()).txn();
                CallKind linearizable = TxnExecution.isReadOnly(txn) ? CallKind.READ : most;
                yield TxnExecution.isSerializable(txn) ? CallKind.SERIALIZABLE : linearizable;
            }
            case MAINTENANCE_ALARM -> {
                AlarmRequest alarm = Decoding.parse(() -> AlarmRequest.parseFrom(message));
                yield alarm.getAction() == AlarmRequest.AlarmAction.GET ? CallKind.LOCAL : most;
            }
            case MEMBER_LIST ->
                Decoding.parse(() -> MemberListRequest.parseFrom(message)).getLinearizable() ? most : CallKind.LOCAL;
            default -> most;
        };
    }

    /** Links this stage to {@code next}. An admitted stream is judged again while it is open. */
    public StreamHandler stream(EtcdMethods method, StreamHandler next) {
        MethodRules rules = MethodRules.of(method);
        StreamKind kind = rules.stream();
        StreamHandler current = call -> needsBarrier(kind) ? authorizer.openAfterBarrier(call, next) : next.open(call);
        StreamHandler counted = call -> open.open(call, current, method.kind() == MethodKind.SERVER_STREAM);
        CallType type = method == EtcdMethods.HEALTH_WATCH ? CallType.HEALTH_WATCH : CallType.of(kind);
        return call -> {
            if (role.isRestricted(consensus.status()) && !rules.has(Trait.ON_LEARNER)) {
                return EndedStream.with(call, EtcdError.NOT_SUPPORTED_FOR_LEARNER);
            }
            ClientType client = ClientType.of(call);
            Action action = health.movableClients().decide(health.condition(), type, client, call, null);
            if (action == Action.REFER_TWICE) {
                return open.open(call, this::refuseWatch, false);
            }
            Referrals.apply(action, type, call);
            return action.serves() ? streams.open(call, counted, type, client) : request -> {};
        };
    }

    private boolean needsBarrier(StreamKind kind) {
        return kind == StreamKind.READ && relay.mustCatchUp() || kind == StreamKind.BACKUP && relay.mayBeStale();
    }
}
