package dev.quoin.core.auth.rules;

import dev.quoin.protocol.method.EtcdMethods;

/**
 * The authorization rules of the API methods. A method's rule applies to every call, regardless of the request's
 * content. The method's handler checks any permissions that depend on the request.
 */
public enum MethodRules {
    /** No requirement: the method is public, or its handler checks the request. */
    NOTHING,
    /** Any authenticated user. */
    USER,
    /** A user with the root role. */
    ADMIN;

    /**
     * Returns the rule for an API method. The switch has no default case, so after an API method is added, this class
     * does not compile until the method has a rule.
     */
    public static MethodRules of(EtcdMethods method) {
        return switch (method) {
            case KV_COMPACT,
                    MEMBER_ADD,
                    MEMBER_REMOVE,
                    MEMBER_UPDATE,
                    MEMBER_PROMOTE,
                    MAINTENANCE_DEFRAGMENT,
                    MAINTENANCE_HASH,
                    MAINTENANCE_HASH_KV,
                    MAINTENANCE_SNAPSHOT,
                    MAINTENANCE_MOVE_LEADER,
                    MAINTENANCE_DOWNGRADE,
                    AUTH_ENABLE,
                    AUTH_DISABLE,
                    AUTH_USER_ADD,
                    AUTH_USER_LIST,
                    AUTH_USER_DELETE,
                    AUTH_USER_CHANGE_PASSWORD,
                    AUTH_USER_GRANT_ROLE,
                    AUTH_USER_REVOKE_ROLE,
                    AUTH_ROLE_ADD,
                    AUTH_ROLE_LIST,
                    AUTH_ROLE_DELETE,
                    AUTH_ROLE_GRANT_PERMISSION,
                    AUTH_ROLE_REVOKE_PERMISSION,
                    QUOTAS_SET,
                    QUOTAS_REMOVE,
                    QUOTAS_LIST,
                    RECORDER_RECORD,
                    WATCHERS_LIST -> ADMIN;
            case LEASE_GRANT,
                    LEASE_REVOKE,
                    LEASE_TIME_TO_LIVE,
                    LEASE_LEASES,
                    MEMBER_LIST,
                    MAINTENANCE_STATUS,
                    MAINTENANCE_ALARM -> USER;
            case KV_RANGE, KV_RANGE_STREAM, KV_PUT, KV_DELETE_RANGE, KV_TXN, WATCH, LEASE_KEEP_ALIVE -> NOTHING;
            case AUTH_STATUS, AUTHENTICATE, AUTH_USER_GET, AUTH_ROLE_GET -> NOTHING;
            case ELECTION_CAMPAIGN,
                    ELECTION_PROCLAIM,
                    ELECTION_LEADER,
                    ELECTION_OBSERVE,
                    ELECTION_RESIGN,
                    LOCK_LOCK,
                    LOCK_UNLOCK -> NOTHING;
            case HEALTH_CHECK, HEALTH_LIST, HEALTH_WATCH, REFLECTION, REFLECTION_ALPHA -> NOTHING;
        };
    }
}
