package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.host.DiskFile;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a member whose log is older than its store, for example after only the log was restored from a backup. */
class OutdatedLogTest {
    private final SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of(), 3);

    /** A forced start would append membership changes at indexes that the store has already applied. */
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
