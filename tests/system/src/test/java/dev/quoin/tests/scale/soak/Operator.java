package dev.quoin.tests.scale.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.protocol.rpc.SnapshotResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.StoppedProcess;
import dev.quoin.tests.scale.Cluster;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Random;

/** Compacts, takes backups and causes elections. No member is paused between two rounds. */
final class Operator {
    private static final int SHA256_BYTES = 32;
    private static final Duration BACKUP_TIMEOUT = Duration.ofMinutes(1);

    private final Random random = new Random(Seeds.of("quoin.soak.seed"));
    private final Cluster cluster;
    private final Tally tally;
    private int round;
    private long previousRevision = 1;

    Operator(Cluster cluster, Tally tally) {
        this.cluster = cluster;
        this.tally = tally;
    }

    /** Performs one compaction, one backup and one election. */
    void runRound() {
        int member = round % Cluster.SIZE;
        boolean even = round++ % 2 == 0;
        tally.attempt(() -> compact(member));
        tally.attempt(even ? () -> backUp(member) : () -> abandonBackup(member));
        tally.attempt(even ? this::transferLeadership : this::pauseLeader);
    }

    /** Compacts up to the revision of the previous round, as kube-apiserver does. */
    private void compact(int member) {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(previousRevision).build();
        previousRevision = cluster.status(member).getHeader().getRevision();
        try (ApiClient client = cluster.connect(member)) {
            client.call(EtcdMethods.KV_COMPACT, request, Message.class);
            tally.succeeded(Activity.COMPACTION);
        }
    }

    private void backUp(int member) {
        try (ApiClient client = new ApiClient(cluster.member(member).ports(), BACKUP_TIMEOUT)) {
            ByteString file = ByteString.copyFrom(client
                    .collect(
                            EtcdMethods.MAINTENANCE_SNAPSHOT,
                            SnapshotRequest.getDefaultInstance(),
                            SnapshotResponse.class)
                    .stream()
                    .map(SnapshotResponse::getBlob)
                    .toList());
            int end = file.size() - SHA256_BYTES;
            assertThat(file.substring(end).toByteArray())
                    .as("checksum of the backup from %s", Cluster.name(member))
                    .isEqualTo(sha256(file.substring(0, end)));
            tally.succeeded(Activity.BACKUP);
        }
    }

    private static byte[] sha256(ByteString bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Resets the connection after the first chunk of a snapshot. */
    private void abandonBackup(int member) {
        try (ResettableLink link = new ResettableLink(cluster.member(member).ports());
                ApiClient client = new ApiClient(link.ports())) {
            ApiStream stream = client.open(EtcdMethods.MAINTENANCE_SNAPSHOT);
            stream.send(SnapshotRequest.getDefaultInstance());
            stream.halfClose();
            stream.next(SnapshotResponse.class);
            link.close();
            tally.succeeded(Activity.ABANDONED_BACKUP);
        }
    }

    private void transferLeadership() {
        int leader = cluster.awaitLeader();
        int target = (leader + random.nextInt(1, Cluster.SIZE)) % Cluster.SIZE;
        MoveLeaderRequest request = MoveLeaderRequest.newBuilder()
                .setTargetID(cluster.status(target).getHeader().getMemberId())
                .build();
        try (ApiClient client = cluster.connect(leader)) {
            client.call(EtcdMethods.MAINTENANCE_MOVE_LEADER, request, Message.class);
        }
        if (cluster.awaitLeader() == target) {
            tally.succeeded(Activity.LEADER_TRANSFER);
        }
    }

    private void pauseLeader() {
        int leader = cluster.awaitLeader();
        try (StoppedProcess _ = StoppedProcess.of(cluster.member(leader))) {
            cluster.awaitSuccessor(leader);
        }
        tally.succeeded(Activity.LEADER_PAUSE);
    }
}
