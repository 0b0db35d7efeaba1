package dev.quoin.core.audit;

import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.election.CampaignRequest;
import dev.quoin.protocol.election.LeaderKey;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.election.ProclaimRequest;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRemoveRequest;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitSetRequest;
import dev.quoin.protocol.quota.QuotaRemoveRequest;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.UsageRequest;
import dev.quoin.protocol.rpc.*;

/**
 * The request fields that the audit log may contain, by method. The switch has no default case, so after an API method
 * is added, this class does not compile until the method is listed here.
 */
final class AuditedRequests {
    private static final AuditedFields RANGE =
            new AuditedFields().range(RangeRequest.KEY_FIELD_NUMBER, RangeRequest.RANGE_END_FIELD_NUMBER);
    private static final AuditedFields PUT = new AuditedFields().key(PutRequest.KEY_FIELD_NUMBER);
    private static final AuditedFields DELETE =
            new AuditedFields().range(DeleteRangeRequest.KEY_FIELD_NUMBER, DeleteRangeRequest.RANGE_END_FIELD_NUMBER);
    private static final AuditedFields TXN = txn();
    private static final AuditedFields USER = new AuditedFields().text("name", AuthUserGetRequest.NAME_FIELD_NUMBER);
    private static final AuditedFields ROLE = new AuditedFields().text("role", AuthRoleGetRequest.ROLE_FIELD_NUMBER);
    private static final AuditedFields MEMBER = new AuditedFields().id("member", MemberRemoveRequest.ID_FIELD_NUMBER);
    private static final AuditedFields LEASE = new AuditedFields().id("lease", LeaseRevokeRequest.ID_FIELD_NUMBER);
    private static final AuditedFields LEADER_KEY = new AuditedFields().key(LeaderKey.KEY_FIELD_NUMBER);
    private static final AuditedFields ELECTION = new AuditedFields().key(LeaderRequest.NAME_FIELD_NUMBER);

    private AuditedRequests() {}

    private static AuditedFields txn() {
        AuditedFields txn = new AuditedFields();
        AuditedFields operation = new AuditedFields()
                .inside(RequestOp.REQUEST_RANGE_FIELD_NUMBER, RANGE)
                .inside(RequestOp.REQUEST_PUT_FIELD_NUMBER, PUT)
                .inside(RequestOp.REQUEST_DELETE_RANGE_FIELD_NUMBER, DELETE)
                .inside(RequestOp.REQUEST_TXN_FIELD_NUMBER, txn);
        return txn.inside(
                        TxnRequest.COMPARE_FIELD_NUMBER,
                        new AuditedFields().range(Compare.KEY_FIELD_NUMBER, Compare.RANGE_END_FIELD_NUMBER))
                .inside(TxnRequest.SUCCESS_FIELD_NUMBER, operation)
                .inside(TxnRequest.FAILURE_FIELD_NUMBER, operation);
    }

    /** Returns the fields of a method's response that identify an object which the call has created. */
    static AuditedFields assignedBy(EtcdMethods method) {
        return switch (method) {
            case LEASE_GRANT -> new AuditedFields().id("lease", LeaseGrantResponse.ID_FIELD_NUMBER);
            case MEMBER_ADD ->
                new AuditedFields()
                        .inside(
                                MemberAddResponse.MEMBER_FIELD_NUMBER,
                                new AuditedFields().id("member", Member.ID_FIELD_NUMBER));
            default -> AuditedFields.NOTHING;
        };
    }

