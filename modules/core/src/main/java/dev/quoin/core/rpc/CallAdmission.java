package dev.quoin.core.rpc;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.response.EndedStream;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import java.nio.ByteBuffer;

/**
 * The admission check that runs before every handler. On a learner that is not a read replica, the check admits only
 * requests for the status and for local data. If a client requires a leader and this member knows no leader, the check
 * rejects the call. So does a stuck member, unless it can respond from its local state. The check costs one status read
 * and one header lookup.
 */
public final class CallAdmission {
    private static final String HAS_LEADER = "hasleader";
    private static final String YES = "true";

    private final ConsensusNode consensus;
    private final MemberRole role;
    private final LeaderStreams streams;
    private final OpenStreams open;

    /**
     * Creates the check.
     *
     * @param streams tracks the streams that require a leader, and closes them when the leader is lost
     * @param heap limits the number of open streams
     */
    public CallAdmission(ConsensusNode consensus, MemberRole role, LeaderStreams streams, HeapLimit heap) {
        this.role = role;
        this.open = new OpenStreams(heap);
        this.consensus = consensus;
        this.streams = streams;
    }

    /**
     * Admits a unary call.
     *
     * @throws RequestException if the call is rejected
     */
    void admit(EtcdMethods method, Call call, ByteBuffer request) {
        ConsensusStatus status = consensus.status();
        if (role.isRestricted(status) && !isForLearners(method, request)) {
            throw new RequestException(EtcdError.NOT_SUPPORTED_FOR_LEARNER);
        }
        if (!role.hasLeader(status) && needsLeader(call) || role.isStuck() && !isLocal(method, request)) {
            throw new RequestException(EtcdError.NO_LEADER);
        }
    }

    /**
     * Wraps a stream handler with the admission check. If a stream requires a leader, it is also closed when this
     * member has had no leader for a long time.
     */
    StreamHandler admitting(EtcdMethods method, StreamHandler handler) {
        StreamHandler counted = call -> open.open(call, handler, method.kind() == MethodKind.SERVER_STREAM);
        return call -> {
            ConsensusStatus status = consensus.status();
            boolean needsLeader = needsLeader(call);
            if (role.isRestricted(status) && method != EtcdMethods.MAINTENANCE_SNAPSHOT) {
                return EndedStream.with(call, EtcdError.NOT_SUPPORTED_FOR_LEARNER);
            }
            if (needsLeader && !role.hasLeader(status)
                    || role.isStuck() && method != EtcdMethods.MAINTENANCE_SNAPSHOT) {
                return EndedStream.with(call, EtcdError.NO_LEADER);
            }
            if (needsLeader) {
                return streams.open(call, counted);
            }
            boolean watches = method == EtcdMethods.WATCH || method == EtcdMethods.ELECTION_OBSERVE;
            return watches ? streams.openWatch(call, counted) : counted.open(call);
        };
    }

    private static boolean needsLeader(Call call) {
        return YES.equals(call.header(HAS_LEADER));
    }

    private static boolean isLocal(EtcdMethods method, ByteBuffer request) {
        return isForLearners(method, request)
                || method == EtcdMethods.MAINTENANCE_DEFRAGMENT
                || method == EtcdMethods.MAINTENANCE_HASH
                || method == EtcdMethods.MAINTENANCE_HASH_KV
                || method == EtcdMethods.MEMBER_LIST
                || method == EtcdMethods.MAINTENANCE_ALARM;
    }

    private static boolean isForLearners(EtcdMethods method, ByteBuffer request) {
        return method == EtcdMethods.MAINTENANCE_STATUS
                || method == EtcdMethods.KV_RANGE
                        && RangeQuery.parse(request.duplicate()).serializable();
    }
}
