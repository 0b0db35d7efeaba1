package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimSealing;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests that members with encryption enabled hide their commands from the log service. */
class EncryptionTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private final SimCluster cluster = new SimCluster(
            simulation, log.under(new SharedLogEngineProvider()), Map.of("snapshot-catchup-entries", "10"), 3);

    private static void giveKeys(SimMember member, boolean on, String... keys) {
        member.host().disk().setSealing(new SimSealing(new SplittableRandom(member.id()), on, keys));
    }

    private SimMember startedWith(String key) {
        cluster.members().forEach(member -> giveKeys(member, true, key));
        cluster.startAll();
        return cluster.awaitLeader();
    }

    private void restart(SimMember member, boolean on, String... keys) {
        if (member.isRunning()) {
            member.stop();
        }
        giveKeys(member, on, keys);
        member.start();
    }

    private void write(SimMember member, String command) {
        simulation.runUntil("it writes", () -> member.node().status().leaderId() != 0, SimCluster.PATIENCE);
        cluster.proposeAndAwait(member, command);
        cluster.awaitAgreement();
    }

    /** Returns the log's content as text. */
    private String content() {
        List<String> texts = new ArrayList<>();
        log.content().client().read(0, Integer.MAX_VALUE, new Completion<>() {
            @Override
            public void done(LogBatch batch) {
                batch.records().forEach(record -> texts.add(new String(record, StandardCharsets.ISO_8859_1)));
            }

            @Override
            public void failed(ClusterException cause) {
                throw cause;
            }
        });
        assertThat(texts).isNotEmpty();
        return String.join("\n", texts);
    }

    @Test
    void logContainsNoPlaintextCommands() {
        SimMember leader = startedWith("a");
        cluster.proposeAndAwait(leader, "secret 1", "secret 2");
        cluster.proposeAndAwait(cluster.member(2), "secret 3");
        cluster.awaitAgreement();
        assertThat(content()).as("commands, and what members say of each other").doesNotContain("secret", "member");
        cluster.members().forEach(SimMember::crash);
        cluster.startAll();
        cluster.proposeAndAwait(cluster.awaitLeader(), "secret 4");
        cluster.awaitAgreement();
        assertThat(content()).doesNotContain("secret");
        assertThat(SimCluster.commandsOf(cluster.member(3)))
                .containsExactly("secret 1", "secret 2", "secret 3", "secret 4");
    }

    @Test
    void membersChangeTheirKeysOneByOne() {
        cluster.proposeAndAwait(startedWith("a"), "secret 1");
        for (SimMember member : cluster.members()) {
            restart(member, true, "b", "a");
            write(member, "with both " + member.id());
        }
        for (SimMember member : cluster.members()) {
            restart(member, true, "b");
            write(member, "with the new one " + member.id());
        }
        assertThat(content()).doesNotContain("secret", "with");
    }

    @Test
    void rotatedKeyHidesLaterWritesAndReachesLaggingMember() {
        SimMember leader = startedWith("a");
        write(leader, "before");
        SimMember lagging = cluster.member(3);
        lagging.stop();
        LogKey old = new LogKey(lagging.host().disk(), SimMember.DIRECTORY, 0xc1);
        SimMember rotating = cluster.member(1);
        rotating.configure(Map.of("snapshot-catchup-entries", "10", "key-generation", "1"));
        rotating.stop();
        rotating.start();
        simulation.runFor(Duration.ofSeconds(15));
        long rotated = log.content().end();
        write(cluster.member(2), "after");

        Answer<LogBatch> tail = new Answer<>();
        log.content().client().read(rotated, Integer.MAX_VALUE, tail);
        assertThat(tail.result().records().stream()
                        .map(bytes -> LogRecord.decode(bytes, 0))
                        .filter(LogRecord::encrypted))
                .isNotEmpty()
                .allSatisfy(record ->
                        assertThatThrownBy(() -> old.decrypt(0, record)).isInstanceOf(ClusterException.class));

        rotating.crash();
        rotating.start();
        simulation.runFor(Duration.ofSeconds(15));
        List.of(rotating, cluster.member(2))
                .forEach(member -> member.node().compact(member.machine().persist()));
        simulation.runUntil(
                "the keys are trimmed",
                () -> log.content().end() - log.content().size() > rotated,
                SimCluster.PATIENCE);
        lagging.start();
        write(rotating, "last");
        assertThat(SimCluster.commandsOf(lagging)).containsExactly("before", "after", "last");
    }

    @Test
    void encryptionIsSwitchedOnAndOff() {
        cluster.members().forEach(member -> giveKeys(member, false, "a"));
        cluster.startAll();
        cluster.proposeAndAwait(cluster.awaitLeader(), "open 1");
        assertThat(content()).contains("open 1");
        for (SimMember member : cluster.members()) {
            restart(member, true, "a");
            write(member, "secret " + member.id());
        }
        assertThat(content()).doesNotContain("secret");
        for (SimMember member : cluster.members()) {
            restart(member, false, "a");
            write(member, "open " + member.id());
        }
        assertThat(content()).contains("open 3");
    }

    @Test
    void reportsMissingMasterKey() {
        SimMember late = cluster.member(3);
        giveKeys(cluster.member(1), true, "a");
        giveKeys(cluster.member(2), true, "a");
        giveKeys(late, true, "b");
        cluster.member(1).start();
        cluster.member(2).start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "secret");
        late.start();
        simulation.runUntil(
                "the member reports the problem",
                () -> late.node().trouble().contains("under the key a"),
                SimCluster.PATIENCE);
        assertThat(late.node().trouble()).contains("the shared log");
        assertThat(SimCluster.commandsOf(late)).isEmpty();
        restart(late, true, "b", "a");
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(late)).containsExactly("secret");
        late.stop();
        giveKeys(late, true, "c");
        assertThatThrownBy(late::open)
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining(SimMember.DIRECTORY.resolve("key").toString())
                .hasMessageContaining("under the key b")
                .hasCauseInstanceOf(ConfigException.class);
    }

    /** A member that joins from a snapshot never reads the key record, so the snapshot must carry the key. */
    @Test
    void joiningMemberReceivesKeyWithSnapshot() {
        SimMember leader = startedWith("a");
        for (int i = 0; i < 100; i++) {
            cluster.proposeAndAwait(leader, "secret " + i);
        }
        cluster.awaitAgreement();
        cluster.members()
                .forEach(member -> member.node().compact(member.machine().persist()));
        simulation.runUntil("the log is trimmed", () -> log.content().size() < 50, SimCluster.PATIENCE);
        SimMember joining = cluster.join(4);
        giveKeys(joining, true, "b");
        leader.node().change(SimCluster.change(MemberChange.Kind.ADD_VOTER, 4), new Ignored());
        joining.start();
        simulation.runUntil(
                "its key is missing", () -> joining.node().trouble().contains("under the key a"), SimCluster.PATIENCE);
        restart(joining, true, "b", "a");
        cluster.awaitAgreement();
        write(joining, "secret of the new one");
        assertThat(SimCluster.commandsOf(joining)).hasSize(101);
        assertThat(content()).doesNotContain("secret");
    }

    private record Ignored() implements Completion<Membership> {
        @Override
        public void done(Membership membership) {
            // The test ignores this result and checks the new member's state instead.
        }

        @Override
        public void failed(ClusterException cause) {
            throw cause;
        }
    }
}
