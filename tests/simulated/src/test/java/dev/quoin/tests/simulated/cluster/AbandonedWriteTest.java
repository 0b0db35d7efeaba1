package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
