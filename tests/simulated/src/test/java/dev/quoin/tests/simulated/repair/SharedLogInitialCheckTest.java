package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.consensus.sharedlog.runtime.SharedLogEngineProvider;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.testkit.log.MemoryLog;
import dev.quoin.testkit.log.SimulatedLog;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the initial check of large stores on a new shared log, which has no leader until a snapshot has been sent. */
class SharedLogInitialCheckTest {
    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);
    private final SimulatedLog log = SimulatedLog.apart(cluster.simulation, Duration.ZERO);

    @Test
    void moveCompletesIfMemberNeedsSnapshot() {
        Machine behind = startAndLeaveOneBehind();
        moveToCopy();
        cluster.awaitVoters(3);
        assertThat(behind.data.snapshots).isPositive();
    }

    @Test
    void moveSpreadsNoDisputedState() {
        Machine behind = startAndLeaveOneBehind();
        cluster.leader().alter("key", "value", 'V');
        moveToCopy();
        cluster.run(Duration.ofMinutes(1));
        assertThat(behind.data.snapshots).isZero();
    }

    @Test
    void migrationCompletesIfMajorityNeedsSnapshots() {
        cluster.start();
        Machine ahead = cluster.leader();
        List<Machine> behind = cluster.followers();
        behind.forEach(Machine::syncStore);
        assertThat(ahead.put("key", "value").isOk()).isTrue();
        behind.forEach(Machine::kill);
        ahead.stop();

        cluster.engine = log.under(new SharedLogEngineProvider());
        cluster.machines.forEach(Machine::seedLog);
        enableInitialCheck();
        ahead.restart();
        cluster.run(Duration.ofSeconds(5));
        behind.forEach(Machine::restart);
        cluster.awaitVoters(3);
        assertThat(behind).allMatch(machine -> machine.data.snapshots > 0);
    }

    private Machine startAndLeaveOneBehind() {
        cluster.engine = log.under(new SharedLogEngineProvider());
        cluster.raftFlags = Map.of("snapshot-catchup-entries", "1");
        cluster.start();
        Machine behind = cluster.followers().getFirst();
        behind.stop();
        MemoryLog content = log.content();
        assertThat(cluster.leader().put("key", "value").isOk()).isTrue();
        long missed = content.end();
        cluster.simulation.runUntil(
                "the log is trimmed", () -> content.end() - content.size() > missed, Duration.ofMinutes(20));
        return behind;
    }

    private void moveToCopy() {
        cluster.machines.stream().filter(machine -> machine.ready).forEach(Machine::syncStore);
        cluster.close();
        MemoryLog copy = log.content().copy();
        cluster.machines.forEach(machine -> log.configure(machine.id(), "copy", copy));
        enableInitialCheck();
        cluster.machines.forEach(Machine::restart);
    }

    private void enableInitialCheck() {
        cluster.knobs = "core.scan-above-bytes=1,core.check-after-start-bytes=1";
        cluster.checks = new CorruptionOptions(Duration.ZERO, Duration.ZERO, true);
    }
}
