package dev.quoin.testkit.consensus;

import static dev.quoin.testkit.consensus.EngineCases.awaitOtherLeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.consensus.LogExtent;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that all members apply the same commands, and that acknowledged commands and reads are consistent. */
public interface ReplicationCases extends EngineCases {
    @Test
    default void oneLeadsAndAllApplyTheSame() {
        for (int seed = 0; seed < 10; seed++) {
            SimCluster cluster = started(seed, 3);
            cluster.proposeAndAwait(cluster.awaitLeader(), "a", "b", "c");
            cluster.awaitAgreement();
            for (SimMember member : cluster.members()) {
                assertThat(SimCluster.commandsOf(member)).containsExactly("a", "b", "c");
                assertThat(member.machine().membership().voters()).isEqualTo(Set.of(1L, 2L, 3L));
                assertThat(member.node().isReadSafeNow()).isFalse();
            }
        }
    }

    @Test
    default void logNeverEndsBeforeItsDurableIndexAfterPowerLoss() {
        SimCluster cluster = started(1, 3);
        SimMember slow = cluster.member(3);
        assumeTrue(slow.node().logExtent().isPresent(), "the engine does not report the extent of its log");
        long highest = 0;
        for (int round = 0; round < 10; round++) {
            cluster.awaitKnownLeader();
            cluster.proposeAndAwait(cluster.awaitLeader(), "synced " + round);
            // The other two members commit entries that this one has received, but not synced.
            slow.host().disk().stallSyncsUntil(cluster.simulation().now() + SimCluster.PATIENCE.toNanos());
            cluster.propose(cluster.awaitLeader(), "not synced " + round);
            cluster.simulation().runFor(Duration.ofSeconds(2));
            LogExtent before = slow.node().logExtent().orElseThrow();
            highest = Math.max(highest, before.durableIndex());

            slow.crash();
            slow.host().disk().stallSyncsUntil(0);
            ConsensusNode restarted = slow.open();

            LogExtent after = restarted.logExtent().orElseThrow();
            assertThat(after.lastIndex()).as("the last index").isGreaterThanOrEqualTo(highest);
            assertThat(after.lastTerm()).as("the last term").isGreaterThanOrEqualTo(before.durableTerm());
            restarted.start();
            cluster.awaitAgreement();
        }
        assertThat(highest).as("the highest durable index").isPositive();
    }

    @Test
    default void limitedMembersElectNoLeaderUntilTheLimitAllowsALog() {
        SimCluster cluster = started(1, 3);
        SimMember leader = cluster.awaitLeader();
        assumeTrue(leader.node().limitElections(ElectionLimit.NONE), "the engine does not limit elections");
        cluster.proposeAndAwait(leader, "a");
        cluster.awaitAgreement();
        LogExtent log = leader.node().logExtent().orElseThrow();
        List<SimMember> limited = cluster.members().subList(0, 2);

        limited.forEach(member -> member.node().limitElections(ElectionLimit.ABSTAIN));
        leader.crash();
        leader.open().limitElections(limited.contains(leader) ? ElectionLimit.ABSTAIN : ElectionLimit.NONE);
        leader.node().start();
        cluster.simulation().runFor(Duration.ofSeconds(20));
        assertThat(cluster.members()).noneMatch(member -> member.node().status().leader());

        long minTerm = log.lastTerm() + 5;
        limited.forEach(
                member -> member.node().limitElections(new ElectionLimit(log.lastIndex(), log.lastTerm(), minTerm)));
        assertThat(cluster.awaitLeader().node().status().term()).isGreaterThanOrEqualTo(minTerm);
    }

    @Test
    default void readmissionCommitsANewEntryAndForgetsTheMembersProgress() {
        SimCluster cluster = started(1, 3);
        SimMember leader = cluster.awaitLeader();
        assumeTrue(leader.node().limitElections(ElectionLimit.NONE), "the engine readmits no member");
        cluster.proposeAndAwait(leader, "a");
        cluster.awaitAgreement();
        SimMember absent = cluster.member(leader.id() % 3 + 1);
        absent.crash();
        long before = leader.node().status().lastIndex();

        ElectionLimit limit = awaitResult(cluster, done -> leader.node().readmit(absent.id(), done));
        cluster.proposeAndAwait(leader, "b");

        assertThat(limit.lastIndex())
                .isGreaterThan(before)
                .isLessThanOrEqualTo(leader.node().status().commitIndex());
        assertThat(limit.minTerm()).isEqualTo(leader.node().status().term());
        assertThat(leader.node().status().matchIndex().getOrDefault(absent.id(), 0L))
                .isZero();
    }

