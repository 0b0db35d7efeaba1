package dev.quoin.testkit.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimSealing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the engine on a disk that requires encryption (sealing). */
public interface SealingCases extends EngineCases {
    /** A marker that every command of these tests contains. */
    String MARK = "must-not-be-seen";

    @Test
    default void noCommandIsOnASealedDiskInClear() {
        onlyWithItsOwnLog();
        SimCluster cluster = single(31);
        SimMember member = cluster.member(1);
        member.host().disk().setSealing(sealing(true, "a"));
        member.start();
        cluster.awaitLeader();
        List<String> proposed = propose(cluster, member, 40);
        assertThat(findings(member.host().disk())).isEmpty();
        member.crash();
        member.start();
        cluster.awaitLeader();
        assertThat(SimCluster.commandsOf(member)).isEqualTo(proposed);
        proposed.addAll(propose(cluster, member, 5));
        assertThat(SimCluster.commandsOf(member)).isEqualTo(proposed);
        assertThat(findings(member.host().disk())).isEmpty();
    }

    @Test
    default void aSealedLogIsRefusedWithoutItsKey() {
        onlyWithItsOwnLog();
        SimCluster cluster = single(32);
        SimMember member = cluster.member(1);
        member.host().disk().setSealing(sealing(true, "a"));
        member.start();
        cluster.awaitLeader();
        propose(cluster, member, 3);
        member.stop();
        for (SimSealing other : List.of(sealing(false), sealing(true, "b"))) {
            member.host().disk().setSealing(other);
            assertThatThrownBy(member::open)
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining(SimMember.DIRECTORY.toString())
                    .hasMessageContaining("under the key a");
        }
    }

    /**
     * Turns encryption on, rotates the key, and turns encryption off, with a restart for each step. After a step, the
     * next restart must succeed without the old key.
     */
    @Test
    default void aLogFollowsWhatTheDiskWants() {
        onlyWithItsOwnLog();
        for (int seed = 0; seed < 20; seed++) {
            SimCluster cluster = single(33 + seed);
            SimMember member = cluster.member(1);
            List<String> proposed = new ArrayList<>();
            for (SimSealing wanted : List.of(
                    sealing(false),
                    sealing(true, "a"),
                    sealing(true, "b", "a"),
                    sealing(true, "b"),
                    sealing(false, "b"),
                    sealing(false))) {
                member.host().disk().setSealing(wanted);
                member.start();
                cluster.awaitLeader();
                assertThat(findings(member.host().disk()).isEmpty())
                        .as("seed %d: the log is encrypted or empty", seed)
                        .isEqualTo(wanted.isOn() || proposed.isEmpty());
                proposed.addAll(propose(cluster, member, 7));
                assertThat(SimCluster.commandsOf(member)).as("seed %d", seed).isEqualTo(proposed);
                if (seed % 2 == 0) {
                    member.crash();
                } else {
                    member.stop();
                }
            }
        }
    }

    /**
     * An engine with an external log must either reject encryption, or run with encryption and leave no plaintext on
     * the local disk. The test checks only the local disk, because the kit cannot inspect an external log.
     */
    @Test
    default void aLogElsewhereIsSealedTooOrSealingIsRefused() {
        onlyWith(ConsensusCapability.LOG_ELSEWHERE);
        SimCluster cluster = single(54);
        SimMember member = cluster.member(1);
        member.host().disk().setSealing(sealing(true, "a"));
        try {
            member.open();
        } catch (ClusterException e) {
            assertThat(e.reason()).isEqualTo(ClusterException.Reason.UNSUPPORTED);
            return;
        }
        member.node().start();
        cluster.awaitLeader();
        List<String> proposed = propose(cluster, member, 10);
        member.crash();
        member.start();
        cluster.awaitLeader();
        assertThat(SimCluster.commandsOf(member)).isEqualTo(proposed);
        assertThat(findings(member.host().disk())).isEmpty();
    }

    private void onlyWithItsOwnLog() {
        assumeFalse(engine().offers(ConsensusCapability.LOG_ELSEWHERE), "the engine uses an external log");
    }

    private static List<String> propose(SimCluster cluster, SimMember member, int count) {
        List<String> proposed = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            proposed.add(MARK + "-" + SimCluster.commandsOf(member).size());
            cluster.proposeAndAwait(member, proposed.getLast());
        }
        return proposed;
    }

    private static SimSealing sealing(boolean on, String... keys) {
        return new SimSealing(new SplittableRandom(keys.length), on, keys);
    }

    /** Returns the log files that contain the marker in plaintext. */
    static List<Path> findings(SimDisk disk) {
        try {
            return disk.list(SimMember.DIRECTORY).stream()
                    .filter(file -> new String(disk.content(file), StandardCharsets.ISO_8859_1).contains(MARK))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
