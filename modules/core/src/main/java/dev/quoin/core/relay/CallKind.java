package dev.quoin.core.relay;

import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.response.Decoding;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;

/** Classifies a call by what a member can do with it while that member cannot follow the cluster. */
public enum CallKind {
    /** Concerns this member, and needs no quorum. */
    LOCAL,
    /** A read that needs no quorum, but must not miss a write that this member has acknowledged. */
    SERIALIZABLE,
    /** A read that the leader can serve, and that is safe to repeat. */
    READ,
    /** A request that the leader can serve, and that must reach it at most once. */
    WRITE,
    /** A write that carries a password, which must not cross a link without TLS. */
    SECRET,
    /** Needs the cluster, but is a stream, may wait indefinitely, or is about this member's leadership. */
    UNRELAYED;

    /** Classifies a unary call. Throws the call's error if the request cannot be decoded. */
    public static CallKind of(EtcdMethods method, ByteBuffer request, int maxTxnOps) {
        return switch (method) {
            case KV_RANGE -> RangeQuery.parse(request.duplicate()).serializable() ? SERIALIZABLE : READ;
            case KV_TXN ->
                of(TxnDecoding.received(request.duplicate(), maxTxnOps).txn());
            case MAINTENANCE_ALARM ->
                Decoding.parse(() -> AlarmRequest.parseFrom(request.duplicate()))
                                        .getAction()
                                == AlarmRequest.AlarmAction.GET
                        ? LOCAL
                        : WRITE;
            case MEMBER_LIST ->
                Decoding.parse(() -> MemberListRequest.parseFrom(request.duplicate()))
                                .getLinearizable()
                        ? READ
                        : LOCAL;
            case LEASE_TIME_TO_LIVE,
                    LEASE_LEASES,
                    AUTH_STATUS,
                    AUTH_USER_GET,
                    AUTH_USER_LIST,
                    AUTH_ROLE_GET,
                    AUTH_ROLE_LIST,
                    ELECTION_LEADER -> READ;
            case KV_PUT,
                    KV_DELETE_RANGE,
                    KV_COMPACT,
                    LEASE_GRANT,
                    LEASE_REVOKE,
                    MEMBER_ADD,
                    MEMBER_REMOVE,
                    MEMBER_UPDATE,
                    MEMBER_PROMOTE,
                    MAINTENANCE_DOWNGRADE,
                    AUTH_ENABLE,
                    AUTH_DISABLE,
                    AUTH_USER_DELETE,
                    AUTH_USER_GRANT_ROLE,
                    AUTH_USER_REVOKE_ROLE,
                    AUTH_ROLE_ADD,
                    AUTH_ROLE_DELETE,
                    AUTH_ROLE_GRANT_PERMISSION,
                    AUTH_ROLE_REVOKE_PERMISSION,
                    QUOTAS_SET,
                    QUOTAS_REMOVE,
                    ELECTION_PROCLAIM,
                    ELECTION_RESIGN,
                    LOCK_UNLOCK -> WRITE;
            case AUTHENTICATE, AUTH_USER_ADD, AUTH_USER_CHANGE_PASSWORD -> SECRET;
            case MAINTENANCE_STATUS,
                    MAINTENANCE_DEFRAGMENT,
                    MAINTENANCE_HASH,
                    MAINTENANCE_HASH_KV,
                    MAINTENANCE_SNAPSHOT,
                    QUOTAS_LIST,
                    WATCHERS_LIST,
                    HEALTH_CHECK,
                    HEALTH_LIST,
                    HEALTH_WATCH,
                    REFLECTION,
                    REFLECTION_ALPHA -> LOCAL;
            case KV_RANGE_STREAM,
                    WATCH,
                    LEASE_KEEP_ALIVE,
                    RECORDER_RECORD,
                    ELECTION_CAMPAIGN,
                    ELECTION_OBSERVE,
                    LOCK_LOCK,
                    MAINTENANCE_MOVE_LEADER -> UNRELAYED;
        };
    }

    private static CallKind of(TxnRequest txn) {
        return TxnExecution.isSerializable(txn) ? SERIALIZABLE : TxnExecution.isReadOnly(txn) ? READ : WRITE;
    }

    /** Returns true if this member cannot serve the call from its own state. */
    public boolean needsCluster() {
        return this != LOCAL && this != SERIALIZABLE;
    }

    boolean isRead() {
        return this == SERIALIZABLE || this == READ;
    }
}
