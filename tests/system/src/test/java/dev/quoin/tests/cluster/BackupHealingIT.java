package dev.quoin.tests.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.MoveLeaderResponse;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a point can be restored whenever a member or a tool says so. */
class BackupHealingIT {
    @TempDir
    Path directory;

    private BackupArchive archive;

    @BeforeEach
    void configure() {
        archive = BackupArchive.in(directory);
    }

    private NodeSpec enable(NodeSpec spec) {
        return archive.enable(spec).flag("--backup-interval", "50ms");
    }

    private NodeSpec single(String name) {
        return enable(NodeSpec.of(ServerProgram.underTest(), directory.resolve(name)));
    }

    private static long put(Node node, String key) {
        try (MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            return client.put(key, "value");
        }
    }

    private static long putAndAwaitUpload(Node node, String key) {
        long revision = put(node, key);
        BackupArchive.awaitCurrent(node.spec());
        return revision;
    }

    private static void lead(Members members, Member wanted) {
        Member leader = members.leader();
        if (leader != wanted) {
            try (MemberClient client = leader.client()) {
                MoveLeaderRequest request =
                        MoveLeaderRequest.newBuilder().setTargetID(wanted.id()).build();
                client.api().call(EtcdMethods.MAINTENANCE_MOVE_LEADER, request, MoveLeaderResponse.class);
            }
        }
        BackupArchive.awaitCurrent(wanted.spec());
    }

    private List<Path> objects(String kind) throws IOException {
        // Skip the temporary files, which a running member deletes during the walk.
        Path timeline = directory.resolve("archive").resolve(timelines().getLast());
        try (Stream<Path> files = Files.walk(timeline.resolve(kind))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private List<String> timelines() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("archive"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9]{8}T.*"))
                    .sorted()
                    .toList();
        }
    }

    private void assertLatestIs(long revision) {
        String file = directory.resolve("point.db").toString();
        assertThat(archive.run("quoinutl", "backup", "save", file)
                        .expectSuccess()
                        .text())
                .contains("(revision " + revision + ",");
    }

