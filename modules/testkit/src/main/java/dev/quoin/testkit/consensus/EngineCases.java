package dev.quoin.testkit.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.MemberChange.Kind;
import dev.quoin.api.consensus.Membership;

/** Helper methods shared by all groups of consensus engine tests. */
public interface EngineCases {
    /** Returns the engine under test. */
    EngineUnderTest engine();

    /**
     * Skips the test if the engine lacks the capability. {@link RefusalCases} checks that such an engine rejects the
     * operation.
     */
    default void onlyWith(ConsensusCapability capability) {
        assumeTrue(engine().offers(capability), () -> "the engine declines " + capability);
    }

    /** Returns a cluster of one member, which is not started. */
    default SimCluster single(long seed) {
        return engine().cluster(seed, 1);
    }

    /** Returns a cluster that has a leader. */
    default SimCluster started(long seed, int size) {
        SimCluster cluster = engine().cluster(seed, size);
        cluster.startAll();
        cluster.awaitKnownLeader();
        return cluster;
    }

    /** Starts the only member and waits until it is the leader. */
    static SimMember startedAlone(SimCluster cluster) {
        cluster.startAll();
        return cluster.awaitLeader();
    }

    /** Requests a membership change and waits for the outcome. */
    static Answer<Membership> change(SimCluster cluster, SimMember member, Kind kind, long id) {
        Answer<Membership> answer = new Answer<>();
        member.node().change(SimCluster.change(kind, id), answer);
        cluster.simulation().runUntil("change", answer::isAnswered, SimCluster.PATIENCE);
        return answer;
    }

    /** Returns any other member. */
    static SimMember other(SimCluster cluster, SimMember than) {
        return cluster.members().stream()
                .filter(member -> member != than)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until another member is the leader. */
    static SimMember awaitOtherLeader(SimCluster cluster, SimMember than) {
        cluster.simulation()
                .runUntil(
                        "another leader",
                        () -> cluster.leaders().stream().anyMatch(member -> member != than),
                        SimCluster.PATIENCE);
        return cluster.leaders().stream()
                .filter(member -> member != than)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Proposes commands and compacts the log, so that stopped members need a snapshot afterwards. Proposes
     * {@code count} commands, plus an extra one after every 20.
     */
    static void writeAndCompact(SimCluster cluster, SimMember leader, int count) {
        for (int i = 0; i < count; i++) {
            cluster.propose(leader, "c" + i);
            if (i % 20 == 19) {
                cluster.proposeAndAwait(leader, "d" + i);
                cluster.members().stream()
                        .filter(SimMember::isRunning)
                        .forEach(
                                member -> member.node().compact(member.machine().persist()));
            }
        }
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(leader)).hasSize(count + count / 20);
    }
}
