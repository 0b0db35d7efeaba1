package dev.quoin.tests.simulated.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.consensus.sharedlog.runtime.SharedLogEngineProvider;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.testkit.log.SimulatedLog;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a write whose append fails with an unknown outcome, and reaches the shared log much later. */
class SharedLogUnknownOutcomeTest {
    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writeSucceedsOnceAndTheLeaderStays(boolean onLeader) throws Exception {
        SimulatedLog log = SimulatedLog.apart(cluster.simulation, Duration.ZERO);
        cluster.engine = log.under(new SharedLogEngineProvider());
        cluster.start().run(Duration.ofSeconds(2));
        Machine leader = cluster.leader();
        Machine member = onLeader ? leader : cluster.followers().getFirst();
        log.hold(record -> new String(record, ISO_8859_1).contains("delayed"));

        assertThat(member.put("key", "delayed").isOk()).isTrue();
        log.release();
        cluster.run(Duration.ofSeconds(1));

        RangeRequest get =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
        RangeResponse found =
                RangeResponse.parseFrom(member.call(EtcdMethods.KV_RANGE, get).response());
        assertThat(found.getKvs(0).getVersion()).isEqualTo(1);
        assertThat(cluster.leader()).isSameAs(leader);
    }
}
