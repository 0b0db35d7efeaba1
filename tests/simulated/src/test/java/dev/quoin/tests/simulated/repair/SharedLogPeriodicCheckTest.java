package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.consensus.sharedlog.runtime.SharedLogEngineProvider;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.testkit.log.MemoryLog;
import dev.quoin.testkit.log.SimulatedLog;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that members on a shared log compare their stores with the default options, and without a compaction. */
class SharedLogPeriodicCheckTest {
    private static final Duration CHECKED = Duration.ofMinutes(6);
    private static final String LAST_SUCCESS = "quoin_corruption_check_last_success_timestamp_seconds";

    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);
    private final SimulatedLog log = SimulatedLog.apart(cluster.simulation, Duration.ZERO);

    @BeforeEach
    void start() {
        cluster.engine = log.under(new SharedLogEngineProvider());
        cluster.checks = CorruptionOptions.DEFAULT;
        cluster.start();
        assertThat(cluster.leader().put("key", "value").isOk()).isTrue();
        cluster.run(Duration.ofSeconds(10));
    }

    @Test
    void comparesEqualMembers() throws Exception {
        Machine leader = cluster.leader();
        cluster.run(CHECKED);
        assertThat(leader.metric(LAST_SUCCESS)).isPositive();
        assertThat(alarmedMembers()).isEmpty();
    }

    @Test
    void blamesDivergedMemberOnlyWhenItFollowsTheLog() throws Exception {
        Machine diverged = cluster.followers().getFirst();
        diverged.alter("key", "value", 'V');
        diverged.syncStore();
        log.configure(diverged.id(), "empty", new MemoryLog());
        diverged.restart();
        cluster.run(CHECKED);
        assertThat(alarmedMembers()).isEmpty();
        assertThat(diverged.divergence).isNull();

        log.configure(diverged.id(), "", log.content());
        diverged.restart();
        cluster.run(CHECKED);
        assertThat(diverged.divergence).contains("has diverged");
    }

    @Test
    void memberOnSecondPrimaryRaisesNoAlarm() throws Exception {
        Machine split = cluster.followers().getFirst();
        cluster.close();
        log.route(split.id(), log.content().copy());
        split.restart();
        assertThat(cluster.leader().put("key", "minority").isOk()).isTrue();
        split.stop();
        cluster.machines.stream().filter(machine -> machine != split).forEach(Machine::restart);
        assertThat(cluster.leader().put("key", "majority").isOk()).isTrue();
        split.restart();
        cluster.run(CHECKED);
        assertThat(alarmedMembers()).isEmpty();
        assertThat(split.divergence).isNull();
    }

    private List<Long> alarmedMembers() throws InvalidProtocolBufferException {
        RecordedCall call = cluster.leader().call(EtcdMethods.MAINTENANCE_ALARM, AlarmRequest.getDefaultInstance());
        return AlarmResponse.parseFrom(call.messages().getFirst()).getAlarmsList().stream()
                .map(AlarmMember::getMemberID)
                .toList();
    }
}
