package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AuthRoleGetRequest;
import dev.quoin.protocol.rpc.AuthStatusRequest;
import dev.quoin.protocol.rpc.AuthUserGetRequest;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends valid but unusually encoded requests to both members of a mixed cluster, and compares the members after each.
 *
 * <p>{@code -Dquoin.encodings.requests} sets the number of requests for each etcd version, and
 * {@code -Dquoin.encodings.seed} repeats a run.
 */
class UnusualEncodingsIT {
    private static final int REQUESTS = Integer.getInteger("quoin.encodings.requests", 1000);
    private static final long SEED = Seeds.of("quoin.encodings.seed");
    private static final int REQUESTS_PER_HASH = 500;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    @TempDir
    Path directory;

    static Stream<Peer> peers() {
        return Stream.concat(Peer.find().stream(), Peer.findNewest().stream()).distinct();
    }

    @Test
    void emptyRangeEndDeletesOneKey() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        inCluster(Peer.require(), (members, clients) -> {
            clients.quoin.put("a", "1");
            clients.quoin.put("b", "2");
            clients.quoin
                    .api()
                    .callEncoded(EtcdMethods.KV_DELETE_RANGE, HexFormat.of().parseHex("0a01611200"));
            assertThat(keys(clients.etcd.api()).getKvsList()).hasSize(1);
        });
    }

    @Test
    void refusesAlarmThatWouldEndEtcd35() {
        assumeTrue(Peer.find().filter(peer -> peer.version().equals("3.5")).isPresent(), "no etcd 3.5");
        inCluster(Peer.require(), (members, clients) -> {
            AlarmRequest unknown = AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                    .setAlarmValue(9)
                    .build();
            assertThatThrownBy(() -> clients.quoin.api().call(EtcdMethods.MAINTENANCE_ALARM, unknown, Message.class))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: unknown alarm type 9");
        });
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("peers")
    void membersAgreeAfterEachRequest(Peer peer) {
        System.out.println("etcd " + peer.version() + ", -Dquoin.encodings.seed=" + SEED);
        Random random = new Random(SEED);
        LoggedRequests requests = new LoggedRequests(random);
        UnusualEncoder encoder = new UnusualEncoder(random);
        inCluster(peer, (members, clients) -> {
            int succeeded = 0;
            for (int i = 1; i <= REQUESTS; i++) {
                LoggedRequests.Request request = requests.next();
                byte[] bytes = encoder.encode(request.message());
                boolean toQuoin = random.nextInt(3) > 0;
                String what = "seed %d, request %d: %s %s through %s"
                        .formatted(
                                SEED, i, request.method(), HexFormat.of().formatHex(bytes), toQuoin ? "Quoin" : "etcd");
                succeeded += send(toQuoin ? clients.quoin : clients.etcd, request.method(), bytes, what) ? 1 : 0;
                assertThat(state(clients.quoin.api(), request.method()))
                        .as(what)
                        .isEqualTo(state(clients.etcd.api(), request.method()));
                if (i % REQUESTS_PER_HASH == 0 || i == REQUESTS) {
                    long revision = clients.quoin.put("a", "");
                    members.requireEqualHashes(revision);
                    CompactionRequest compaction = CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(true)
                            .build();
                    send(clients.quoin, EtcdMethods.KV_COMPACT, encoder.encode(compaction), what);
                }
            }
            System.out.println(succeeded + " of " + REQUESTS + " requests succeeded");
            assertThat(succeeded).isGreaterThan(REQUESTS / 2);
        });
    }

    private record Clients(MemberClient quoin, MemberClient etcd) {}

    private void inCluster(Peer peer, BiConsumer<Members, Clients> test) {
        try (Members members = Members.initialMembers(directory, List.of(ServerProgram.underTest(), peer.server()))
                        .each(spec -> spec.flag("--unsafe-no-fsync", "true").flag("--election-timeout", "5000"))
                        .start();
                MemberClient quoin = members.get(0).client();
                MemberClient etcd = members.get(1).client()) {
            try {
                test.accept(members, new Clients(quoin, etcd));
            } finally {
                members.all()
                        .forEach(member -> assertThat(member.node().isAlive())
                                .as(() -> member + " runs:\n" + member.node().logTail())
                                .isTrue());
            }
        }
    }

    /** Returns false if the member refuses the request. */
    private static boolean send(MemberClient client, EtcdMethods method, byte[] request, String what) {
        try {
            client.api().callEncoded(method, request);
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode())
                    .as(what)
                    .isNotIn(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
            return false;
        }
    }

    /** Reads the state that a method can change, without the member's identity. */
    private static List<Object> state(ApiClient client, EtcdMethods changedBy) {
        RangeResponse keys = keys(client);
        List<Object> state = new ArrayList<>(List.of(keys.getHeader().getRevision(), keys.getKvsList()));
        if (changedBy.name().startsWith("AUTH")) {
            state.add(read(client, EtcdMethods.AUTH_STATUS, AuthStatusRequest.newBuilder()));
            state.add(read(
                    client,
                    EtcdMethods.AUTH_USER_GET,
                    AuthUserGetRequest.newBuilder().setName(LoggedRequests.USER)));
            state.add(read(
                    client,
                    EtcdMethods.AUTH_ROLE_GET,
                    AuthRoleGetRequest.newBuilder().setRole(LoggedRequests.ROLE)));
        }
        return state;
    }

    private static RangeResponse keys(ApiClient client) {
        RangeRequest all =
                RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();
        return client.call(EtcdMethods.KV_RANGE, all, RangeResponse.class);
    }

    /** Returns the lines of the response in sorted order, because etcd's order of equal permissions is unspecified. */
    private static Object read(ApiClient client, EtcdMethods method, Message.Builder request) {
        try {
            Message response = client.call(method, request.build(), Message.class);
            return response.toBuilder()
                    .clearField(response.getDescriptorForType().findFieldByName("header"))
                    .toString()
                    .lines()
                    .sorted()
                    .toList();
        } catch (StatusRuntimeException e) {
            return e.getMessage();
        }
    }
}
