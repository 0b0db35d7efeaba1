package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimSealing;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A leader expires leases based on the records it reads, so a member that cannot read must not lead. */
class UnreadableLogTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private final SimCluster cluster =
            new SimCluster(simulation, log.under(new SharedLogEngineProvider()), Map.of(), 3);

    private static void giveKey(SimMember member, boolean on, String key) {
        member.host().disk().setSealing(new SimSealing(new SplittableRandom(member.id()), on, key));
    }

    @Test
    void replacesLeaderThatCannotReadLog() {
        cluster.members().forEach(member -> giveKey(member, false, "key " + member.id()));
        cluster.startAll();
        cluster.awaitKnownLeader();
        SimMember leader = cluster.awaitLeader();
        SimMember encrypting = cluster.member(leader.id() % 3 + 1);
        encrypting.stop();
        giveKey(encrypting, true, "key " + encrypting.id());
        encrypting.start();
        simulation.runUntil(
                "the leader has read the key of the log",
                () -> leader.node().trouble().contains("under the key"),
                SimCluster.PATIENCE);
        simulation.runUntil(
                "another member takes over",
                () -> encrypting.node().status().leaderId() == encrypting.id(),
                SimCluster.PATIENCE);
        simulation.runUntil(
                "the old leader reports no leader", () -> leader.node().status().leaderId() == 0, SimCluster.PATIENCE);
    }
}
