package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.backend.mapdb.MapdbBackendProvider;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a member that loses its leader. Calls that require a leader must fail, while other calls are still served from
 * local state.
 */
class RequireLeaderTest {
    private static final String NO_LEADER = "etcdserver: no leader";
    private static final RangeRequest RANGE = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setSerializable(true)
            .build();
    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")))
            .build();

    @TempDir
    private Path folder;

    @Test
    void callsThatRequireLeaderFailWithoutOne() {
        try (SimulatedCluster cluster = SimulatedCluster.startOn(new MapdbBackendProvider(), folder)) {
            Machine member = cluster.machines.get(0);
            RecordedCall bound = member.streamRequiringLeader(EtcdMethods.WATCH, WATCH);
            RecordedCall unbound = member.begin(EtcdMethods.WATCH, WATCH, Map.of());
            cluster.run(Duration.ofSeconds(1));
            assertThat(bound.messages()).hasSize(1);
            assertThat(member.call(EtcdMethods.KV_RANGE, RANGE, Map.of("hasleader", "true"))
                            .isOk())
                    .isTrue();

            cluster.network.isolate(
                    member.id(), cluster.machines.stream().map(Machine::id).toList());
            // An isolated leader notices its isolation after one election timeout. An isolated follower can take up to
            // two election timeouts.
            cluster.run(Duration.ofMillis(2200));
            RecordedCall refused = member.call(EtcdMethods.KV_RANGE, RANGE, Map.of("hasleader", "true"));
            assertThat(refused.text()).isEqualTo(NO_LEADER);
            assertThat(member.call(EtcdMethods.KV_RANGE, RANGE).isOk()).isTrue();
            RecordedCall late = member.streamRequiringLeader(EtcdMethods.WATCH, WATCH);
            cluster.run(Duration.ofMillis(1));
            assertThat(late.text()).isEqualTo(NO_LEADER);
            assertThat(bound.isEnded()).isFalse();
            assertThat(unbound.isEnded()).isFalse();

            cluster.run(Duration.ofSeconds(4));
            assertThat(bound.text()).isEqualTo(NO_LEADER);
            assertThat(unbound.text())
                    .as("an error after which clients resume")
                    .isEqualTo("etcdserver: request timed out");
        }
    }
}
