package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests logs from which no new cluster can be forced. */
class OutdatedLogTest {
    private final SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of(), 3);

    /**
     * The log is older than the store. A forced start would append membership changes at indexes that the store has
     * already applied.
     */
    @Test
    void refusesToForceNewCluster() throws IOException {
        cluster.startAll();
        cluster.proposeAndAwait(cluster.awaitLeader(), "a");
        cluster.awaitAgreement();
        SimMember member = cluster.member(1);
        SimDisk disk = member.host().disk();
        member.stop();
        Map<Path, byte[]> backup = new HashMap<>();
        for (Path path : disk.list(SimMember.DIRECTORY)) {
            backup.put(path, disk.content(path));
        }
        member.start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "b");
        cluster.awaitAgreement();
        long applied = member.machine().persist();
        cluster.members().forEach(SimMember::stop);
        restore(disk, backup);

        member.forceAlone();

        assertThatThrownBy(member::start)
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("but the store has applied entries up to " + applied);
    }

    @Test
    void refusesToForceNewClusterAfterOwnRemoval() {
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        cluster.proposeAndAwait(leader, "a");
        cluster.members().stream().filter(member -> member != leader).forEach(SimMember::kill);
        leader.node().change(SimCluster.change(MemberChange.Kind.REMOVE, leader.id()), new Answer<>());
        cluster.simulation().runFor(Duration.ofMillis(100));
        leader.stop();
        leader.forceAlone();

        assertThatThrownBy(leader::start).hasMessageContaining("permanently removed");
    }

    private static void restore(SimDisk disk, Map<Path, byte[]> backup) throws IOException {
        for (Path path : disk.list(SimMember.DIRECTORY)) {
            disk.delete(path);
        }
        for (Map.Entry<Path, byte[]> saved : backup.entrySet()) {
            try (DiskFile file = disk.open(saved.getKey())) {
                file.write(ByteBuffer.wrap(saved.getValue()), 0);
            }
        }
    }
}
