package dev.quoin.core.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.auth.identity.PendingLogins;
import dev.quoin.core.auth.rules.CallKind;
import dev.quoin.core.auth.rules.MethodRules;
import dev.quoin.core.auth.rules.MethodRules.Guard;
import dev.quoin.core.auth.rules.MethodRules.StreamKind;
import dev.quoin.core.auth.rules.MethodRules.Trait;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.relay.Referrals;
import dev.quoin.core.relay.Relay;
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
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The admission check that runs before every handler. On a learner that is not a read replica, the check admits only
 * requests for the status and for local data. If a client requires a leader and this member knows no leader, the check
 * rejects the call. A member that is stalled, full or isolated relays the call, or sends the client elsewhere. On a
 * healthy member, the check costs a few memory reads.
 */
public final class CallAdmission {
    private static final String HAS_LEADER = "hasleader";
    private static final String YES = "true";

    /** A refused login moves its client once in this many attempts, on average. */
    private static final int LOGINS_PER_MOVE = 16;

    private final ConsensusNode consensus;
    private final MemberRole role;
    private final LeaderStreams streams;
    private final OpenStreams open;
    private final Relay relay;
    private final RequestOptions limits;
    private final Authorizer authorizer;
    private final PendingLogins logins;

    @GuardedBy("this")
    private final RandomGenerator random;

    /**
     * Creates the check.
     *
     * @param streams tracks the streams that require a leader, and closes them when the leader is lost
     * @param heap limits the number of open streams
     */
    public CallAdmission(
            ConsensusNode consensus,
            MemberRole role,
            LeaderStreams streams,
            HeapLimit heap,
            Relay relay,
            RequestOptions limits,
            Authorizer authorizer,
            PendingLogins logins,
            RandomGenerator random) {
        this.relay = relay;
        this.limits = limits;
        this.authorizer = authorizer;
        this.logins = logins;
        this.random = random;
        this.role = role;
        this.open = new OpenStreams(heap);
        this.consensus = consensus;
        this.streams = streams;
    }

    /**
     * Admits a unary call, and passes it to {@code local} unless the leader serves it.
     *
     * @throws RequestException if the call is rejected
     */
    void admit(EtcdMethods method, MethodRules rules, Call call, ByteBuffer request, UnaryHandler local) {
        ConsensusStatus status = consensus.status();
        if (role.isRestricted(status)
                && (!rules.has(Trait.ON_LEARNER) || kind(method, request).needsCluster())) {
            throw new RequestException(EtcdError.NOT_SUPPORTED_FOR_LEARNER);
        }
        boolean lacksLeader = !role.hasLeader(status) && needsLeader(call);
        if (consensus.isIsolated() && kind(method, request).needsCluster()) {
            if (lacksLeader && method == EtcdMethods.AUTHENTICATE) {
                refuseLogin(call, EtcdError.NO_LEADER.text());
                return;
            }
            call.preferOtherMembers();
        }
        if (lacksLeader) {
            throw new RequestException(EtcdError.NO_LEADER);
        }
        if (!relay.isInUse() || request.remaining() > limits.maxBytes()) {
            local.handle(call, request);
            return;
        }
        CallKind kind = kind(method, request);
        authorizer.authentication().renewToken(call);
        Consumer<ByteBuffer> here = message -> {
            if (relay.isStuck() && (kind.needsCluster() || hasUnknownToken(rules, call))) {
                refuse(method, kind, call);
            } else if (kind == CallKind.LOCAL && mustFailHealthCheck(rules)) {
                call.fail(StatusCode.UNAVAILABLE, Referrals.STUCK);
            } else {
                local.handle(call, message);
            }
        };
        if (!relay.take(kind, call, request, here)) {
            here.accept(request);
        }
    }

    /** Returns true if this member must apply more entries before it can check the caller's token. */
    private boolean hasUnknownToken(MethodRules rules, Call call) {
        return rules.guard() != Guard.PUBLIC
                && (logins.isLoginPending(call) || authorizer.authentication().isTokenAhead(call));
    }

    private void refuse(EtcdMethods method, CallKind kind, Call call) {
        if (kind == CallKind.LOCAL) {
            call.fail(StatusCode.UNAVAILABLE, Referrals.STUCK);
        } else if (method == EtcdMethods.AUTHENTICATE && relay.staysStuck() && Referrals.isPersistent(call)) {
            refuseLogin(call, needsLeader(call) ? EtcdError.NO_LEADER.text() : Referrals.STUCK);
        } else {
            Referrals.unary(call);
        }
    }

    /**
     * etcd's Go client logs in before each stream, and reports an error only after 100 attempts. If each of them waited
     * for a new connection, a watch would be silent for over a minute. But only a new connection gets a client of a
     * load balancer to another member.
     */
    private void refuseLogin(Call call, String reason) {
        if (drawMove()) {
            call.preferOtherMembers();
        }
        call.fail(StatusCode.UNAVAILABLE, reason);
    }

    private synchronized boolean drawMove() {
        return random.nextInt(LOGINS_PER_MOVE) == 0;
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

    private boolean mustFailHealthCheck(MethodRules rules) {
        return rules.has(Trait.FAILS_IF_STALLED) && (relay.isStuck() || relay.masksStall())
                || rules.has(Trait.FAILS_IF_FULL) && role.isStuck();
    }

    /**
     * Wraps a stream handler with the admission check. If a stream requires a leader, it is also closed when this
     * member has had no leader for a long time.
     */
    StreamHandler admitting(EtcdMethods method, StreamHandler handler) {
        MethodRules rules = MethodRules.of(method);
        StreamKind kind = rules.stream();
        StreamHandler current =
                call -> needsBarrier(kind) ? authorizer.openAfterBarrier(call, handler) : handler.open(call);
        StreamHandler counted = call -> open.open(call, current, method.kind() == MethodKind.SERVER_STREAM);
        return call -> {
            ConsensusStatus status = consensus.status();
            boolean needsLeader = needsLeader(call);
            if (role.isRestricted(status) && !rules.has(Trait.ON_LEARNER)) {
                return EndedStream.with(call, EtcdError.NOT_SUPPORTED_FOR_LEARNER);
            }
            if (consensus.isIsolated() && kind != StreamKind.PLAIN && kind != StreamKind.BACKUP) {
                call.preferOtherMembers();
            }
            if (needsLeader && !role.hasLeader(status)) {
                return EndedStream.with(call, EtcdError.NO_LEADER);
            }
            if (!relay.isStuck() || kind == StreamKind.BACKUP && !relay.mayBeStale()) {
                return streams.open(call, counted, kind, needsLeader);
            }
            // The open watches of clients with other members have moved by now. Libraries hide every other error.
            if (kind == StreamKind.WATCH && needsLeader && relay.staysStuck()) {
                call.preferOtherMembers();
                return EndedStream.with(call, EtcdError.NO_LEADER);
            }
            LeaderStreams.refuse(kind, call);
            return request -> {};
        };
    }

    private boolean needsBarrier(StreamKind kind) {
        return kind == StreamKind.READ && relay.mustCatchUp() || kind == StreamKind.BACKUP && relay.mayBeStale();
    }

    private static boolean needsLeader(Call call) {
        return YES.equals(call.header(HAS_LEADER));
    }
}