    private static String key(int number) {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) number);
        return "key" + number + " " + Base64.getEncoder().encodeToString(key) + "\n";
    }

    @Test
    void copiedClusterStartsItsOwnTimelineUnderALeaderThatHasNeverLed() throws IOException {
        try (Members members =
                Members.initialMembers(directory, 3).each(this::enable).start()) {
            Member leader = members.leader();
            List<Member> followers = members.others(leader);
            putAndAwaitUpload(leader.node(), "a");
            Path history = directory.resolve("archive").resolve(timelines().getLast() + "/history");
            Eventually.until("the location of each member", () -> {
                members.awaitRevision(putAndAwaitUpload(leader.node(), "a"));
                return history.toFile().list((_, name) -> name.startsWith("writer-")).length == 3;
            });
            followers.forEach(Member::stop);
            leader.kill();
            for (Member follower : followers) {
                // A copy of this file makes the whole directory look copied.
                Path identity = follower.spec().dataDir().resolve("member/identity");
                Files.move(
                        Files.copy(identity, directory.resolve("copy")), identity, StandardCopyOption.REPLACE_EXISTING);
                follower.launch();
            }
            followers.forEach(Member::awaitReady);
            putAndAwaitUpload(members.leader().node(), "b");
        }
        assertThat(archive.run("quoinutl", "backup", "list").text()).contains("the data directory was copied or moved");
    }

    @Test
    void restoresWithOnlyTheNewKeyAfterARotation() throws IOException {
        Path keys = Files.writeString(directory.resolve("keys"), key(1) + key(2));
        archive = new BackupArchive(archive.url(), Map.of("QUOIN_BACKUP_KEY_FILE", keys.toString()));
        long revision;
        try (Members members =
                Members.initialMembers(directory, 2).each(this::enable).start()) {
            Member first = members.leader();
            Member second = members.others(first).getFirst();
            putAndAwaitUpload(first.node(), "a");
            // The restarted member may win the election, and upload a base with the new key at this revision.
            putAndAwaitUpload(first.node(), "a");
            Files.writeString(keys, key(2) + key(1));
            second.stop();
            second.start();
            lead(members, first);
            members.awaitRevision(putAndAwaitUpload(first.node(), "b"));
            lead(members, second);
            revision = putAndAwaitUpload(second.node(), "c");
            archive.run("quoinutl", "backup", "base", "--timeout=1m").expectSuccess();
        }
        Files.writeString(keys, key(2));
        assertLatestIs(revision);
        // The first base has revision 1 or 2, and needs the old key.
        assertThat(archive.run("quoinutl", "backup", "list").text())
                .contains("-" + revision + " ")
                .doesNotContain(" 1-", " 2-");

        Files.writeString(keys, key(1));
        assertThat(archive.run("quoinutl", "backup", "list").text()).doesNotContain("-" + revision + " ");
    }

    @Test
    void listAndDryRunNameAMissingSegment() throws IOException {
        try (Node node = single("member").start()) {
            BackupArchive.awaitCurrent(node.spec());
            putAndAwaitUpload(node, "a");
            putAndAwaitUpload(node, "b");
        }
        Files.delete(objects("log").get(1));

        assertThat(archive.run("quoinutl", "backup", "list").toString())
                .startsWith("exit code 1")
                .contains("001.gz is missing");
        assertThat(archive.run("quoinutl", "backup", "restore", "--dry-run").toString())
                .startsWith("exit code 1")
                .contains("001.gz is missing");
    }

    @Test
    void uploadsABaseOnRequest() throws IOException {
        try (Node node = single("member").start()) {
            BackupArchive.awaitCurrent(node.spec());
            long revision = putAndAwaitUpload(node, "a");

            assertThat(archive.run("quoinutl", "backup", "base", "--timeout=1m")
                            .expectSuccess()
                            .text())
                    .contains("-r" + revision + "-");
            assertThat(objects("bases")).hasSize(2);
        }
    }

    @Test
    void uploadsTheLastWriteWhenAllMembersStop() {
        long revision;
        try (Members members =
                Members.initialMembers(directory, 3).each(archive::enable).start()) {
            Member leader = members.leader();
            Eventually.until(
                    "a base", () -> BackupArchive.metric(leader.spec(), "quoin_backup_restorable_revision") > 0);
            // The second write is not due for upload until one interval after the first.
            long first = put(leader.node(), "a");
            Eventually.until(
                    "the upload",
                    () -> BackupArchive.metric(leader.spec(), "quoin_backup_restorable_revision") >= first);
            revision = put(leader.node(), "b");
            members.all()
                    .forEach(member -> ProcessHandle.of(member.node().pid()).ifPresent(ProcessHandle::destroy));
            members.all().forEach(member -> member.node().awaitEnd());
        }
        assertLatestIs(revision);
    }

    @Test
    void hasOneTimelineAfterRestartedMembersLead() throws IOException {
        long revision;
        try (Members members =
                Members.initialMembers(directory, 3).each(this::enable).start()) {
            Member first = members.leader();
            Member second = members.others(first).getFirst();
            members.awaitRevision(putAndAwaitUpload(first.node(), "a"));
            second.stop();
            second.start();
            lead(members, second);
            Eventually.until(
                    "the former leader withdraws its point",
                    () -> BackupArchive.metric(first.spec(), "quoin_backup_restorable_revision") == 0);
            lead(members, first);
            first.stop();
            first.start();
            lead(members, first);
            revision = putAndAwaitUpload(first.node(), "b");
        }
        assertThat(timelines()).hasSize(1);
        assertLatestIs(revision);
    }

    /** Returns a member whose flags, and therefore cluster ID, are those of another. */
    private NodeSpec sameFlags(NodeSpec other, String name) {
        return enable(NodeSpec.on(other.ports(), ServerProgram.underTest(), directory.resolve(name)));
    }

    @Test
    void keepsTheRealBackupAsTheDefaultAfterAllVolumesAreLost() throws IOException {
        NodeSpec original = single("original");
        long revision;
        try (Node node = original.start()) {
            put(node, "a");
            revision = putAndAwaitUpload(node, "b");
        }
        String real = timelines().getFirst();
        try (Node node = sameFlags(original, "empty").start()) {
            BackupArchive.awaitCurrent(node.spec());
            assertLatestIs(revision);
            Eventually.until(
                    "the metric of the alert",
                    () -> BackupArchive.metric(node.spec(), "quoin_backup_foreign_timelines") == 1);

            putAndAwaitUpload(node, "c");
            assertThat(archive.run("quoinutl", "backup", "restore", "--dry-run").toString())
                    .startsWith("exit code 1")
                    .contains("several histories", "quoinutl backup restore --dry-run --backup-url=")
                    .contains(" --timeline=" + real);
        }
        try (Node node = enable(archive.restore(directory.resolve("restored"), "--timeline=" + real))
                .start()) {
            revision = putAndAwaitUpload(node, "d");
        }
        assertLatestIs(revision);
    }

    @Test
    void restoredHistorySupersedesItsParentButNotItsSibling() {
        try (Node node = single("original").start()) {
            put(node, "a");
            put(node, "b");
            putAndAwaitUpload(node, "c");
        }
        // The second restore has the first one's parent, and uses the archive only later.
        NodeSpec first = archive.restore(directory.resolve("first"));
        NodeSpec second = archive.restore(directory.resolve("second"));
        long revision;
        try (Node node = enable(first).start()) {
            revision = putAndAwaitUpload(node, "d");
        }
        assertLatestIs(revision);

        try (Node node = enable(second).start()) {
            putAndAwaitUpload(node, "e");
        }
        assertThat(archive.run("quoinutl", "backup", "restore", "--dry-run").toString())
                .startsWith("exit code 1")
                .contains("several histories");
    }

    @Test
    void historyRestoredFromASnapshotSupersedesItsParent() {
        String file = directory.resolve("snapshot.db").toString();
        NodeSpec original = single("original");
        try (Node node = original.start()) {
            put(node, "a");
            run(
                    "quoinctl",
                    "snapshot",
                    "save",
                    file,
                    "--endpoints=" + node.ports().clientEndpoint());
            put(node, "b");
            putAndAwaitUpload(node, "c");
        }
        NodeSpec restored = sameFlags(original, "restored");
        String peer = restored.ports().peerUrl();
        run(
                "quoinutl",
                "snapshot",
                "restore",
                file,
                "--name=node",
                "--data-dir=" + restored.dataDir(),
                "--initial-cluster=node=" + peer,
                "--initial-advertise-peer-urls=" + peer);
        long revision;
        try (Node node = restored.without("--consensus")
                .without("--log")
                .without("--folder-path")
                .start()) {
            revision = putAndAwaitUpload(node, "d");
        }
        assertLatestIs(revision);
    }

    private static void run(String program, String... words) {
        String tool =
                ServerProgram.underTest().executable().resolveSibling(program).toString();
        new Command(Stream.concat(Stream.of(tool), Stream.of(words)).toList())
                .run("", Eventually.TIMEOUT)
                .expectSuccess();
    }

    @Test
    @Tag("gate")
    void retentionKeepsTheBackupOfAnotherClusterWithTheSameId() throws IOException {
        NodeSpec production = single("production");
        try (Node node = production.start()) {
            putAndAwaitUpload(node, "a");
        }
        String real = timelines().getFirst();
        NodeSpec staging = sameFlags(production, "staging")
                .flag("--backup-retention", "1s")
                .flag("--backup-base-interval", "1s");
        try (Node node = staging.start()) {
            putAndAwaitUpload(node, "b");
            Path log = directory
                    .resolve("archive")
                    .resolve(timelines().stream()
                            .filter(name -> !name.equals(real))
                            .findFirst()
                            .orElseThrow())
                    .resolve("log/000000/000");
            // Retention has passed the other timeline once it has trimmed its own several times.
            Eventually.until("the expiry of the first segments", () -> {
                String[] names = log.toFile().list();
                return names != null && Arrays.stream(names).allMatch(name -> name.compareTo("008.gz") > 0);
            });
        }
        assertThat(archive.run("quoinutl", "backup", "restore", "--dry-run", "--timeline=" + real)
                        .expectSuccess()
                        .text())
                .contains("(revision 2,")
                .doesNotContain("checked:");
    }

    @Test
    void revertRefusesTheBackupOfAnotherHistory() {
        NodeSpec original = single("original");
        String time;
        try (Node node = original.start()) {
            BackupArchive.awaitCurrent(node.spec());
            put(node, "old");
            time = Instant.now().plusMillis(1).toString();
            putAndAwaitUpload(node, "later");
            BackupArchive.awaitCurrent(node.spec());
        }
        try (Node node = NodeSpec.on(original.ports(), ServerProgram.underTest(), directory.resolve("other"))
                .start()) {
            String endpoints = "--endpoints=" + node.ports().clientEndpoint();
            assertThat(archive.run(
                                    "quoinctl",
                                    "revert",
                                    "old",
                                    "--to-time=" + time,
                                    "--yes",
                                    endpoints,
                                    "--user=root:hidden",
                                    "--backup-flag",
                                    "s3-secret-access-key=hidden")
                            .toString())
                    .startsWith("exit code 1")
                    .contains("another history")
                    .containsPattern("quoinctl revert old .* --user=root .* --backup-flag=timeline=[0-9]{8}T")
                    .doesNotContain("hidden");
        }
    }

    @Test
    @Tag("gate")
    void restoreRefusesABaseThatDiffersFromTheRecordedHash() throws IOException {
        try (Node node = single("member").start();
                MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            BackupArchive.awaitCurrent(node.spec());
            client.put("canary", "canary-value");
            archive.run("quoinutl", "backup", "base").expectSuccess();
            Path base = objects("bases").getLast();
            Path hash = base.getParent().resolveSibling("hashes").resolve(base.getFileName());
            Eventually.until("the hash of the base", () -> Files.exists(hash));
        }
        replaceInObject(objects("bases").getLast(), "canary-value", "canary-VALUE");
        String file = directory.resolve("point.db").toString();

        assertThat(archive.run("quoinutl", "backup", "save", file).toString())
                .startsWith("exit code 1")
                .contains("the replayed state has the hashes", "--skip-hash-check");
        archive.run("quoinutl", "backup", "save", file, "--skip-hash-check").expectSuccess();
        assertThat(Files.readString(Path.of(file), ISO_8859_1).contains("canary-VALUE"))
                .isTrue();
    }

    /** Changes an object and leaves a valid gzip checksum, as in a base from a leader with wrong data. */
    private static void replaceInObject(Path object, String from, String to) throws IOException {
        String content;
        try (InputStream in = new GZIPInputStream(Files.newInputStream(object))) {
            content = new String(in.readAllBytes(), ISO_8859_1);
        }
        assertThat(content.contains(from)).isTrue();
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content.replace(from, to).getBytes(ISO_8859_1));
        }
        // Keep the header: its fixed part, then the name and the comment, each of which ends with a zero byte.
        int fixedBytes = 10;
        String before = Files.readString(object, ISO_8859_1);
        int headerEnd = before.indexOf(0, before.indexOf(0, fixedBytes) + 1) + 1;
        String body = packed.toString(ISO_8859_1).substring(fixedBytes);
        Files.writeString(object, before.substring(0, headerEnd) + body, ISO_8859_1);
    }

    @Test
    @Tag("gate")
    void leaderWithoutAKeyDoesNotContinueAnEncryptedBackup() throws IOException {
        BackupArchive plain = archive;
        archive = plain.encrypted(directory);
        NodeSpec withKey = single("member");
        long revision;
        try (Node node = withKey.start()) {
            revision = putAndAwaitUpload(node, "a");
        }
        NodeSpec keyless = plain.enable(NodeSpec.on(withKey.ports(), ServerProgram.underTest(), withKey.dataDir()));
        try (Node node = keyless.start()) {
            put(node, "b");
            Eventually.until(
                    "the refusal",
                    () -> node.log().soFar().stream().anyMatch(line -> line.contains("this member has no key")));
            assertThat(BackupArchive.metric(keyless, "quoin_backup_restorable_revision"))
                    .isZero();
        }
        assertThat(timelines()).hasSize(1);
        assertLatestIs(revision);
    }

    @Test
    void restoreWithoutAParentRecordHasADefaultPointAfterTheOldTimelineIsMoved() throws IOException {
        try (Node node = single("original").start()) {
            putAndAwaitUpload(node, "a");
        }
        String old = timelines().getFirst();
        long revision;
        try (Node node = enable(archive.restore(directory.resolve("restored"))).start()) {
            revision = putAndAwaitUpload(node, "b");
        }
        Path root = directory.resolve("archive");
        for (String timeline : timelines()) {
            Files.move(root.resolve(timeline).resolve("history"), directory.resolve("history-" + timeline));
        }
        assertThat(archive.run("quoinutl", "backup", "restore", "--dry-run").toString())
                .startsWith("exit code 1")
                .contains("several histories");

        Files.move(root.resolve(old), directory.resolve(old));
        assertLatestIs(revision);
    }

    @Test
    void restoredLeaderWithoutAKeyUploadsNothingToAnEncryptedBackup() throws IOException {
        BackupArchive plain = archive;
        archive = plain.encrypted(directory);
        try (Node node = single("original").start()) {
            putAndAwaitUpload(node, "a");
        }
        try (Node node =
                plain.enable(archive.restore(directory.resolve("restored"))).start()) {
            Eventually.until(
                    "the refusal",
                    () -> node.log().soFar().stream().anyMatch(line -> line.contains("this member has no key")));
        }
        assertThat(timelines()).hasSize(1);
    }

    @Test
    void adoptsAnUnmarkedTimelineWhoseKeyIsRetired() throws IOException {
        Path keys = directory.resolve("keys");
        archive = new BackupArchive(archive.url(), Map.of("QUOIN_BACKUP_KEY_FILE", keys.toString()));
        NodeSpec spec = single("member");
        for (int number = 1; number <= 2; number++) {
            Files.writeString(keys, key(number));
            try (Node node = spec.start()) {
                putAndAwaitUpload(node, "a");
            }
        }
        for (String timeline : timelines()) {
            Path history = directory.resolve("archive").resolve(timeline).resolve("history");
            Files.move(history, directory.resolve("history-" + timeline));
        }
        long revision;
        try (Node node = spec.start()) {
            revision = putAndAwaitUpload(node, "b");
        }
        assertLatestIs(revision);
    }
}
