package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.consensus.sharedlog.runtime.SharedLogEngineProvider;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.testkit.log.SimulatedLog;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that on a shared log, a write whose client has given up does not overwrite that client's next write. */
class SharedLogAbandonedWriteTest {
    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);

    /** The member that the test isolates cannot reach the log either. */
    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void dropsOnlyTheAbandonedWrite(boolean onLeader, boolean wasRefused) throws Exception {
        cluster.engine = SimulatedLog.besideMembers(cluster.simulation).under(new SharedLogEngineProvider());
        cluster.start().run(Duration.ofSeconds(2));
        List<Machine> members = List.of(
                cluster.leader(),
                cluster.followers().getFirst(),
                cluster.followers().getLast());
        Machine isolated = members.get(onLeader ? 0 : 1);
        Machine other = members.getLast();
        cluster.network.isolate(
                isolated.id(),
                members.stream()
                        .filter(each -> each != isolated)
                        .map(Machine::id)
                        .toList());
        RecordedCall awaited = begin(isolated, "other", "kept");
        cluster.run(Duration.ofMillis(200));
        RecordedCall abandoned = begin(isolated, "key", "first");
        // After a refusal, the member pauses its appends, so the write waits in the queue at first.
        cluster.run(Duration.ofMillis(wasRefused ? 400 : 1));

        abandoned.cancel();
        assertThat(other.put("key", "second").isOk()).isTrue();
        cluster.network.mend();
        cluster.run(Duration.ofSeconds(3));

        assertThat(awaited.isOk()).isTrue();
        assertThat(get(other, "key").getKvs(0).getValue().toStringUtf8()).isEqualTo("second");
        assertThat(get(other, "other").getKvs(0).getVersion()).isEqualTo(1);
    }

    private static RecordedCall begin(Machine member, String key, String value) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return member.begin(EtcdMethods.KV_PUT, put, Map.of());
    }

    private static RangeResponse get(Machine member, String key) throws Exception {
        RangeRequest get =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return RangeResponse.parseFrom(member.call(EtcdMethods.KV_RANGE, get).response());
    }
}
