package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.election.LeaderKey;
import dev.quoin.protocol.election.ProclaimRequest;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a write whose client has given up does not overwrite that client's next write. */
class AbandonedWriteTest {
    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT).start();
    private final Machine leader = cluster.leader();
    private final Machine follower = cluster.followers().getFirst();

    AbandonedWriteTest() {
        cluster.network.orderByDeparture();
        cluster.run(Duration.ofSeconds(2));
    }

    @Test
    void repeatsOnlyTheLostWritesThatClientsStillAwait() throws Exception {
        cluster.network.setLoss(1);
        RecordedCall abandoned = begin("key", "first");
        RecordedCall awaited = begin("other", "kept");
        cluster.run(Duration.ofMillis(50));
        cluster.network.setLoss(0);

        overwriteWhileLinkIsDown(abandoned, awaited, 200);
    }

    @Test
    void dropsAbandonedWriteThatWaitsForTheLink() throws Exception {
        cluster.network.isolate(follower.id(), List.of(leader.id()));
        RecordedCall awaited = begin("other", "kept");

        overwriteWhileLinkIsDown(begin("key", "first"), awaited, 200);
    }

    @Test
    void dropsAbandonedWriteThatWaitsForALeader() throws Exception {
        cluster.network.isolate(follower.id(), List.of(leader.id()));
        RecordedCall awaited = begin("other", "kept");

        overwriteWhileLinkIsDown(begin("key", "first"), awaited, 2500);
    }

    @ParameterizedTest
    @MethodSource("otherWrites")
    void dropsEveryKindOfAbandonedWrite(EtcdMethods method, Message request) {
        leader.put("key", "").response();
        cluster.run(Duration.ofSeconds(1));
        long index = leader.status().lastIndex();
        cluster.network.isolate(follower.id(), List.of(leader.id()));
        RecordedCall abandoned = follower.begin(method, request, Map.of());
        cluster.run(Duration.ofMillis(200));

        abandoned.cancel();
        cluster.network.mend();
        cluster.run(Duration.ofSeconds(2));

        assertThat(leader.status().lastIndex()).isEqualTo(index);
    }

    static List<Arguments> otherWrites() {
        ByteString key = ByteString.copyFromUtf8("key");
        return List.of(
                Arguments.of(
                        EtcdMethods.KV_DELETE_RANGE,
                        DeleteRangeRequest.newBuilder().setKey(key).build()),
                Arguments.of(
                        EtcdMethods.LOCK_LOCK,
                        LockRequest.newBuilder().setName(key).setLease(1).build()),
                Arguments.of(
                        EtcdMethods.LOCK_UNLOCK,
                        UnlockRequest.newBuilder().setKey(key).build()),
                Arguments.of(
                        EtcdMethods.ELECTION_PROCLAIM,
                        ProclaimRequest.newBuilder()
                                .setLeader(LeaderKey.newBuilder().setKey(key).setRev(2))
                                .build()),
                Arguments.of(
                        EtcdMethods.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setTTL(60).build()),
                Arguments.of(
                        EtcdMethods.LEASE_REVOKE,
                        LeaseRevokeRequest.newBuilder().setID(1).build()),
                Arguments.of(
                        EtcdMethods.AUTH_ROLE_ADD,
                        AuthRoleAddRequest.newBuilder().setName("role").build()),
                Arguments.of(
                        EtcdMethods.AUTH_USER_DELETE,
                        AuthUserDeleteRequest.newBuilder().setName("user").build()));
    }

    private void overwriteWhileLinkIsDown(RecordedCall abandoned, RecordedCall awaited, int millis) throws Exception {
        cluster.network.isolate(follower.id(), List.of(leader.id()));
        cluster.run(Duration.ofMillis(millis));
        abandoned.cancel();
        assertThat(leader.put("key", "second").isOk()).isTrue();
        cluster.network.mend();
        cluster.run(Duration.ofSeconds(2));

        assertThat(awaited.isOk()).isTrue();
        assertThat(get("key").getKvs(0).getValue().toStringUtf8()).isEqualTo("second");
        assertThat(get("other").getKvs(0).getVersion()).isEqualTo(1);
    }

    private RecordedCall begin(String key, String value) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return follower.begin(EtcdMethods.KV_PUT, put, Map.of());
    }

    private RangeResponse get(String key) throws Exception {
        RangeRequest get =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return RangeResponse.parseFrom(leader.call(EtcdMethods.KV_RANGE, get).response());
    }
}
