package dev.quoin.testkit.consensus;

import static dev.quoin.testkit.consensus.EngineCases.other;
import static dev.quoin.testkit.consensus.EngineCases.writeAndCompact;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.MemberChange.Kind;
import dev.quoin.api.consensus.Membership;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests a cluster in which the engine treats some members as etcd members. Those members must follow, lead and catch up
 * like any other. If an engine supports etcd's peer protocol, its conformance class should also implement this
 * interface.
 */
public interface EtcdLanguageCases extends EngineCases {
    @Test
    default void nothingPromisedIsBrokenWhoeverIsTakenForAnEtcd() {
        int acknowledged = 0;
        for (int seed = 0; seed < 20; seed++) {
            SimCluster cluster = started(seed, 3);
            cluster.network().speakAsEtcd(1 + seed % 3, true);
            Chaos chaos = new Chaos(cluster);
            chaos.run(Duration.ofSeconds(10));
            acknowledged += chaos.acknowledged();
        }
        assertThat(acknowledged).isGreaterThan(200);
    }

    @Test
    default void linksChangeTheirLanguageWhileClientsWrite() {
        SimCluster cluster = started(1, 3);
        for (int i = 0; i < 60; i++) {
            long member = 1L + i % 3;
            cluster.network().speakAsEtcd(member, i % 2 == 0);
            cluster.proposeAndAwait(cluster.member(member), "c" + i);
        }
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(cluster.member(1))).hasSize(60).doesNotHaveDuplicates();
    }

    @Test
    default void anEtcdGetsTheSnapshotInItsOwnForm() {
        SimCluster cluster = started(5, 3);
        SimMember leader = cluster.awaitLeader();
        SimMember late = other(cluster, leader);
        late.crash();
        writeAndCompact(cluster, leader, 300);
        cluster.network().speakAsEtcd(late.id(), true);
        late.start();
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(late)).hasSize(315);
        assertThat(late.machine().hasStateForEtcd()).isTrue();
    }

    @Test
    default void anEtcdGetsAChangeOfMembersAsItReadsIt() {
        onlyWith(ConsensusCapability.MEMBER_CHANGES);
        SimCluster cluster = started(6, 3);
        SimMember leader = cluster.awaitLeader();
        SimMember etcd = other(cluster, leader);
        cluster.network().speakAsEtcd(etcd.id(), true);
        Answer<Membership> answer = new Answer<>();
        leader.node().change(new MemberChange(Kind.ADD_LEARNER, 9, "nine".getBytes(StandardCharsets.UTF_8)), answer);
        cluster.simulation().runUntil("change", answer::isAnswered, SimCluster.PATIENCE);
        assertThat(answer.failure()).isNull();
        cluster.awaitAgreement();
        assertThat(context(leader)).isEqualTo("nine");
        assertThat(context(etcd)).isEqualTo(RecordingMachine.FOR_ETCD + "nine");
    }

    @Test
    default void anEtcdGetsACommandAsItReadsIt() {
        SimCluster cluster = started(7, 3);
        SimMember leader = cluster.awaitLeader();
        SimMember etcd = other(cluster, leader);
        cluster.network().speakAsEtcd(etcd.id(), true);
        cluster.proposeAndAwait(leader, RecordingMachine.FORMER + "one");
        cluster.simulation()
                .runUntil(
                        "the command in another form",
                        () -> SimCluster.commandsOf(etcd).contains(RecordingMachine.FOR_ETCD + etcd.id() + " one"),
                        SimCluster.PATIENCE);
        assertThat(SimCluster.commandsOf(leader)).contains(RecordingMachine.FORMER + "one");
    }

    private static String context(SimMember member) {
        return new String(member.machine().changes().getLast().context(), StandardCharsets.UTF_8);
    }
}
