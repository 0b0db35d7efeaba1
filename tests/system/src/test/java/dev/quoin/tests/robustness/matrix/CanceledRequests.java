package dev.quoin.tests.robustness.matrix;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of {@link CancellationIT}, in protobuf's text format. A new method does not compile without one. */
final class CanceledRequests {
    static final List<String> V2 = List.of(
            "GET /v2/keys/d?recursive=true&sorted=true",
            "GET /v2/keys/d/0?quorum=true",
            "GET /v2/keys/d?wait=true&recursive=true",
            "GET /v2/keys/none?wait=true&waitIndex=2",
            "GET /v2/keys/d?wait=true&recursive=true&stream=true&waitIndex=2",
            "PUT /v2/keys/e/k?value=v",
            "POST /v2/keys/e?value=v",
            "DELETE /v2/keys/e?recursive=true",
            "GET /v2/members");

    private static final String ALL = "key: 'k' range_end: 'l' ";
    /** Long enough to be charged to an account. */
    private static final String LONG = "n".repeat(2000);

    static final String ELECTION = "name: '" + LONG + "' ";

    private static final List<String> RANGES = List.of(
            "key: '" + LONG + "'",
            ALL,
            ALL + "sort_order: DESCEND",
            ALL + "sort_order: DESCEND sort_target: MOD",
            ALL + "sort_target: VALUE limit: 300",
            ALL + "keys_only: true min_mod_revision: 3 serializable: true",
            ALL + "count_only: true revision: 5");

    private CanceledRequests() {}

    /** Returns the requests for a method. Lease 1 has the keys and leads the election, and lease 2 waits for it. */
    static List<String> of(EtcdMethods method, String peerUrl) {
        return switch (method) {
            case KV_RANGE, KV_RANGE_STREAM -> RANGES;
            case KV_TXN ->
                Stream.concat(
                                RANGES.stream().map(range -> "success { request_range {" + range + "} }"),
                                Stream.of(
                                        "success { request_put { key: 'p' } } success { request_range {" + ALL + "} }"))
                        .toList();
            case KV_PUT -> List.of("key: 'p'", "key: 'p' prev_kv: true value: '" + LONG.repeat(100) + "'");
            case KV_DELETE_RANGE -> List.of("key: 'p' range_end: 'q' prev_kv: true");
            case KV_COMPACT -> List.of("revision: 1 physical: true");
            case WATCH ->
                Stream.of(
                                "key: '" + LONG + "' progress_notify: true",
                                ALL + "start_revision: 2",
                                ALL + "start_revision: 2 fragment: true prev_kv: true")
                        .map(watch -> "create_request {" + watch + "}")
                        .toList();
            case LEASE_GRANT -> List.of("ID: 3 TTL: 1000000");
            case LEASE_REVOKE -> List.of("ID: 3");
            case LEASE_KEEP_ALIVE -> List.of("ID: 1");
            case LEASE_TIME_TO_LIVE -> List.of("ID: 1", "ID: 1 keys: true");
            // The membership changes are refused, so that the member keeps its quorum.
            case MEMBER_ADD -> List.of("isLearner: true peerURLs: '" + peerUrl + "'");
            case MEMBER_UPDATE -> List.of("ID: 1 peerURLs: '" + peerUrl + "'");
            case MEMBER_REMOVE, MEMBER_PROMOTE -> List.of("ID: 1");
            case MEMBER_LIST -> List.of("linearizable: true");
            case MAINTENANCE_MOVE_LEADER -> List.of("targetID: 1");
            case MAINTENANCE_DOWNGRADE -> List.of("action: VALIDATE version: '3.6'");
            case AUTHENTICATE -> List.of("name: 'root' password: 'pw'", "name: '" + LONG + "'");
            case AUTH_USER_ADD, AUTH_USER_CHANGE_PASSWORD -> List.of("name: 'u' password: 'pw'");
            case AUTH_USER_GET, AUTH_USER_DELETE -> List.of("name: 'u'");
            case AUTH_USER_GRANT_ROLE -> List.of("user: 'u' role: 'r'");
            case AUTH_USER_REVOKE_ROLE -> List.of("name: 'u' role: 'r'");
            case AUTH_ROLE_ADD -> List.of("name: 'r'");
            case AUTH_ROLE_GET, AUTH_ROLE_DELETE -> List.of("role: 'r'");
            case AUTH_ROLE_GRANT_PERMISSION -> List.of("name: 'r' perm { key: 'k' }");
            case AUTH_ROLE_REVOKE_PERMISSION -> List.of("role: 'r' key: 'k'");
            case ELECTION_CAMPAIGN, LOCK_LOCK -> List.of(ELECTION + "lease: 1", ELECTION + "lease: 2");
            case ELECTION_LEADER, ELECTION_OBSERVE -> List.of(ELECTION, "name: 'vacant'");
            case ELECTION_PROCLAIM, ELECTION_RESIGN -> List.of("leader { name: 'e' key: 'e/2' rev: 1 lease: 2 }");
            case LOCK_UNLOCK -> List.of("key: 'e/2'");
            case REFLECTION, REFLECTION_ALPHA -> List.of("list_services: '*'");
            case QUOTAS_SET -> List.of("prefix: 'k' max_keys: 1000000");
            case QUOTAS_USAGE -> List.of("limit: 20");
            case QUOTAS_SET_LIMIT -> List.of("rule { client: '192.0.2.1' max_watches: 1 }");
            case QUOTAS_REMOVE_LIMIT -> List.of("client: '192.0.2.1'");
            case QUOTAS_REMOVE -> List.of("prefix: 'k'");
            case LEASE_LEASES,
                    MAINTENANCE_ALARM,
                    MAINTENANCE_STATUS,
                    MAINTENANCE_DEFRAGMENT,
                    MAINTENANCE_HASH,
                    MAINTENANCE_HASH_KV,
                    MAINTENANCE_SNAPSHOT,
                    AUTH_ENABLE,
                    AUTH_DISABLE,
                    AUTH_STATUS,
                    AUTH_USER_LIST,
                    AUTH_ROLE_LIST,
                    HEALTH_CHECK,
                    HEALTH_LIST,
                    HEALTH_WATCH,
                    RECORDER_RECORD,
                    COSTS_LIST,
                    CHECKS_LIST,
                    WATCHERS_LIST,
                    QUOTAS_LIST -> List.of("");
        };
    }

