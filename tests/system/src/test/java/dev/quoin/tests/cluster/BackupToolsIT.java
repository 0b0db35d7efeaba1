package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.sun.net.httpserver.HttpServer;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.s3.S3Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses {@code quoinutl backup} and {@code quoinctl revert} on the archive of one member.
 *
 * <p>{@code -Dquoin.backup.megabytes=2048 -Dquoin.backup.entries=1000000} set the size of the timed restore.
 */
class BackupToolsIT {
    private static final int MEGABYTES = Integer.getInteger("quoin.backup.megabytes", 2);
    private static final int ENTRIES = Integer.getInteger("quoin.backup.entries", 1000);
    private static final int IN_FLIGHT = 256;
    private static final String LARGE_QUOTA = Long.toString(8L << 30);

    @TempDir
    Path directory;

    private BackupArchive archive;
    private NodeSpec spec;

    @BeforeEach
    void configure() {
        archive = BackupArchive.in(directory);
        spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("member"));
    }

    private static MemberClient client(Node node) {
        return new MemberClient(node.ports(), Eventually.TIMEOUT);
    }

    private static void fill(MemberClient client, String prefix, int count, int valueBytes) {
        Semaphore inFlight = new Semaphore(IN_FLIGHT);
        Random random = new Random(1);
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            inFlight.acquireUninterruptibly();
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(prefix + i))
                    .setValue(ByteString.copyFrom(value))
                    .build();
            client.api().callAsync(EtcdMethods.KV_PUT, put).whenComplete((response, error) -> inFlight.release());
        }
        inFlight.acquireUninterruptibly(IN_FLIGHT);
        assertThat(client.count(prefix, false)).isEqualTo(count);
    }

    @Test
    void distinguishesAMissingDirectoryFromAnEmptyArchive() throws IOException {
        Path root = directory.resolve("archive");
        for (String tool : List.of("list", "verify", "base")) {
            CommandResult missing = archive.run("quoinutl", "backup", tool);
            assertThat(missing.errors()).contains("the archive directory " + root + " does not exist");
            assertThat(missing.exitCode()).isEqualTo(1);
        }
        assertThat(root).doesNotExist();

        Files.createDirectory(root);
        CommandResult empty = archive.run("quoinutl", "backup", "list");
        assertThat(empty.errors()).contains("the archive holds no backup");
        assertThat(empty.exitCode()).isEqualTo(1);
    }

    @Test
    @Tag("gate")
    void restoresABaseAndItsEntriesWithARevisionBump() {
        if (MEGABYTES > 100) {
            spec.withBothCompilers().flag("--quota-backend-bytes", LARGE_QUOTA);
        }
        try (Node node = spec.start();
                MemberClient client = client(node)) {
            fill(client, "base/", MEGABYTES * 64, 16 << 10);
            node.terminate();
        }
        long revision;
        try (Node node = archive.enable(spec).start();
                MemberClient client = client(node)) {
            fill(client, "entry/", ENTRIES, 256);
            BackupArchive.awaitCurrent(spec);
            // This write is uploaded during the shutdown.
            revision = client.put("last", "write");
            node.terminate();
        }
        long began = System.nanoTime();
        NodeSpec restored = archive.restore(directory.resolve("restored"), "--bump-revision=1000");
        System.out.println("restored " + MEGABYTES + " MiB and " + ENTRIES + " entries in "
                + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
        try (Node node = restored.flag("--quota-backend-bytes", LARGE_QUOTA).start();
                MemberClient client = client(node)) {
            assertThat(client.count("base/", false) + client.count("entry/", false))
                    .isEqualTo(MEGABYTES * 64L + ENTRIES);
            assertThat(client.put("next", "write")).isEqualTo(revision + 1001);
            assertThatThrownBy(() -> client.hash(revision)).hasMessageContaining("compacted");
            // The restored cluster has a new ID, so the archive could just as well belong to an unrelated cluster.
            assertThat(archive.run(
                                    "quoinctl",
                                    "revert",
                                    "next",
                                    "--to-revision=" + revision,
                                    "--yes",
                                    "--endpoints=" + node.ports().clientEndpoint())
                            .toString())
                    .startsWith("exit code 1")
                    .contains("was written by cluster", "quoinctl revert next", "--backup-flag=timeline=2");
            assertThat(client.get("next", false)).isEqualTo("write");
        }
    }

    @Test
    void savesASnapshotAndNamesADamagedObject() throws IOException {
        try (Node node = archive.enable(spec).flag("--backup-interval", "100ms").start();
                MemberClient client = client(node)) {
            BackupArchive.awaitCurrent(spec);
            client.put("/registry/key", "value");
            BackupArchive.awaitCurrent(spec);
        }
        assertThat(archive.run(
                                "quoinutl",
                                "backup",
                                "save",
                                directory.resolve("point.db").toString())
                        .expectSuccess()
                        .text())
                .contains("revision 2");
        String tool = ServerProgram.underTest()
                .executable()
                .resolveSibling("quoinutl")
                .toString();
        List<String> restore = List.of(
                tool,
                "snapshot",
                "restore",
                directory + "/point.db",
                "--data-dir=" + directory + "/copy",
                "--bump-revision=0");
        assertThat(new Command(restore)
                        .run("", Eventually.TIMEOUT)
                        .expectSuccess()
                        .errors())
                .contains("--bump-revision");
        Path segment;
        try (Stream<Path> files = Files.walk(directory.resolve("archive"))) {
            segment = files.filter(file -> file.endsWith("001.gz")).findFirst().orElseThrow();
        }
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), (int) Files.size(segment) - 1));
        String problem = directory.resolve("archive").relativize(segment) + " is truncated";
        assertThat(archive.run("quoinutl", "backup", "verify").toString())
                .startsWith("exit code 1")
                .contains(problem);
        Path dataDir = directory.resolve("restored");
        assertThat(archive.run("quoinutl", "backup", "restore", "--data-dir=" + dataDir)
                        .toString())
                .startsWith("exit code 1")
                .contains(problem);
        assertThat(dataDir).doesNotExist();
    }

    @Test
    void restoresTheMemberThatAConfigurationFileDescribes() throws IOException {
        // The archive uses the member's keys, and the restore is not given any other.
        Path keys = Files.writeString(directory.resolve("keys"), "one " + "A".repeat(43) + "=");
        try (Node node = archive.enable(spec)
                        .flag("--encryption-key-file", keys.toString())
                        .flag("--backup-interval", "100ms")
                        .start();
                MemberClient client = client(node)) {
            client.put("key", "TOPSECRET");
            BackupArchive.awaitCurrent(spec);
        }
        Path dataDir = directory.resolve("restored");
        Files.createDirectories(dataDir.resolve("damaged-1"));
        ServerProgram program = new ServerProgram(
                ServerProgram.Kind.QUOIN, ServerProgram.underTest().executable(), false);
        NodeSpec restored = NodeSpec.of(program, dataDir)
                .flag("--wal-dir", dataDir.resolve("log").toString())
                .flag("--encryption-key-file", keys.toString());
        Path file = Files.write(
                directory.resolve("quoin.yaml"),
                List.of(
                        "name: node",
                        "data-dir: " + dataDir,
                        "wal-dir: " + dataDir.resolve("log"),
                        "encryption-key-file: " + keys,
                        "initial-advertise-peer-urls: " + restored.ports().peerUrl(),
                        "backup-url: file://" + directory.resolve("replaced-by-the-flag")));

        archive.run("quoinutl", "backup", "restore", "--config-file=" + file).expectSuccess();

        try (Stream<Path> files = Files.walk(dataDir)) {
            for (Path written : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(written, StandardCharsets.ISO_8859_1)
                                .contains("TOPSECRET"))
                        .as("plaintext in %s", written)
                        .isFalse();
            }
        }
        try (Node node = restored.start();
                MemberClient client = client(node)) {
            assertThat(client.get("key", false)).isEqualTo("TOPSECRET");
        }
    }

    /** Needs the distribution, because the plugin's module layer decides which services the SDK can load. */
    @Test
    void readsTheArchiveWithAWebIdentity() throws IOException {
        String credentials = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult>
            <Credentials><AccessKeyId>from-sts</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
            <SessionToken>session</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration></Credentials>
            <AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/test/test</Arn></AssumedRoleUser>
            </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";
        AtomicReference<String> signature = new AtomicReference<>();
        HttpServer aws = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        aws.createContext("/", exchange -> {
            signature.set(exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = (exchange.getRequestMethod().equals("POST") ? credentials : "<ListBucketResult/>")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        aws.start();
        try {
            String endpoint = "http://127.0.0.1:" + aws.getAddress().getPort();
            Map<String, String> environment = new HashMap<>(S3Server.environment(endpoint));
            environment.put("AWS_ACCESS_KEY_ID", "");
            environment.put("AWS_ENDPOINT_URL_STS", endpoint);
            environment.put("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/test");
            environment.put(
                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                    Files.writeString(directory.resolve("token"), "token").toString());

            assertThat(new BackupArchive("s3://bucket/path", environment)
                            .run("quoinutl", "backup", "list")
                            .errors())
                    .contains("the archive holds no backup");
            assertThat(signature.get()).contains("Credential=from-sts/");
        } finally {
            aws.stop(0);
        }
    }

    @Test
    void revertSkipsKeysThatChangedOrLostTheirLease() {
        try (Node node = spec.flag("--max-txn-ops", "10").start();
                MemberClient client = client(node)) {
            ApiClient api = client.api();
            fill(client, "/app/many/", 200, 10);
            api.call(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(1).setTTL(600).build(),
                    Message.class);
            api.call(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("/app/leased"))
                            .setLease(1)
                            .build(),
                    Message.class);
            client.put("/app/contended", "old");
            long revision = client.put("/app/changed", "old");
            api.call(
                    EtcdMethods.LEASE_REVOKE,
                    LeaseRevokeRequest.newBuilder().setID(1).build(),
                    Message.class);
            api.call(
                    EtcdMethods.KV_DELETE_RANGE,
                    DeleteRangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("/app/many/"))
                            .setRangeEnd(ByteString.copyFromUtf8("/app/many0"))
                            .build(),
                    Message.class);
            Stream.of("/app/contended", "/app/changed", "/app/added", "/other").forEach(key -> client.put(key, "new"));

            String[] revert = {
                "revert",
                "/app/",
                "--to-revision=" + revision,
                "--endpoints=" + node.ports().clientEndpoint()
            };
            assertThat(archive.command("quoinctl", revert)
                            .run("n\n", Eventually.TIMEOUT)
                            .errors())
                    .contains("nothing was changed");
            try (BackgroundCommand command = archive.command("quoinctl", revert).background()) {
                command.output()
                        .awaitLine(
                                "200 to create, 2 to change, 1 to delete, 1 skipped"::equals,
                                Eventually.TIMEOUT,
                                "the plan");
                client.put("/app/contended", "newer");
                command.type("y");
                assertThat(command.output().toEnd(Eventually.TIMEOUT))
                        .contains("! /app/leased: skipped, its lease 0000000000000001 is gone", "reverted 202 key(s)")
                        .anyMatch(line -> line.endsWith("! /app/contended: skipped, it changed meanwhile"));
            }
            assertThat(client.count("/app/", false)).isEqualTo(202);
            assertThat(Stream.of("/app/changed", "/app/contended", "/other").map(key -> client.get(key, false)))
                    .containsExactly("old", "newer", "new");
        }
    }

    @Test
    void revertReadsTheNamedTimelineAlthoughTheClusterHasTheRevision() throws IOException {
        long revision;
        try (Node node = archive.enable(spec).flag("--backup-interval", "100ms").start();
                MemberClient client = client(node)) {
            revision = client.put("/app/a", "archived");
            BackupArchive.awaitCurrent(spec);
        }
        String timeline;
        try (Stream<Path> files = Files.walk(directory.resolve("archive"), 2)) {
            timeline = files.filter(file -> file.endsWith("log"))
                    .map(log -> log.getName(log.getNameCount() - 2).toString())
                    .findFirst()
                    .orElseThrow();
        }
        try (Node node = NodeSpec.of(ServerProgram.underTest(), directory.resolve("other"))
                        .start();
                MemberClient client = client(node)) {
            assertThat(client.put("/app/a", "live")).isEqualTo(revision);
            revert(node, revision, "--backup-flag=timeline=" + timeline);
            assertThat(client.get("/app/a", false)).isEqualTo("archived");
        }
    }

    @Test
    void revertReportsItsDeletionsIfThePutsAreRejectedAndCompletesWhenRepeated() {
        try (Node node = spec.start();
                MemberClient client = client(node)) {
            fill(client, "/app/a/", 199, 10);
            long revision = client.put("/app/a/last", "old");
            client.api()
                    .call(
                            EtcdMethods.KV_DELETE_RANGE,
                            DeleteRangeRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("/app/"))
                                    .setRangeEnd(ByteString.copyFromUtf8("/app0"))
                                    .build(),
                            Message.class);
            fill(client, "/app/junk/", 50, 10);
            QuotaRule.Builder rule = QuotaRule.newBuilder().setPrefix(ByteString.copyFromUtf8("/app/"));
            client.api().call(EtcdMethods.QUOTAS_SET, rule.setMaxKeys(100).build(), Message.class);

            assertThatThrownBy(() -> revert(node, revision))
                    .hasMessageContaining("exit code 1")
                    .hasMessageContaining("stopped after 50 of 250 keys; 50 key(s) stay deleted");

            client.api().call(EtcdMethods.QUOTAS_SET, rule.setMaxKeys(1000).build(), Message.class);
            revert(node, revision);
            assertThat(client.count("/app/a/", false)).isEqualTo(200);
            assertThat(client.count("/app/junk/", false)).isZero();
        }
    }

    private void revert(Node node, long revision, String... flags) {
        String endpoints = "--endpoints=" + node.ports().clientEndpoint();
        Stream<String> words = Stream.of("revert", "/app/", "--to-revision=" + revision, "--yes", endpoints);
        archive.run("quoinctl", Stream.concat(words, Stream.of(flags)).toArray(String[]::new))
                .expectSuccess();
    }

    @Test
    void revertDeletesFirstAndWaitsForTheWriteRate() {
        try (Node node = spec.start();
                MemberClient client = client(node)) {
            fill(client, "/app/a/", 199, 10);
            long revision = client.put("/app/a/last", "old");
            client.api()
                    .call(
                            EtcdMethods.KV_DELETE_RANGE,
                            DeleteRangeRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("/app/"))
                                    .setRangeEnd(ByteString.copyFromUtf8("/app0"))
                                    .build(),
                            Message.class);
            fill(client, "/app/junk/", 200, 10);
            QuotaRule rule = QuotaRule.newBuilder()
                    .setPrefix(ByteString.copyFromUtf8("/app/"))
                    .setMaxKeys(200)
                    .setMaxWritesPerSecond(50)
                    .build();
            client.api().call(EtcdMethods.QUOTAS_SET, rule, Message.class);

            revert(node, revision);

            assertThat(client.count("/app/a/", false)).isEqualTo(200);
            assertThat(client.count("/app/junk/", false)).isZero();
        }
    }

    @Test
    void smallRevertDeletesNothingIfItsPutsAreRejected() {
        try (Node node = spec.start();
                MemberClient client = client(node)) {
            long revision = client.put("/app/changed", "old");
            client.put("/app/changed", "new");
            client.put("/app/added", "new");
            QuotaRule rule = QuotaRule.newBuilder()
                    .setPrefix(ByteString.copyFromUtf8("/app/"))
                    .setMaxBytes(1)
                    .build();
            client.api().call(EtcdMethods.QUOTAS_SET, rule, Message.class);
            String endpoints = "--endpoints=" + node.ports().clientEndpoint();

            assertThat(archive.run("quoinctl", "revert", "/app/", "--to-revision=" + revision, "--yes", endpoints)
                            .toString())
                    .contains("stopped after 0 of 2 keys");
            assertThat(client.get("/app/added", false)).isEqualTo("new");
        }
    }
}
