package dev.quoin.tests.robustness.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that all data written by released versions can still be read.
 *
 * <p>{@code -Dquoin.released.keep=NAME} first creates fixtures under that name, using the distribution in
 * {@code -Dquoin.former=FOLDER}.
 */
@Tag("gate")
class ReleasedDataIT {
    private static final Path RELEASES = Path.of("src/test/resources/released").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String KEEP_HISTORY = "--bump-revision=0";

    @TempDir
    Path directory;

    private final ServerProgram today = ServerProgram.underTest();

    @BeforeAll
    static void keep(@TempDir Path work) throws IOException {
        String name = System.getProperty("quoin.released.keep");
        if (name != null) {
            new FixtureWriter(Path.of(System.getProperty("quoin.former")), work, RELEASES.resolve(name)).writeAll();
        }
    }

    @ParameterizedTest
    @MethodSource("directories")
    void aDirectoryOpens(Path archive) throws IOException {
        String name = archive.getFileName().toString().replace(".tar.gz", "");
        new Command(List.of("tar", "-xzf", archive.toString(), "-C", directory.toString()))
                .run("", TIMEOUT)
                .expectSuccess();
        NodeSpec spec = spec(archive.getParent(), directory.resolve(name), name);
        verify(spec, Files.readString(archive.resolveSibling(name + ".hash")).strip());
    }

    @ParameterizedTest
    @MethodSource("backups")
    void aBackupIsRestored(Path backup) throws IOException {
        Path restored = directory.resolve("restored");
        boolean encrypted = backup.toString().contains("encrypted");
        Stream<String> keys = encrypted
                ? Stream.of("--decrypt-with=" + backup.resolveSibling(FixtureWriter.KEYS), "--plaintext")
                : Stream.of();
        new Command(Stream.concat(
                                Stream.of(
                                        tool("quoinutl"),
                                        "snapshot",
                                        "restore",
                                        backup.toString(),
                                        KEEP_HISTORY,
                                        "--data-dir=" + restored),
                                keys)
                        .toList())
                .run("", TIMEOUT)
                .expectSuccess();
        verify(
                NodeSpec.of(today, restored).flag("--name", "default").without("--initial-cluster"),
                Files.readString(backup.resolveSibling("rocksdb.hash")).strip());
    }

    @ParameterizedTest
    @MethodSource("archives")
    void restoresAContinuousBackupWithEqualHashes(Path packed) throws IOException {
        new Command(List.of("tar", "-xzf", packed.toString(), "-C", directory.toString()))
                .run("", TIMEOUT)
                .expectSuccess();
        String url = "--backup-url=file://" + directory.resolve(FixtureWriter.ARCHIVE);
        Path restored = directory.resolve("restored");
        new Command(List.of(tool("quoinutl"), "backup", "verify", url))
                .run("", TIMEOUT)
                .expectSuccess();
        new Command(List.of(tool("quoinutl"), "backup", "restore", url, KEEP_HISTORY, "--data-dir=" + restored))
                .run("", TIMEOUT)
                .expectSuccess();
        String hash = Files.readString(packed.resolveSibling(FixtureWriter.ARCHIVE + ".hash"));
        NodeSpec spec = NodeSpec.of(today, restored).flag("--name", "default").without("--initial-cluster");
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            assertThat(Content.hash(client)).isEqualTo(hash.strip());
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void aRecordingIsReplayed(Path recording) {
        try (Node node = NodeSpec.of(today, directory.resolve("target")).start()) {
            new Command(List.of(
                            tool("quoinctl"),
                            "--endpoints=" + node.ports().clientEndpoint(),
                            "replay",
                            "--speed=0",
                            recording.toString()))
                    .run("", TIMEOUT)
                    .expectSuccess();
        }
    }

    private NodeSpec spec(Path release, Path data, String name) {
        NodeSpec spec = NodeSpec.of(today, data).without("--initial-cluster");
        if (name.equals(FixtureWriter.MEMBER)) {
            // The archived member belongs to a cluster whose other members are not running, so force a new cluster.
            return spec.flag("--name", name)
                    .flag("--force-new-cluster", "true")
                    .flag("--force-new-cluster-bump-amount", "0");
        }
        spec.flag("--backend", name.replace(FixtureWriter.ENCRYPTED, ""));
        return name.endsWith(FixtureWriter.ENCRYPTED)
                ? spec.flag(
                        "--encryption-key-file",
                        release.resolve(FixtureWriter.KEYS).toString())
                : spec;
    }

    private static void verify(NodeSpec spec, String hash) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            assertThat(Content.hash(client)).isEqualTo(hash);
            Content.verify(client);
        }
    }

    private String tool(String name) {
        return today.executable().resolveSibling(name).toString();
    }

    static List<Path> directories() throws IOException {
        return files(".tar.gz");
    }

    static List<Path> backups() throws IOException {
        return files(".db");
    }

    static List<Path> archives() throws IOException {
        return files(".tgz");
    }

    static List<Path> recordings() throws IOException {
        return files(".jsonl");
    }

    private static List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(RELEASES, 2)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }
}
