package dev.quoin.core.auth.rules;

import dev.quoin.protocol.method.EtcdMethods;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one API method. {@link #of} is the table of all methods. Its switch has no default case, so a new method
 * does not compile until it has a row.
 *
 * @param kind the kind of the method's most demanding request
 */
public record MethodRules(Guard guard, CallKind kind, StreamKind stream, Set<Trait> traits) {
    private static final Map<String, MethodRules> BY_PATH =
            Arrays.stream(EtcdMethods.values()).collect(Collectors.toMap(EtcdMethods::path, MethodRules::of));

    /** The permission check that precedes the handler. */
    public enum Guard {
        /** The token is ignored, so that a client whose token has expired can log in again. */
        PUBLIC,
        /** The handler checks the permissions, which depend on the request. */
        HANDLER,
        /** Any authenticated user, including a certificate without an account, as monitoring tools have. */
        USER,
        /** An authenticated user who has an account. */
        ACCOUNT,
        /** The root role by this member's rules, which may be stale. The method must work without a quorum. */
        LOCAL_ADMIN,
        /** The root role, after a read barrier. */
        ADMIN,
        /** Like {@link #ADMIN}, even if auth seems disabled, because this member may lag and no later step checks. */
        STRICT_ADMIN
    }

    /** Classifies a stream by what it needs from the cluster. */
    public enum StreamKind {
        /** Needs no new entries. Also the value for unary methods. */
        PLAIN,
        /** Needs the current state, but no more entries once it has begun. */
        READ,
        /** Like {@link #READ}, but an old state is better than none if no leader is within reach. */
        BACKUP,
        /** Needs every new entry. */
        EVENTS,
        /** Like {@link #EVENTS}, and clients reopen it by themselves. */
        WATCH,
        /** Needs the leader. */
        RENEWALS
    }

    /** An exception from the usual handling. A method is safe without any of them. */
    public enum Trait {
        /** The handler has its own decoder, and must not pay for a second pass. */
        OWN_DECODER,
        /** A learner serves the requests that do not need the cluster. */
        ON_LEARNER,
        /**
         * An open call continues after an external user's token has expired. It receives no later data, and could not
         * be resumed: a download would start over, and a waiter would lose its place.
         */
        OUTLIVES_TOKEN
    }

    /** Returns the rules for a gRPC path, or null if it is unknown. */
    public static @Nullable MethodRules find(String path) {
        return BY_PATH.get(path);
    }

    /** Returns true if the method with this gRPC path has the trait {@link Trait#OUTLIVES_TOKEN}. */
    public static boolean outlivesToken(String path) {
        MethodRules known = find(path);
        return known != null && known.has(Trait.OUTLIVES_TOKEN);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Creates the rules of a method. Callers on a hot path keep the result. */
    public static MethodRules of(EtcdMethods method) {
        return switch (method) {
            case KV_RANGE -> unary(Guard.HANDLER, CallKind.READ, Trait.OWN_DECODER, Trait.ON_LEARNER);
            case KV_PUT, KV_TXN -> unary(Guard.HANDLER, CallKind.WRITE, Trait.OWN_DECODER);
            case KV_DELETE_RANGE -> unary(Guard.HANDLER, CallKind.WRITE);
            case KV_COMPACT, MEMBER_PROMOTE, MAINTENANCE_DOWNGRADE -> unary(Guard.STRICT_ADMIN, CallKind.WRITE);
            case KV_RANGE_STREAM -> streaming(Guard.HANDLER, StreamKind.READ, Trait.OUTLIVES_TOKEN);
            case WATCH -> streaming(Guard.HANDLER, StreamKind.WATCH);
            case LEASE_GRANT, LEASE_REVOKE -> unary(Guard.ACCOUNT, CallKind.WRITE);
            case LEASE_TIME_TO_LIVE, LEASE_LEASES -> unary(Guard.ACCOUNT, CallKind.READ);
            case MEMBER_LIST -> unary(Guard.USER, CallKind.READ);
            case LEASE_KEEP_ALIVE -> streaming(Guard.HANDLER, StreamKind.RENEWALS);
            case MEMBER_ADD, MEMBER_REMOVE, MEMBER_UPDATE -> unary(Guard.ADMIN, CallKind.WRITE);
            case MAINTENANCE_ALARM -> unary(Guard.USER, CallKind.WRITE);
            case MAINTENANCE_STATUS -> unary(Guard.USER, CallKind.LOCAL, Trait.ON_LEARNER);
            case MAINTENANCE_DEFRAGMENT, MAINTENANCE_HASH, MAINTENANCE_HASH_KV, QUOTAS_LIST, WATCHERS_LIST ->
                unary(Guard.LOCAL_ADMIN, CallKind.LOCAL);
            case COSTS_LIST, CHECKS_LIST -> unary(Guard.LOCAL_ADMIN, CallKind.LOCAL, Trait.ON_LEARNER);
            case QUOTAS_USAGE -> unary(Guard.LOCAL_ADMIN, CallKind.LOCAL);
            case MAINTENANCE_MOVE_LEADER -> unary(Guard.LOCAL_ADMIN, CallKind.UNRELAYED);
            case MAINTENANCE_SNAPSHOT ->
                streaming(Guard.LOCAL_ADMIN, StreamKind.BACKUP, Trait.ON_LEARNER, Trait.OUTLIVES_TOKEN);
            case AUTHENTICATE -> unary(Guard.PUBLIC, CallKind.SECRET);
            case AUTH_STATUS, AUTH_USER_GET, AUTH_ROLE_GET -> unary(Guard.HANDLER, CallKind.READ);
            case AUTH_USER_LIST, AUTH_ROLE_LIST -> unary(Guard.ADMIN, CallKind.READ);
            case AUTH_USER_ADD, AUTH_USER_CHANGE_PASSWORD -> unary(Guard.ADMIN, CallKind.SECRET);
            case AUTH_ENABLE, AUTH_DISABLE, AUTH_ROLE_ADD, AUTH_ROLE_DELETE -> unary(Guard.ADMIN, CallKind.WRITE);
            case AUTH_USER_DELETE, AUTH_USER_GRANT_ROLE, AUTH_USER_REVOKE_ROLE -> unary(Guard.ADMIN, CallKind.WRITE);
            case AUTH_ROLE_GRANT_PERMISSION, AUTH_ROLE_REVOKE_PERMISSION -> unary(Guard.ADMIN, CallKind.WRITE);
            case ELECTION_CAMPAIGN, LOCK_LOCK -> unary(Guard.HANDLER, CallKind.UNRELAYED, Trait.OUTLIVES_TOKEN);
            case ELECTION_PROCLAIM, ELECTION_RESIGN, LOCK_UNLOCK -> unary(Guard.HANDLER, CallKind.WRITE);
            case ELECTION_LEADER -> unary(Guard.HANDLER, CallKind.READ);
            case ELECTION_OBSERVE -> streaming(Guard.HANDLER, StreamKind.EVENTS);
            case HEALTH_CHECK -> unary(Guard.PUBLIC, CallKind.LOCAL);
            case HEALTH_LIST -> unary(Guard.PUBLIC, CallKind.LOCAL);
            case HEALTH_WATCH, REFLECTION, REFLECTION_ALPHA -> streaming(Guard.PUBLIC, StreamKind.PLAIN);
            case QUOTAS_SET, QUOTAS_REMOVE, QUOTAS_SET_LIMIT, QUOTAS_REMOVE_LIMIT -> unary(Guard.ADMIN, CallKind.WRITE);
            case RECORDER_RECORD -> streaming(Guard.LOCAL_ADMIN, StreamKind.PLAIN);
        };
    }

    private static MethodRules unary(Guard guard, CallKind kind, Trait... traits) {
        return new MethodRules(guard, kind, StreamKind.PLAIN, Set.of(traits));
    }

    private static MethodRules streaming(Guard guard, StreamKind stream, Trait... traits) {
        if (guard != Guard.PUBLIC && guard != Guard.HANDLER && guard != Guard.LOCAL_ADMIN) {
            throw new IllegalArgumentException("streams do not support the guard " + guard);
        }
        return new MethodRules(guard, CallKind.UNRELAYED, stream, Set.of(traits));
    }
}