    static Message parse(EtcdMethods method, String text) {
        try {
            return TextFormat.parse(text, method.request().getClass());
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException("invalid request for " + method, e);
        }
    }

    /** Returns the gateway's path below {@code /v3/}, or null if the gateway does not serve the method. */
    static @Nullable String jsonPath(EtcdMethods method) {
        String name = method.name().toLowerCase(Locale.ROOT).replace('_', '/');
        return switch (method) {
            case KV_RANGE_STREAM -> null;
            case KV_COMPACT -> "kv/compaction";
            case KV_DELETE_RANGE -> "kv/deleterange";
            case LEASE_KEEP_ALIVE -> "lease/keepalive";
            case LEASE_TIME_TO_LIVE -> "lease/timetolive";
            case MEMBER_ADD, MEMBER_REMOVE, MEMBER_UPDATE, MEMBER_LIST, MEMBER_PROMOTE -> "cluster/" + name;
            case MAINTENANCE_HASH_KV -> "maintenance/hashkv";
            case MAINTENANCE_MOVE_LEADER -> "maintenance/transfer-leadership";
            case AUTHENTICATE -> "auth/authenticate";
            case AUTH_USER_CHANGE_PASSWORD -> "auth/user/changepw";
            case AUTH_USER_GRANT_ROLE, AUTH_USER_REVOKE_ROLE, AUTH_ROLE_GRANT_PERMISSION, AUTH_ROLE_REVOKE_PERMISSION ->
                name.substring(0, name.lastIndexOf('/'));
            default -> method.path().matches("/(grpc|quoinpb)\\..*") ? null : name;
        };
    }
}
