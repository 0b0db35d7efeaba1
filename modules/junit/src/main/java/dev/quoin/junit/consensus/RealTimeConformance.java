package dev.quoin.junit.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.testkit.node.NodeLauncher;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * The conformance kit for consensus engines that own their threads, clock or files. It runs whole members in this JVM,
 * on loopback and in temporary directories. Every test also checks that members apply the same commands, once and in
 * order, and that no term has two leaders. {@code docs/spi/consensus.md} lists the rules that it cannot check.
 */
public abstract class RealTimeConformance {
    private static final int RANDOM_FAULTS = 6;
    private static final Duration STALLED_LEADER_TIMEOUT = Duration.ofSeconds(10);

    /** Constructor for subclasses. */
    protected RealTimeConformance() {}

    /** Returns the provider of the engine under test. It opens several members at once. */
    protected abstract ConsensusProvider provider();

    /** Returns the engine's configuration. After a compaction, the log must retain at most about 300 entries. */
    protected abstract Map<String, String> config();

    /** Returns further flags for all members. Called once per cluster, so that each can get an empty external log. */
    protected List<String> newClusterFlags() {
        return List.of();
    }

    /** Returns false if the engine has its own connections, which the kit cannot cut. It then omits partitions. */
    protected boolean usesPeerTransport() {
        return !offers(ConsensusCapability.LOG_ELSEWHERE);
    }

    @Test
    @Rule("A read covers every write that any member has acknowledged (rules 9 and 10).")
    public void laggingMemberServesNoStaleRead() {
        run(3, cluster -> {
            for (QuoinServer reader : cluster.founders().members()) {
                boolean leads = reader == cluster.founders().leader();
                cluster.inject(Fault.STALL_STATE_MACHINE, reader);
                writeBeside(cluster, reader, leads);
                CompletableFuture<Boolean> reads = cluster.read(reader);
                // These round trips give a wrong read the time to complete.
                writeBeside(cluster, reader, leads);
                writeBeside(cluster, reader, leads);
                cluster.inject(Fault.RESUME_STATE_MACHINE, reader);
                cluster.outcome(reads);
            }
            cluster.assertNothingLost();
        });
    }

    @Test
    @Rule("A partitioned member completes no read and acknowledges no write (rules 6, 9 and 10).")
    public void partitionedLeaderServesNothing() {
        assumeTrue(usesPeerTransport(), "the kit cannot cut the engine's own connections");
        run(3, cluster -> {
            QuoinServer leader = cluster.founders().leader();
            cluster.write(leader);
            cluster.inject(Fault.PARTITION, leader);
            assertThat(cluster.engine(leader).node().isReadSafeNow())
                    .as("isReadSafeNow allowed a read without a quorum")
                    .isFalse();
            CompletableFuture<Boolean> early = cluster.read(leader);
            assertThat(cluster.tryWrite(leader))
                    .as("a write without a quorum succeeded")
                    .isFalse();
            assertThat(cluster.outcome(early))
                    .as("a read without a quorum succeeded")
                    .isFalse();
            cluster.write(cluster.founders().leaderBeside(leader));
            CompletableFuture<Boolean> late = cluster.read(leader);
            cluster.inject(Fault.RECONNECT, leader);
            cluster.outcome(late);
            cluster.assertNothingLost();
        });
    }

    @Test
    @Rule("Acknowledged writes survive the loss of the leader, and a restart of all members (rules 4, 5 and 15).")
    public void writesSurviveFailoverAndRestart() {
        run(3, cluster -> {
            cluster.founders().members().forEach(cluster::write);
            QuoinServer leader = cluster.inject(Fault.KILL, cluster.founders().leader());
            cluster.founders().leaderBeside(leader);
            cluster.others(leader).forEach(cluster::write);
            cluster.founders().members().forEach(member -> cluster.inject(Fault.KILL, member));
            cluster.startAll();
            cluster.assertNothingLost();
        });
    }

    @Test
    @Rule("A closed engine fails its calls, and releases its log for the next start (rules 5 and 13).")
    public void singleMemberStopsAndRestarts() {
        run(1, cluster -> {
            QuoinServer member = cluster.founders().leader();
            cluster.write(member);
            cluster.inject(Fault.STOP, member);
            assertThat(cluster.outcome(cluster.read(member)))
                    .as("a read after close succeeded")
                    .isFalse();
            cluster.write(cluster.inject(Fault.START, member));
            cluster.assertNothingLost();
        });
    }

    @Test
    @Rule("A member that needs discarded entries receives a snapshot, and can restart from it (rule 11).")
    public void memberCatchesUpFromSnapshot() {
        run(3, cluster -> {
            QuoinServer leader = cluster.founders().leader();
            QuoinServer late = cluster.others(leader).getFirst();
            cluster.inject(Fault.KILL, late);
            cluster.write(leader);
            long missed = cluster.engine(leader).node().status().lastIndex();
            cluster.await(
                    "a compaction of the log, which config() must keep short",
                    () -> cluster.tryWrite(leader)
                            && cluster.others(late).stream()
                                    .allMatch(member -> cluster.engine(member)
                                                    .node()
                                                    .status()
                                                    .firstIndex()
                                            > missed));
            cluster.assertNothingLost(cluster.inject(Fault.START, late));
            assertThat(cluster.engine(late).installedSnapshot())
                    .as("a snapshot was installed")
                    .isTrue();
            cluster.inject(Fault.KILL, late);
            cluster.write(cluster.inject(Fault.START, late));
            cluster.assertNothingLost();
        });
    }

