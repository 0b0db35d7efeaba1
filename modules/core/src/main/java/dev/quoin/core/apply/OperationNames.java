package dev.quoin.core.apply;

import dev.quoin.protocol.internal.InternalRaftRequest;

/** The names of log operations in etcd's metrics. */
final class OperationNames {
    private OperationNames() {}

    /** Returns the name for a field number of {@code InternalRaftRequest}. */
    static String of(int operation) {
        return switch (operation) {
            case InternalRaftRequest.PUT_FIELD_NUMBER -> "Put";
            case InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER -> "DeleteRange";
            case InternalRaftRequest.TXN_FIELD_NUMBER -> "Txn";
            case InternalRaftRequest.COMPACTION_FIELD_NUMBER -> "Compaction";
            case InternalRaftRequest.LEASE_GRANT_FIELD_NUMBER -> "LeaseGrant";
            case InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER -> "LeaseRevoke";
            case InternalRaftRequest.LEASE_CHECKPOINT_FIELD_NUMBER -> "LeaseCheckpoint";
            case InternalRaftRequest.ALARM_FIELD_NUMBER -> "Alarm";
            case InternalRaftRequest.CLUSTER_VERSION_SET_FIELD_NUMBER -> "ClusterVersionSet";
            case InternalRaftRequest.CLUSTER_MEMBER_ATTR_SET_FIELD_NUMBER -> "ClusterMemberAttrSet";
            case InternalRaftRequest.DOWNGRADE_INFO_SET_FIELD_NUMBER -> "DowngradeInfoSet";
            case InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER -> "Authenticate";
            case InternalRaftRequest.AUTH_ENABLE_FIELD_NUMBER -> "AuthEnable";
            case InternalRaftRequest.AUTH_DISABLE_FIELD_NUMBER -> "AuthDisable";
            case InternalRaftRequest.AUTH_USER_ADD_FIELD_NUMBER -> "AuthUserAdd";
            case InternalRaftRequest.AUTH_USER_DELETE_FIELD_NUMBER -> "AuthUserDelete";
            case InternalRaftRequest.AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER -> "AuthUserChangePassword";
            case InternalRaftRequest.AUTH_USER_GRANT_ROLE_FIELD_NUMBER -> "AuthUserGrantRole";
            case InternalRaftRequest.AUTH_USER_REVOKE_ROLE_FIELD_NUMBER -> "AuthUserRevokeRole";
            case InternalRaftRequest.AUTH_ROLE_ADD_FIELD_NUMBER -> "AuthRoleAdd";
            case InternalRaftRequest.AUTH_ROLE_DELETE_FIELD_NUMBER -> "AuthRoleDelete";
            case InternalRaftRequest.AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER -> "AuthRoleGrantPermission";
            case InternalRaftRequest.AUTH_ROLE_REVOKE_PERMISSION_FIELD_NUMBER -> "AuthRoleRevokePermission";
            // Read operations, which etcd never writes to the log.
            default -> "unknown";
        };
    }
}
