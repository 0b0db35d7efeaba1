package dev.quoin.tests.cluster;

import static dev.quoin.tests.cluster.StaleData.read;
import static dev.quoin.tests.cluster.StaleData.voterIds;
import static dev.quoin.tests.cluster.StaleData.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses each feature once on a cluster of each origin. The features' own tests run on founded clusters. */
class OriginFeaturesIT {
    private static final int LOG_ENTRIES = 20;

    @TempDir
    Path directory;

    private Members members;

    @ParameterizedTest
    @MethodSource("dev.quoin.tests.cluster.Origin#selected")
    void everyFeatureWorks(Origin origin) {
        try (Members started = origin.start(directory)) {
            members = started;
            members.all().forEach(member -> assertThat(read(member)).isEqualTo(Origin.FIRST_VALUE));
            watchAndRevert();
            useLeaseAndLock();
            enforcePrefixQuota();
            compactAndDefragment();
            restoreSnapshot();
            BackupArchive archive = restartWithOptionalFeatures();
            addAndRemoveReadReplica();
            repairWipedMember(members.get(0));
            moveLeader();
            restoreBackup(archive);
            members.requireEqualHashes(write(members.get(0), "last"));
            enableUsers();
            members.all()
                    .forEach(member ->
                            assertThat(member.timesLogged(StaleData.DIVERGED)).isZero());
        }
    }

    private void watchAndRevert() {
        long good = write(members.get(0), "good");
        write(members.get(1), "mistake");

        try (MemberClient client = members.get(2).client();
                ApiStream watch = client.api().open(EtcdMethods.WATCH)) {
            watch.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("key"))
                            .setStartRevision(good + 1))
                    .build());
            assertThat(watch.next(WatchResponse.class).getCreated()).isTrue();
            assertThat(watch.next(WatchResponse.class)
                            .getEvents(0)
                            .getKv()
                            .getValue()
                            .toStringUtf8())
                    .isEqualTo("mistake");
        }
        ctl("revert", "--yes", "--to-revision=" + good, "key");

        assertThat(read(members.get(2))).isEqualTo("good");
    }

    private void useLeaseAndLock() {
        String lease = ctl("lease", "grant", "600").split(" ")[1];
        ctl("put", "--lease=" + lease, "leased", "value");
        assertThat(ctl("lease", "keep-alive", "--once", lease)).contains("TTL(600)");
        ctl("lease", "revoke", lease);
        try (MemberClient client = members.get(2).client()) {
            assertThat(client.get("leased", false)).isEmpty();
        }

        assertThat(ctl("lock", "mutex", "echo", "locked")).contains("locked");
    }

    private void enforcePrefixQuota() {
        ctl("quota", "set", "/events/", "--keys=2");
        try (MemberClient client = members.get(1).client()) {
            client.put("/events/1", "one");
            client.put("/events/2", "two");
        }
        members.all().forEach(member -> PrefixQuotaIT.requireFull(member.spec()));
    }

    private void compactAndDefragment() {
        long revision = write(members.get(0), "compacted");
        ctl("compaction", "--physical", Long.toString(revision));
        ctl("defrag", "--cluster");

        members.requireEqualHashes(write(members.get(0), "defragmented"));
    }

    private void restoreSnapshot() {
        String file = directory.resolve("snapshot.db").toString();
        write(members.get(0), "in the snapshot");
        ctl("snapshot", "save", file);
        NodeSpec restored = NodeSpec.of(ServerProgram.underTest(), directory.resolve("from-snapshot"));
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", file));
        words.addAll(restored.restoreFlags());
        Origin.run("quoinutl", words);

        assertServes(restored, "in the snapshot");
    }

    private BackupArchive restartWithOptionalFeatures() {
        BackupArchive archive = BackupArchive.in(directory);
        for (Member member : members.all()) {
            member.stop();
            archive.enable(member.spec())
                    .flag("--auto-repair", "true")
                    .flag("--initial-cluster", members.initialCluster())
                    .flag("--snapshot-count", Integer.toString(LOG_ENTRIES))
                    .flag("--snapshot-catchup-entries", Integer.toString(LOG_ENTRIES))
                    .flag("--raft-segment-bytes", "64KiB");
            member.start();
        }
        return archive;
    }

    /** The leader has trimmed its log, so the replica needs a snapshot. */
    private void addAndRemoveReadReplica() {
        Member leader = members.leader();
        try (MemberClient client = leader.client()) {
            long index = client.status().getRaftIndex();
            Eventually.until("the leader has trimmed its log", () -> {
                client.put("filler", BulkData.noise(4096));
                return SnapshotCatchUpIT.firstIndexAtLeast(leader) > index;
            });
        }
        Membership membership = new Membership(members);
        Member replica = membership.add(true);
        members.joined(replica);
        replica.spec().flag("--read-replica", "true");
        replica.start();
        write(leader, "replicated");

        assertThat(read(replica)).isEqualTo("replicated");
        assertThat(replica.timesLogged("receiving snapshot at index")).isPositive();

        membership.remove(replica.id());
        members.left(replica);
        replica.node().awaitEnd();
    }

    private void repairWipedMember(Member member) {
        long oldId = member.id();
        Member healthy = members.others(member).getFirst();
        member.kill();
        member.wipe();
        member.start();
        Eventually.until("a new voter replaces the old one", () -> {
            List<Long> ids = voterIds(healthy);
            return ids.size() == 3 && !ids.contains(oldId);
        });

        write(healthy, "repaired");
        assertThat(read(member)).isEqualTo("repaired");
    }

    private void moveLeader() {
        Member leader = members.leader();
        Member next = members.others(leader).getFirst();
        try (MemberClient client = leader.client()) {
            Membership.moveLeader(client, next.id());
        }

        assertThat(members.leader()).isSameAs(next);
    }

    private void restoreBackup(BackupArchive archive) {
        write(members.get(0), "in the backup");
        BackupArchive.awaitCurrent(members.leader().spec());
        archive.run("quoinutl", "backup", "verify").expectSuccess();

        assertServes(archive.restore(directory.resolve("from-backup")), "in the backup");
    }

    private void enableUsers() {
        ctl("user", "add", "root:secret");
        ctl("auth", "enable");

        assertThat(ctl("--user=root:secret", "get", "key")).contains("last");
        for (Member member : members.all()) {
            try (MemberClient client = member.client()) {
                assertThatThrownBy(() -> client.get("key", false)).hasMessageContaining("user name is empty");
            }
        }
    }

    private static void assertServes(NodeSpec restored, String value) {
        try (Node node = restored.start();
                MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            assertThat(client.get("key", false)).isEqualTo(value);
        }
    }

    private String ctl(String... words) {
        List<String> all = new ArrayList<>(
                List.of("--endpoints=" + members.get(0).spec().ports().clientEndpoint(), "--command-timeout=60s"));
        all.addAll(List.of(words));
        return Origin.run("quoinctl", all);
    }
}
