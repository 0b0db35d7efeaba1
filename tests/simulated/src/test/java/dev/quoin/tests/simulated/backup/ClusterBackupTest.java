package dev.quoin.tests.simulated.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Sealing;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.restore.TimelineRange;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.testkit.archive.MemoryArchive;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the continuous backup of a cluster with three members. */
class ClusterBackupTest {
    private static final ClusterOptions REPAIR =
            new ClusterOptions(1, true, Duration.ofSeconds(1), 3, ClusterOptions.MAX_PRIORITY, false);

    /** Covers a whole check of the archive, after which the leader reads the requests for a base. */
    private static final Duration UPLOAD_TIME = Duration.ofMinutes(1);

    private final MemoryArchive archive = new MemoryArchive();
    private SimulatedCluster cluster;

    @Test
    void uploadsABaseAfterAMemberThatMayHaveDivergedIsReplaced() throws IOException {
        start(REPAIR);
        Machine former = transferLeadership();
        assertThat(bases()).isEqualTo(1);

        former.startEmpty();
        cluster.awaitVoters(3);
        cluster.run(UPLOAD_TIME);

        assertThat(bases()).isGreaterThan(1);
    }

    @Test
    void uploadsABaseAfterAMemberIsRemovedWithoutAReplacement() throws IOException {
        start(ClusterOptions.DEFAULT);
        Machine former = transferLeadership();
        assertThat(bases()).isEqualTo(1);

        former.kill();
        MemberRemoveRequest remove =
                MemberRemoveRequest.newBuilder().setID(former.id()).build();
        cluster.leader().call(EtcdMethods.MEMBER_REMOVE, remove).response();
        cluster.run(UPLOAD_TIME);

        assertThat(bases()).isGreaterThan(1);
    }

    @Test
    void reportsTheBackupOfAClusterWithAnotherId() {
        start(ClusterOptions.DEFAULT);
        cluster.machines.forEach(Machine::kill);

        BackupMember empty = new BackupMember(cluster.simulation, "empty", archive);
        cluster.run(UPLOAD_TIME);

        assertThat(empty.host.meters().value("quoin_backup_foreign_timelines")).isEqualTo(1);
    }

    private void start(ClusterOptions options) {
        cluster = new SimulatedCluster(3, options);
        cluster.archive = archive;
        cluster.start().leader().put("key", "value").response();
        cluster.run(UPLOAD_TIME);
    }

    /** Returns the former leader. */
    private Machine transferLeadership() {
        Machine former = cluster.leader();
        MoveLeaderRequest move = MoveLeaderRequest.newBuilder()
                .setTargetID(cluster.followers().getFirst().id())
                .build();
        former.call(EtcdMethods.MAINTENANCE_MOVE_LEADER, move).response();
        cluster.run(UPLOAD_TIME);
        return former;
    }

    private int bases() throws IOException {
        return TimelineRange.all(new ObjectStore(archive, Sealing.NONE)).stream()
                .mapToInt(range -> range.bases().size())
                .sum();
    }
}
