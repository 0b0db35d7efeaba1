package dev.quoin.core.rpc;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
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
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The admission check that runs before every handler. On a learner that is not a read replica, the check admits only
 * requests for the status and for local data. If a client requires a leader and this member knows no leader, the check
 * rejects the call. A member that is stalled, full or isolated relays the call, or sends the client elsewhere. On a
 * healthy member, the check costs a few memory reads.
 */
public final class CallAdmission {
    private static final String HAS_LEADER = "hasleader";
    private static final String YES = "true";
    private static final String TOKEN = "token";

    private final ConsensusNode consensus;
    private final MemberRole role;
    private final LeaderStreams streams;
    private final OpenStreams open;
    private final Relay relay;
    private final RequestOptions limits;
    private final Authorizer authorizer;
    private final PendingLogins logins;
    private final RepeatedRefusals refusals;
    private final Runnable onRefusedWrite;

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
            Runnable onRefusedWrite,
            Clock clock) {
        this.onRefusedWrite = onRefusedWrite;
        this.refusals = new RepeatedRefusals(clock);
        this.relay = relay;
        this.limits = limits;
        this.authorizer = authorizer;
        this.logins = logins;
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
            // Go clients repeat the call, so those without another member still wait for the isolation to end.
            if (relay.refusesInIsolation(call) && (!lacksLeader || isRepeatedLogin(method, call))) {
                refuse(method, kind(method, request), call, lacksLeader);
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
            boolean isUnable = relay.isStuck() && (kind.needsCluster() || hasUnknownToken(rules, call));
            if (kind == CallKind.LOCAL && (isUnable || mustFailHealthCheck(rules))) {
                call.fail(StatusCode.UNAVAILABLE, Referrals.STUCK);
            } else if (isUnable) {
                refuse(method, kind, call, relay.staysStuck());
            } else {
                local.handle(call, message);
            }
        };
        if (!mayRelay(method, kind, call) || !relay.take(kind, call, request, here)) {
            here.accept(request);
        }
    }

    /** Returns true if this member must apply more entries before it can check the caller's token. */
    private boolean hasUnknownToken(MethodRules rules, Call call) {
        return rules.guard() != Guard.PUBLIC
                && (logins.isLoginPending(call) || authorizer.authentication().isTokenAhead(call));
    }

    /**
     * A stuck member relays nothing that could renew a client's leadership, except during a short stall for a library
     * that would give up soon. A first login passes, so that an operator's next call can report the fault.
     */
    private boolean mayRelay(EtcdMethods method, CallKind kind, Call call) {
        return !relay.isStuck()
                || !kind.needsCluster()
                || method == EtcdMethods.AUTHENTICATE && !isRepeatedLogin(method, call)
                || !relay.staysStuck() && !Referrals.isPersistent(call);
    }

    /** etcd's Go client logs in before each stream, and sends its last token along. */
    private static boolean isRepeatedLogin(EtcdMethods method, Call call) {
        return method == EtcdMethods.AUTHENTICATE && call.header(TOKEN) != null;
    }

    private void refuse(EtcdMethods method, CallKind kind, Call call, boolean mayBeFinal) {
        if (!kind.isRead()) {
            onRefusedWrite.run();
        }
        // A login on any other member would have replaced the token.
        if (mayBeFinal
                && isRepeatedLogin(method, call)
                && refusals.isLast(call.remoteAddress(), Objects.hashCode(call.header(TOKEN)))) {
            call.preferOtherMembers();
            call.fail(StatusCode.UNAVAILABLE, needsLeader(call) ? EtcdError.NO_LEADER.text() : Referrals.STUCK);
        } else {
            Referrals.unary(call);
        }
    }

    /** Refuses a watch that requires a leader. "no leader" is the only retryable error that reaches its application. */
    private CallListener refuseWatch(Call call) {
        call.request(1);
        return request -> {
            int fingerprint = Objects.hash(request, call.header(TOKEN));
            boolean isFinal = refusals.isLast(call.remoteAddress(), fingerprint);
            if (isFinal) {
                refusals.forget(call.remoteAddress(), fingerprint);
            }
            call.preferOtherMembers();
            call.fail(StatusCode.UNAVAILABLE, isFinal ? EtcdError.NO_LEADER.text() : Referrals.STUCK);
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

    private boolean mustFailHealthCheck(MethodRules rules) {
        return rules.has(Trait.FAILS_IF_STALLED) && (relay.isStuck() || relay.masksStall())
                || rules.has(Trait.FAILS_IF_STUCK) && relay.isStuck();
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
                return kind == StreamKind.WATCH && consensus.isIsolated() && Referrals.isPersistent(call)
                        ? open.open(call, this::refuseWatch, false)
                        : EndedStream.with(call, EtcdError.NO_LEADER);
            }
            if (!relay.isStuck() || kind == StreamKind.BACKUP && !relay.mayBeStale()) {
                return streams.open(call, counted, kind, needsLeader);
            }
            if (kind == StreamKind.WATCH && needsLeader && relay.staysStuck()) {
                return open.open(call, this::refuseWatch, false);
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