    @Test
    @Rule("A member can be added before it starts, and the status shows each change (rule 17).")
    public void clusterGrowsAndShrinks() throws IOException {
        assumeTrue(offers(ConsensusCapability.MEMBER_CHANGES), "the engine declines MEMBER_CHANGES");
        run(1, cluster -> {
            QuoinServer first = cluster.founders().leader();
            ConsensusNode node = cluster.engine(first).node();
            cluster.write(first);
            try (QuoinServer second = cluster.join()) {
                assertThat(node.status().membership().learners()).hasSize(1);
                cluster.call(() -> first, "cluster/member/promote", memberRequest("ID", second));
                assertThat(node.status().membership().voters()).hasSize(2);
                cluster.write(second);
                cluster.assertNothingLost(second);
                cluster.call(() -> first, "cluster/member/remove", memberRequest("ID", second));
            }
            cluster.write(first);
            assertThat(node.status().membership().voters()).hasSize(1);
            cluster.assertNothingLost();
        });
    }

    @Test
    @Rule("A transfer makes the chosen voter the leader (rule 18).")
    public void leadershipMovesOnRequest() {
        assumeTrue(offers(ConsensusCapability.LEADER_TRANSFER), "the engine declines LEADER_TRANSFER");
        run(3, cluster -> {
            QuoinServer next = cluster.others(cluster.founders().leader()).getFirst();
            cluster.write(next);
            cluster.call(
                    cluster.founders()::leader, "maintenance/transfer-leadership", memberRequest("targetID", next));
            cluster.await("the new leader", () -> next.state().leads());
            cluster.write(next);
            cluster.assertNothingLost();
        });
    }

    /** The system property {@code quoin.sim.first-seed} selects the faults. Their timing differs between runs. */
    @Test
    @Rule("Concurrent clients see no lost write and no stale read while members fail (rules 4, 5 and 9).")
    public void guaranteesHoldUnderRandomFaults() {
        SplittableRandom random = new SplittableRandom(Integer.getInteger("quoin.sim.first-seed", 0));
        run(3, cluster -> {
            try (Load _ = new Load(cluster)) {
                for (int i = 0; i < RANDOM_FAULTS; i++) {
                    QuoinServer leader = cluster.founders().leader();
                    QuoinServer victim =
                            i % 2 == 0 ? leader : cluster.others(leader).get(random.nextInt(2));
                    switch (random.nextInt(usesPeerTransport() ? 3 : 2)) {
                        case 0 -> cluster.inject(Fault.KILL, victim);
                        case 1 -> cluster.inject(Fault.STOP, victim);
                        default -> cluster.inject(Fault.PARTITION, victim);
                    }
                    cluster.write(cluster.founders().leaderBeside(victim));
                    cluster.inject(Fault.RECONNECT, victim);
                    cluster.write(cluster.inject(Fault.START, victim));
                }
            }
            cluster.assertNothingLost();
        });
    }

    /** Writes through another member. A stalled leader may stop all writes, and is resumed if it does. */
    private static void writeBeside(EngineCluster cluster, QuoinServer stalled, boolean leads) {
        QuoinServer writer = cluster.others(stalled).getFirst();
        if (leads) {
            if (cluster.tryWrite(writer, STALLED_LEADER_TIMEOUT)) {
                return;
            }
            cluster.inject(Fault.RESUME_STATE_MACHINE, stalled);
        }
        cluster.write(writer);
    }

    private interface Scenario<E extends Exception> {
        void run(EngineCluster cluster) throws E;
    }

    /** Runs a scenario on a new cluster. A failure is described before the cluster closes, while its threads exist. */
    private <E extends Exception> void run(int size, Scenario<E> scenario) throws E {
        FailureReport report = new FailureReport();
        try (EngineCluster cluster = start(size, report)) {
            try {
                scenario.run(cluster);
            } catch (Throwable failure) {
                report.attachTo(failure, cluster.founders().states());
                throw failure;
            }
        } catch (Throwable failure) {
            report.attachTo(failure, List.of());
            throw failure;
        }
    }

    private EngineCluster start(int size, FailureReport report) {
        ConsensusProvider provider = provider();
        List<String> flags = new ArrayList<>(NodeLauncher.flags(provider, config()));
        flags.addAll(newClusterFlags());
        return new EngineCluster(provider, flags, size, report);
    }

    private boolean offers(ConsensusCapability capability) {
        return provider().capabilities().contains(capability);
    }

    private static String memberRequest(String field, QuoinServer member) {
        return "{\"%s\":\"%s\"}"
                .formatted(field, Long.toUnsignedString(member.state().memberId()));
    }
}