    static AuditedFields of(EtcdMethods method) {
        return switch (method) {
            case KV_RANGE, KV_RANGE_STREAM -> RANGE;
            case KV_PUT -> PUT;
            case KV_DELETE_RANGE -> DELETE;
            case KV_TXN -> TXN;
            case KV_COMPACT -> new AuditedFields().number("revision", CompactionRequest.REVISION_FIELD_NUMBER);
            case LEASE_GRANT ->
                new AuditedFields()
                        .number("ttl", LeaseGrantRequest.TTL_FIELD_NUMBER)
                        .id("lease", LeaseGrantRequest.ID_FIELD_NUMBER);
            case LEASE_REVOKE, LEASE_TIME_TO_LIVE -> LEASE;
            case MEMBER_ADD -> new AuditedFields().text("peerURL", MemberAddRequest.PEERURLS_FIELD_NUMBER);
            case MEMBER_UPDATE ->
                new AuditedFields()
                        .id("member", MemberUpdateRequest.ID_FIELD_NUMBER)
                        .text("peerURL", MemberUpdateRequest.PEERURLS_FIELD_NUMBER);
            case MEMBER_REMOVE, MEMBER_PROMOTE -> MEMBER;
            case MAINTENANCE_ALARM ->
                new AuditedFields()
                        .number("action", AlarmRequest.ACTION_FIELD_NUMBER)
                        .number("alarm", AlarmRequest.ALARM_FIELD_NUMBER)
                        .id("member", AlarmRequest.MEMBERID_FIELD_NUMBER);
            case MAINTENANCE_HASH_KV -> new AuditedFields().number("revision", HashKVRequest.REVISION_FIELD_NUMBER);
            case MAINTENANCE_MOVE_LEADER -> new AuditedFields().id("member", MoveLeaderRequest.TARGETID_FIELD_NUMBER);
            case MAINTENANCE_DOWNGRADE ->
                new AuditedFields()
                        .number("action", DowngradeRequest.ACTION_FIELD_NUMBER)
                        .text("version", DowngradeRequest.VERSION_FIELD_NUMBER);
            case AUTHENTICATE, AUTH_USER_ADD, AUTH_USER_GET, AUTH_USER_DELETE, AUTH_USER_CHANGE_PASSWORD -> USER;
            case AUTH_USER_GRANT_ROLE ->
                new AuditedFields()
                        .text("name", AuthUserGrantRoleRequest.USER_FIELD_NUMBER)
                        .text("role", AuthUserGrantRoleRequest.ROLE_FIELD_NUMBER);
            case AUTH_USER_REVOKE_ROLE ->
                new AuditedFields()
                        .text("name", AuthUserRevokeRoleRequest.NAME_FIELD_NUMBER)
                        .text("role", AuthUserRevokeRoleRequest.ROLE_FIELD_NUMBER);
            case AUTH_ROLE_ADD -> new AuditedFields().text("role", AuthRoleAddRequest.NAME_FIELD_NUMBER);
            case AUTH_ROLE_GET, AUTH_ROLE_DELETE -> ROLE;
            case AUTH_ROLE_GRANT_PERMISSION ->
                new AuditedFields()
                        .text("role", AuthRoleGrantPermissionRequest.NAME_FIELD_NUMBER)
                        .inside(
                                AuthRoleGrantPermissionRequest.PERM_FIELD_NUMBER,
                                new AuditedFields()
                                        .range(Permission.KEY_FIELD_NUMBER, Permission.RANGE_END_FIELD_NUMBER));
            case AUTH_ROLE_REVOKE_PERMISSION ->
                new AuditedFields()
                        .text("role", AuthRoleRevokePermissionRequest.ROLE_FIELD_NUMBER)
                        .range(
                                AuthRoleRevokePermissionRequest.KEY_FIELD_NUMBER,
                                AuthRoleRevokePermissionRequest.RANGE_END_FIELD_NUMBER);
            case ELECTION_CAMPAIGN -> new AuditedFields().key(CampaignRequest.NAME_FIELD_NUMBER);
            case ELECTION_PROCLAIM -> new AuditedFields().inside(ProclaimRequest.LEADER_FIELD_NUMBER, LEADER_KEY);
            case ELECTION_RESIGN -> new AuditedFields().inside(ProclaimRequest.LEADER_FIELD_NUMBER, LEADER_KEY);
            case ELECTION_LEADER, ELECTION_OBSERVE -> ELECTION;
            case LOCK_LOCK -> new AuditedFields().key(LockRequest.NAME_FIELD_NUMBER);
            case LOCK_UNLOCK -> new AuditedFields().key(UnlockRequest.KEY_FIELD_NUMBER);
            case HEALTH_CHECK, HEALTH_WATCH ->
                new AuditedFields().text("service", HealthCheckRequest.SERVICE_FIELD_NUMBER);
            case QUOTAS_SET ->
                new AuditedFields()
                        .key(QuotaRule.PREFIX_FIELD_NUMBER)
                        .number("maxBytes", QuotaRule.MAX_BYTES_FIELD_NUMBER)
                        .number("maxKeys", QuotaRule.MAX_KEYS_FIELD_NUMBER)
                        .number("maxWritesPerSecond", QuotaRule.MAX_WRITES_PER_SECOND_FIELD_NUMBER);
            case QUOTAS_REMOVE -> new AuditedFields().key(QuotaRemoveRequest.PREFIX_FIELD_NUMBER);
            case QUOTAS_USAGE -> new AuditedFields().key(UsageRequest.PREFIX_FIELD_NUMBER);
            case QUOTAS_SET_LIMIT ->
                new AuditedFields()
                        .inside(
                                LimitSetRequest.RULE_FIELD_NUMBER,
                                new AuditedFields()
                                        .text("limitedUser", LimitRule.USER_FIELD_NUMBER)
                                        .text("limitedClient", LimitRule.CLIENT_FIELD_NUMBER)
                                        .number("maxReadsPerSecond", LimitRule.MAX_READS_PER_SECOND_FIELD_NUMBER)
                                        .number("maxWritesPerSecond", LimitRule.MAX_WRITES_PER_SECOND_FIELD_NUMBER)
                                        .number("maxWatches", LimitRule.MAX_WATCHES_FIELD_NUMBER)
                                        .number("maxLeases", LimitRule.MAX_LEASES_FIELD_NUMBER)
                                        .number("block", LimitRule.BLOCK_FIELD_NUMBER))
                        .number("durationMillis", LimitSetRequest.DURATION_MILLIS_FIELD_NUMBER);
            case QUOTAS_REMOVE_LIMIT ->
                new AuditedFields()
                        .text("limitedUser", LimitRemoveRequest.USER_FIELD_NUMBER)
                        .text("limitedClient", LimitRemoveRequest.CLIENT_FIELD_NUMBER);
            // A stream carries many watches, so each watch gets its own record.
            case WATCH,
                    LEASE_KEEP_ALIVE,
                    LEASE_LEASES,
                    MEMBER_LIST,
                    MAINTENANCE_STATUS,
                    MAINTENANCE_DEFRAGMENT,
                    MAINTENANCE_HASH,
                    MAINTENANCE_SNAPSHOT,
                    AUTH_ENABLE,
                    AUTH_DISABLE,
                    AUTH_STATUS,
                    AUTH_USER_LIST,
                    AUTH_ROLE_LIST,
                    COSTS_LIST,
                    CHECKS_LIST,
                    HEALTH_LIST,
                    REFLECTION,
                    REFLECTION_ALPHA,
                    QUOTAS_LIST,
                    RECORDER_RECORD,
                    WATCHERS_LIST -> AuditedFields.NOTHING;
        };
    }
}