    @Test
    default void everyMemberTakesProposals() {
        SimCluster cluster = started(1, 3);
        for (SimMember member : cluster.members()) {
            cluster.proposeAndAwait(member, "from " + member.id());
        }
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(cluster.member(1))).containsExactlyInAnyOrder("from 1", "from 2", "from 3");
    }

    @Test
    default void aReadBarrierOnAnyMemberIsBehindWhatWasAcknowledgedOnAnother() {
        SimCluster cluster = started(2, 3);
        cluster.network().setDelay(Duration.ofMillis(1), Duration.ofMillis(20));
        for (int i = 0; i < 30; i++) {
            SimMember reader = cluster.member(1 + (i / 3) % 3);
            cluster.proposeAndAwait(cluster.member(1 + i % 3), "c" + i);
            awaitResult(cluster, reader.node()::readBarrier);
            assertThat(SimCluster.commandsOf(reader)).contains("c" + i);
        }
    }

    @Test
    default void aReadIndexOnAnyMemberCoversWhatWasAcknowledgedOnAnother() {
        SimCluster cluster = started(2, 3);
        cluster.network().setDelay(Duration.ofMillis(1), Duration.ofMillis(20));
        for (int i = 0; i < 30; i++) {
            SimMember reader = cluster.member(1 + (i / 3) % 3);
            cluster.proposeAndAwait(cluster.member(1 + i % 3), "c" + i);
            long index = awaitResult(cluster, reader.node()::readIndex);
            cluster.simulation()
                    .runUntil("applied", () -> reader.machine().appliedIndex() >= index, SimCluster.PATIENCE);
            assertThat(SimCluster.commandsOf(reader)).contains("c" + i);
        }
    }

    @Test
    default void leaderPreviewsEveryCommandBeforeItIsAppliedOrNone() {
        SimCluster cluster = started(2, 3);
        SimMember leader = cluster.awaitLeader();
        leader.host().disk().setMaxSyncNanos(50_000_000);
        Set<Boolean> previewed = new HashSet<>();

        for (int i = 0; i < 9; i++) {
            String command = "c" + i;
            cluster.proposeAndAwait(cluster.member(1 + i % 3), command);
            previewed.add(leader.machine().previews().values().stream()
                    .anyMatch(bytes -> command.equals(new String(bytes, StandardCharsets.UTF_8))));
        }

        assertThat(previewed).containsExactly(!leader.machine().previews().isEmpty());
    }

    private static <T> T awaitResult(SimCluster cluster, Consumer<Completion<T>> request) {
        Answer<T> answer = new Answer<>();
        request.accept(answer);
        cluster.simulation().runUntil("an answer", answer::isAnswered, SimCluster.PATIENCE);
        assertThat(answer.failure()).isNull();
        return Objects.requireNonNull(answer.result());
    }

    @Test
    default void aMinorityAcknowledgesNothing() {
        SimCluster cluster = started(3, 3);
        SimMember cutOff = cluster.awaitLeader();
        cluster.network().isolate(cutOff.id(), List.of(1L, 2L, 3L));
        cluster.propose(cutOff, "in vain");
        Answer<Long> barrier = new Answer<>();
        cutOff.node().readBarrier(barrier);
        Answer<Long> confirmation = new Answer<>();
        cutOff.node().readIndex(confirmation);
        SimMember second = awaitOtherLeader(cluster, cutOff);
        cluster.proposeAndAwait(second, "majority");
        assertThat(SimCluster.commandsOf(cutOff)).isEmpty();
        assertThat(barrier.result()).isNull();
        assertThat(confirmation.result()).isNull();
        cluster.network().heal();
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(cutOff)).containsExactly("majority");
        cluster.simulation().runUntil("an answer", barrier::isAnswered, SimCluster.PATIENCE);
    }

    @Test
    default void withoutALeaderProposalsAreDroppedForCertain() {
        SimCluster cluster = started(4, 3);
        SimMember alone = cluster.member(1);
        cluster.simulation().runUntil("a leader", () -> alone.node().status().leaderId() != 0, SimCluster.PATIENCE);
        cluster.member(2).crash();
        cluster.member(3).crash();
        cluster.simulation().runUntil("leaderless", () -> alone.node().status().leaderId() == 0, SimCluster.PATIENCE);
        SimCluster.Proposal proposal = cluster.propose(alone, "x");
        cluster.simulation().runFor(Duration.ofMillis(10));
        assertThat(proposal.dropped()).isEqualTo(Reason.NO_LEADER.name());
    }

    @Test
    @Tag("full")
    default void nothingPromisedIsBrokenWhateverFails() {
        int reads = 0;
        int acknowledged = 0;
        int first = Integer.getInteger("quoin.sim.first-seed", 0);
        int seeds = Integer.getInteger("quoin.sim.seeds", 40);
        for (int seed = first; seed < first + seeds; seed++) {
            SimCluster cluster = started(seed, seed % 3 == 0 ? 5 : 3);
            Chaos chaos = new Chaos(cluster);
            chaos.run(Duration.ofSeconds(20));
            reads += chaos.reads();
            acknowledged += chaos.acknowledged();
        }
        // The runs prove nothing unless clients made progress.
        assertThat(reads).isGreaterThan(25 * seeds);
        assertThat(acknowledged).isGreaterThan(25 * seeds);
    }

    @Test
    default void theSameSeedGivesTheSameRun() {
        long[] fingerprints = new long[2];
        for (int run = 0; run < 2; run++) {
            SimCluster cluster = started(77, 3);
            new Chaos(cluster).run(Duration.ofSeconds(5));
            fingerprints[run] = cluster.simulation().fingerprint();
        }
        assertThat(fingerprints[0]).isEqualTo(fingerprints[1]);
    }
}
