package dev.quoin.tests.fuzz;

import static dev.quoin.protocol.method.EtcdMethods.AUTHENTICATE;
import static dev.quoin.protocol.method.EtcdMethods.AUTH_ENABLE;
import static dev.quoin.protocol.method.EtcdMethods.AUTH_ROLE_ADD;
import static dev.quoin.protocol.method.EtcdMethods.AUTH_ROLE_GRANT_PERMISSION;
import static dev.quoin.protocol.method.EtcdMethods.AUTH_USER_ADD;
import static dev.quoin.protocol.method.EtcdMethods.AUTH_USER_GRANT_ROLE;
import static dev.quoin.protocol.method.EtcdMethods.KV_DELETE_RANGE;
import static dev.quoin.protocol.method.EtcdMethods.KV_PUT;
import static dev.quoin.protocol.method.EtcdMethods.KV_TXN;
import static dev.quoin.protocol.method.EtcdMethods.LEASE_GRANT;
import static dev.quoin.protocol.method.EtcdMethods.MAINTENANCE_DOWNGRADE;
import static dev.quoin.protocol.method.EtcdMethods.MEMBER_ADD;
import static dev.quoin.protocol.method.EtcdMethods.WATCH;

import com.google.protobuf.CodedInputStream;
import dev.quoin.protocol.method.EtcdMethods;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Sends a sequence of requests to a new member. Each part of the input is a method and its request. The member must not
 * exit, because an entry that cannot be applied stops every member, and protobuf-java must parse every response.
 */
final class RequestsTarget implements Target {
    private static final int MAX_REQUESTS = 24;

    /** Requests that create keys, history, a lease, a user and a role. */
    static List<byte[]> population() {
        return List.of(
                part(LEASE_GRANT, "ID: 2 TTL: 2"),
                part(KV_PUT, "key: 'a' value: 'b' lease: 2"),
                part(KV_TXN, """
                        compare { key: 'a' target: VERSION version: 1 }
                        success { request_put { key: 'c' value: 'd' prev_kv: true } }
                        success { request_txn { success { request_range { key: 'a' range_end: 'z' } } } }
                        success { request_delete_range { key: 'e' range_end: 'f' } }
                        """),
                part(AUTH_USER_ADD, "name: 'a' options { no_password: true }"),
                part(AUTH_ROLE_ADD, "name: 'a'"));
    }

    @Override
    public List<byte[]> seeds() {
        List<byte[]> filled = Arrays.stream(EtcdMethods.values())
                .map(method -> Inputs.prefixed(
                        method.ordinal(), Samples.filled(method.request()).toByteArray()))
                .toList();
        List<List<byte[]>> sessions =
                new ArrayList<>(filled.stream().gather(Gatherers.windowFixed(4)).toList());
        sessions.add(List.of(
                part(AUTH_USER_ADD, "name: 'root' password: 'p'"),
                part(AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'"),
                part(AUTH_ENABLE, ""),
                part(AUTHENTICATE, "name: 'root' password: 'p'"),
                part(AUTH_ROLE_GRANT_PERMISSION, "name: 'a' perm { permType: READWRITE key: 'a' range_end: 'c' }"),
                part(KV_DELETE_RANGE, "key: 'a' prev_kv: true")));
        sessions.add(List.of(
                part(MEMBER_ADD, "peerURLs: 'http://127.0.0.1:2381' isLearner: true"),
                part(MAINTENANCE_DOWNGRADE, "action: ENABLE version: '3.6'"),
                part(WATCH, "create_request { key: 'a' start_revision: 1 }")));
        return sessions.stream()
                .map(session -> Inputs.join(
                        Stream.concat(population().stream(), session.stream()).toList()))
                .toList();
    }

    private static byte[] part(EtcdMethods method, String request) {
        return Inputs.prefixed(
                method.ordinal(), Samples.request(method, request).toByteArray());
    }

    @Override
    public void run(byte[] input) throws IOException {
        List<Map.Entry<EtcdMethods, List<byte[]>>> calls = new ArrayList<>();
        // After a finding, the member is left to the garbage collector: closing it could hide the cause.
        SimulatedMember member = new SimulatedMember();
        for (byte[] part : Inputs.split(input, MAX_REQUESTS)) {
            EtcdMethods method = Samples.method(Inputs.first(part));
            calls.add(Map.entry(method, member.call(method, Inputs.rest(part))));
        }
        // Short leases expire.
        member.pass(Duration.ofSeconds(3));
        member.close();
        for (Map.Entry<EtcdMethods, List<byte[]>> call : calls) {
            for (byte[] response : call.getValue()) {
                CodedInputStream in = CodedInputStream.newInstance(response);
                in.setRecursionLimit(1000);
                call.getKey().response().getParserForType().parseFrom(in);
            }
        }
    }

    @Override
    public long fixedAllocation() {
        return 64 << 20;
    }
}
