package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaListRequest;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.QuotaUsage;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that prefix quotas survive every way in which a member gets its state. */
class PrefixQuotaIT {
    private static final String NO_SPACE = "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";
    private static final String USED_KEYS = "quoin_prefix_quota_used_keys{prefix=\"/events/\"}";
    private static final int LOG_ENTRIES = 20;

    @TempDir
    Path directory;

    @Test
    void memberThatInstallsASnapshotRecountsTheUsage() {
        try (Members members = Members.initialMembers(directory, 3)
                .each(spec -> spec.flag("--snapshot-count", Integer.toString(LOG_ENTRIES))
                        .flag("--snapshot-catchup-entries", Integer.toString(LOG_ENTRIES))
                        .flag("--raft-segment-bytes", "64KiB"))
                .start()) {
            Member leader = members.leader();
            Member slow = members.others(leader).getFirst();
            quota(slow.spec(), "set", "/events/", "--keys=2").expectSuccess();
            slow.stop();
            try (MemberClient client = leader.client()) {
                client.put("/events/1", "one");
                client.put("/events/2", "two");
                long missed = client.status().getRaftIndex();
                Eventually.until("the leader has compacted its log", () -> {
                    client.put("/other", BulkData.noise(4096));
                    return SnapshotCatchUpIT.firstIndexAtLeast(leader) > missed + LOG_ENTRIES;
                });
            }
            members.up().forEach(member -> requireFull(member.spec()));

            slow.start();

            assertThat(slow.timesLogged("receiving snapshot at index")).isPositive();
            assertThat(requireFull(slow.spec()).getUsedBytes())
                    .isEqualTo(requireFull(leader.spec()).getUsedBytes());
        }
    }

    @Test
    void rulesSurviveRestoresOfASnapshotFileAndOfAContinuousBackup() {
        BackupArchive archive = BackupArchive.in(directory);
        NodeSpec spec = archive.enable(NodeSpec.of(ServerProgram.underTest(), directory.resolve("member")));
        String file = directory.resolve("snapshot.db").toString();
        try (Node node = spec.start();
                MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            // The base is older than the rule, so the restore must replay the rule from the log.
            BackupArchive.awaitCurrent(spec);
            quota(spec, "set", "/events/", "--keys=2", "--bytes=1MiB").expectSuccess();
            client.put("/events/1", "one");
            client.put("/events/2", "two");
            run("quoinctl", "snapshot", "save", file, endpoints(spec)).expectSuccess();
            node.terminate();
        }
        NodeSpec fromFile = NodeSpec.of(ServerProgram.underTest(), directory.resolve("from-file"));
        String peer = fromFile.ports().peerUrl();
        run(
                        "quoinutl",
                        "snapshot",
                        "restore",
                        file,
                        "--name=node",
                        "--data-dir=" + fromFile.dataDir(),
                        "--initial-cluster=node=" + peer,
                        "--initial-advertise-peer-urls=" + peer)
                .expectSuccess();
        try (Node _ = fromFile.start()) {
            requireFull(fromFile);
        }

        NodeSpec replayed = archive.restore(directory.resolve("replayed"));
        try (Node _ = replayed.start()) {
            requireFull(replayed);
            assertThat(quota(replayed, "list").text()).contains("\"/events/\"", "of 1MiB", "2 of 2");
            assertThat(BackupArchive.metric(replayed, USED_KEYS)).isEqualTo(2);
            quota(replayed, "remove", "/events/").expectSuccess();
            assertThat(BackupArchive.metric(replayed, USED_KEYS)).isZero();
        }
    }

    @Test
    void writesThroughAnEtcdLeaderAreCountedAndHashesAgree() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        List<ServerProgram> programs = List.of(Peer.require().server(), ServerProgram.underTest());
        try (Members members = Members.initialMembers(directory, programs).start();
                MemberClient etcd = members.get(0).client();
                MemberClient quoin = members.get(1).client()) {
            if (members.leader() == members.get(1)) {
                Membership.moveLeader(quoin, members.get(0).id());
            }
            quota(members.get(1).spec(), "set", "/events/", "--keys=2").expectSuccess();
            quoin.put("/events/1", "one");
            long revision = etcd.put("/events/2", "two");
            members.awaitRevision(revision);

            requireFull(members.get(1).spec());
            members.requireEqualHashes(revision);
        }
    }

    /** Waits until a member has counted two keys, and checks that it rejects a third. */
    static QuotaUsage requireFull(NodeSpec member) {
        try (MemberClient client = new MemberClient(member.ports(), Eventually.TIMEOUT)) {
            QuotaUsage usage = Eventually.get("two keys are counted", Eventually.TIMEOUT, () -> counted(client));
            assertThatThrownBy(() -> client.put("/events/3", "three")).hasMessage(NO_SPACE);
            return usage;
        }
    }

    private static Optional<QuotaUsage> counted(MemberClient client) {
        return client
                .api()
                .call(EtcdMethods.QUOTAS_LIST, QuotaListRequest.getDefaultInstance(), QuotaListResponse.class)
                .getQuotasList()
                .stream()
                .filter(usage -> !usage.getCounting() && usage.getUsedKeys() == 2)
                .findFirst();
    }

    private static String endpoints(NodeSpec member) {
        return "--endpoints=" + member.ports().clientEndpoint();
    }

    private static CommandResult quota(NodeSpec member, String... words) {
        List<String> all = new ArrayList<>(List.of("quota", endpoints(member), "--command-timeout=60s"));
        all.addAll(List.of(words));
        return run("quoinctl", all.toArray(String[]::new));
    }

    private static CommandResult run(String program, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addFirst(
                ServerProgram.underTest().executable().resolveSibling(program).toString());
        return new Command(all).run("", Eventually.TIMEOUT.multipliedBy(2));
    }
}
