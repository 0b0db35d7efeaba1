package dev.quoin.protocol.method;

import static dev.quoin.protocol.method.MethodKind.BIDIRECTIONAL;
import static dev.quoin.protocol.method.MethodKind.SERVER_STREAM;
import static dev.quoin.protocol.method.MethodKind.UNARY;

import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import dev.quoin.protocol.check.CheckListRequest;
import dev.quoin.protocol.check.CheckListResponse;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.election.*;
import dev.quoin.protocol.health.*;
import dev.quoin.protocol.lock.*;
import dev.quoin.protocol.quota.*;
import dev.quoin.protocol.record.RecordRequest;
import dev.quoin.protocol.record.RecordResponse;
import dev.quoin.protocol.reflection.*;
import dev.quoin.protocol.rpc.*;
import dev.quoin.protocol.watchers.WatcherListRequest;
import dev.quoin.protocol.watchers.WatcherListResponse;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All methods of the etcd v3 API and of Quoin's extensions, named by service and method. The message classes are loaded
 * here but initialized lazily, because initializing all of them would add 50 ms to startup.
 */
public enum EtcdMethods {
    KV_RANGE("/etcdserverpb.KV/Range", UNARY, RangeRequest.class, RangeResponse.class),
    KV_RANGE_STREAM("/etcdserverpb.KV/RangeStream", SERVER_STREAM, RangeRequest.class, RangeStreamResponse.class),
    KV_PUT("/etcdserverpb.KV/Put", UNARY, PutRequest.class, PutResponse.class),
    KV_DELETE_RANGE("/etcdserverpb.KV/DeleteRange", UNARY, DeleteRangeRequest.class, DeleteRangeResponse.class),
    KV_TXN("/etcdserverpb.KV/Txn", UNARY, TxnRequest.class, TxnResponse.class),
    KV_COMPACT("/etcdserverpb.KV/Compact", UNARY, CompactionRequest.class, CompactionResponse.class),
    WATCH("/etcdserverpb.Watch/Watch", BIDIRECTIONAL, WatchRequest.class, WatchResponse.class),
    LEASE_GRANT("/etcdserverpb.Lease/LeaseGrant", UNARY, LeaseGrantRequest.class, LeaseGrantResponse.class),
    LEASE_REVOKE("/etcdserverpb.Lease/LeaseRevoke", UNARY, LeaseRevokeRequest.class, LeaseRevokeResponse.class),
    LEASE_KEEP_ALIVE(
            "/etcdserverpb.Lease/LeaseKeepAlive",
            BIDIRECTIONAL,
            LeaseKeepAliveRequest.class,
            LeaseKeepAliveResponse.class),
    LEASE_TIME_TO_LIVE(
            "/etcdserverpb.Lease/LeaseTimeToLive", UNARY, LeaseTimeToLiveRequest.class, LeaseTimeToLiveResponse.class),
    LEASE_LEASES("/etcdserverpb.Lease/LeaseLeases", UNARY, LeaseLeasesRequest.class, LeaseLeasesResponse.class),
    MEMBER_ADD("/etcdserverpb.Cluster/MemberAdd", UNARY, MemberAddRequest.class, MemberAddResponse.class),
    MEMBER_REMOVE("/etcdserverpb.Cluster/MemberRemove", UNARY, MemberRemoveRequest.class, MemberRemoveResponse.class),
    MEMBER_UPDATE("/etcdserverpb.Cluster/MemberUpdate", UNARY, MemberUpdateRequest.class, MemberUpdateResponse.class),
    MEMBER_LIST("/etcdserverpb.Cluster/MemberList", UNARY, MemberListRequest.class, MemberListResponse.class),
    MEMBER_PROMOTE(
            "/etcdserverpb.Cluster/MemberPromote", UNARY, MemberPromoteRequest.class, MemberPromoteResponse.class),
    MAINTENANCE_ALARM("/etcdserverpb.Maintenance/Alarm", UNARY, AlarmRequest.class, AlarmResponse.class),
    MAINTENANCE_STATUS("/etcdserverpb.Maintenance/Status", UNARY, StatusRequest.class, StatusResponse.class),
    MAINTENANCE_DEFRAGMENT(
            "/etcdserverpb.Maintenance/Defragment", UNARY, DefragmentRequest.class, DefragmentResponse.class),
    MAINTENANCE_HASH("/etcdserverpb.Maintenance/Hash", UNARY, HashRequest.class, HashResponse.class),
    MAINTENANCE_HASH_KV("/etcdserverpb.Maintenance/HashKV", UNARY, HashKVRequest.class, HashKVResponse.class),
    MAINTENANCE_SNAPSHOT(
            "/etcdserverpb.Maintenance/Snapshot", SERVER_STREAM, SnapshotRequest.class, SnapshotResponse.class),
    MAINTENANCE_MOVE_LEADER(
            "/etcdserverpb.Maintenance/MoveLeader", UNARY, MoveLeaderRequest.class, MoveLeaderResponse.class),
    MAINTENANCE_DOWNGRADE(
            "/etcdserverpb.Maintenance/Downgrade", UNARY, DowngradeRequest.class, DowngradeResponse.class),
    AUTH_ENABLE("/etcdserverpb.Auth/AuthEnable", UNARY, AuthEnableRequest.class, AuthEnableResponse.class),
    AUTH_DISABLE("/etcdserverpb.Auth/AuthDisable", UNARY, AuthDisableRequest.class, AuthDisableResponse.class),
    AUTH_STATUS("/etcdserverpb.Auth/AuthStatus", UNARY, AuthStatusRequest.class, AuthStatusResponse.class),
    AUTHENTICATE("/etcdserverpb.Auth/Authenticate", UNARY, AuthenticateRequest.class, AuthenticateResponse.class),
    AUTH_USER_ADD("/etcdserverpb.Auth/UserAdd", UNARY, AuthUserAddRequest.class, AuthUserAddResponse.class),
    AUTH_USER_GET("/etcdserverpb.Auth/UserGet", UNARY, AuthUserGetRequest.class, AuthUserGetResponse.class),
    AUTH_USER_LIST("/etcdserverpb.Auth/UserList", UNARY, AuthUserListRequest.class, AuthUserListResponse.class),
    AUTH_USER_DELETE("/etcdserverpb.Auth/UserDelete", UNARY, AuthUserDeleteRequest.class, AuthUserDeleteResponse.class),
    AUTH_USER_CHANGE_PASSWORD(
            "/etcdserverpb.Auth/UserChangePassword",
            UNARY,
            AuthUserChangePasswordRequest.class,
            AuthUserChangePasswordResponse.class),
    AUTH_USER_GRANT_ROLE(
            "/etcdserverpb.Auth/UserGrantRole", UNARY, AuthUserGrantRoleRequest.class, AuthUserGrantRoleResponse.class),
    AUTH_USER_REVOKE_ROLE(
            "/etcdserverpb.Auth/UserRevokeRole",
            UNARY,
            AuthUserRevokeRoleRequest.class,
            AuthUserRevokeRoleResponse.class),
    AUTH_ROLE_ADD("/etcdserverpb.Auth/RoleAdd", UNARY, AuthRoleAddRequest.class, AuthRoleAddResponse.class),
    AUTH_ROLE_GET("/etcdserverpb.Auth/RoleGet", UNARY, AuthRoleGetRequest.class, AuthRoleGetResponse.class),
    AUTH_ROLE_LIST("/etcdserverpb.Auth/RoleList", UNARY, AuthRoleListRequest.class, AuthRoleListResponse.class),
    AUTH_ROLE_DELETE("/etcdserverpb.Auth/RoleDelete", UNARY, AuthRoleDeleteRequest.class, AuthRoleDeleteResponse.class),
    AUTH_ROLE_GRANT_PERMISSION(
            "/etcdserverpb.Auth/RoleGrantPermission",
            UNARY,
            AuthRoleGrantPermissionRequest.class,
            AuthRoleGrantPermissionResponse.class),
    AUTH_ROLE_REVOKE_PERMISSION(
            "/etcdserverpb.Auth/RoleRevokePermission",
            UNARY,
            AuthRoleRevokePermissionRequest.class,
            AuthRoleRevokePermissionResponse.class),
    ELECTION_CAMPAIGN("/v3electionpb.Election/Campaign", UNARY, CampaignRequest.class, CampaignResponse.class),
    ELECTION_PROCLAIM("/v3electionpb.Election/Proclaim", UNARY, ProclaimRequest.class, ProclaimResponse.class),
    ELECTION_LEADER("/v3electionpb.Election/Leader", UNARY, LeaderRequest.class, LeaderResponse.class),
    ELECTION_OBSERVE("/v3electionpb.Election/Observe", SERVER_STREAM, LeaderRequest.class, LeaderResponse.class),
    ELECTION_RESIGN("/v3electionpb.Election/Resign", UNARY, ResignRequest.class, ResignResponse.class),
    LOCK_LOCK("/v3lockpb.Lock/Lock", UNARY, LockRequest.class, LockResponse.class),
    LOCK_UNLOCK("/v3lockpb.Lock/Unlock", UNARY, UnlockRequest.class, UnlockResponse.class),
    HEALTH_CHECK("/grpc.health.v1.Health/Check", UNARY, HealthCheckRequest.class, HealthCheckResponse.class),
    HEALTH_LIST("/grpc.health.v1.Health/List", UNARY, HealthListRequest.class, HealthListResponse.class),
    HEALTH_WATCH("/grpc.health.v1.Health/Watch", SERVER_STREAM, HealthCheckRequest.class, HealthCheckResponse.class),
    REFLECTION(
            "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
            BIDIRECTIONAL,
            ServerReflectionRequest.class,
            ServerReflectionResponse.class),
    REFLECTION_ALPHA(
            "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
            BIDIRECTIONAL,
            ServerReflectionRequest.class,
            ServerReflectionResponse.class),
    /** A Quoin extension. */
    COSTS_LIST("/quoinpb.Costs/List", UNARY, CostListRequest.class, CostListResponse.class),
    CHECKS_LIST("/quoinpb.Checks/List", UNARY, CheckListRequest.class, CheckListResponse.class),
    /** A Quoin extension. */
    RECORDER_RECORD("/quoinpb.Recorder/Record", SERVER_STREAM, RecordRequest.class, RecordResponse.class),
    /** A Quoin extension. */
    WATCHERS_LIST("/quoinpb.Watchers/List", UNARY, WatcherListRequest.class, WatcherListResponse.class),
    /** A Quoin extension. */
    QUOTAS_SET("/quoinpb.Quotas/Set", UNARY, QuotaRule.class, PutResponse.class),
    /** A Quoin extension. */
    QUOTAS_REMOVE("/quoinpb.Quotas/Remove", UNARY, QuotaRemoveRequest.class, DeleteRangeResponse.class),
    /** A Quoin extension. */
    QUOTAS_SET_LIMIT("/quoinpb.Quotas/SetLimit", UNARY, LimitSetRequest.class, LimitRule.class),
    /** A Quoin extension. */
    QUOTAS_REMOVE_LIMIT("/quoinpb.Quotas/RemoveLimit", UNARY, LimitRemoveRequest.class, DeleteRangeResponse.class),
    /** A Quoin extension. */
    QUOTAS_USAGE("/quoinpb.Quotas/Usage", UNARY, UsageRequest.class, UsageResponse.class),
    /** A Quoin extension. */
    QUOTAS_LIST("/quoinpb.Quotas/List", UNARY, QuotaListRequest.class, QuotaListResponse.class);

    private static final Map<String, EtcdMethods> BY_PATH =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(EtcdMethods::path, Function.identity()));

    private final String path;
    private final MethodKind kind;
    private final Class<? extends Message> request;
    private final Class<? extends Message> response;

    EtcdMethods(String path, MethodKind kind, Class<? extends Message> request, Class<? extends Message> response) {
        this.path = path;
        this.kind = kind;
        this.request = request;
        this.response = response;
    }

    /** Returns the method for a path such as {@code /etcdserverpb.KV/Range}, or null if there is none. */
    public static @Nullable EtcdMethods find(String path) {
        return BY_PATH.get(path);
    }

    /** Returns the value of the {@code :path} header for this method. */
    public String path() {
        return path;
    }

    /** Returns the streaming kind of this method. */
    public MethodKind kind() {
        return kind;
    }

    /**
     * Returns the default request instance, which provides the parser and descriptor. Uses reflection, so callers
     * should cache the result.
     */
    public Message request() {
        return Internal.getDefaultInstance(request);
    }

    /** Returns the default response instance. Uses reflection, so callers should cache the result. */
    public Message response() {
        return Internal.getDefaultInstance(response);
    }
}
