package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an offline command on a volume that fills names the cause, keeps its source, and can be repeated. */
class ToolsOnFullDiskIT {
    /** The free space of each attempt. All are too small for the data. */
    private static final List<String> FREE_KIB =
            List.of(System.getProperty("quoin.tools.free-kib", "20000").split(","));

    private static final String KEYS = " --encryption-key-file=FROM/keys";

    @TempDir
    static Path sources;

    @TempDir
    Path target;

    @BeforeAll
    static void createSources() throws IOException {
        Files.writeString(sources.resolve("keys"), "test " + Base64.getEncoder().encodeToString(new byte[32]) + "\n");
        Files.setPosixFilePermissions(sources.resolve("keys"), Set.of(PosixFilePermission.OWNER_READ));
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), sources.resolve("data"))
                .flag("--backup-url", "file://" + sources.resolve("archive"));
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            assertThat(new Ledger(40_000).put(client, 1000)).isNull();
            run("backup base --backup-url=file://FROM/archive", sources).expectSuccess();
            run(
                            "quoinctl",
                            "snapshot save TO/encrypted-snapshot --encrypt-with=FROM/keys --endpoints="
                                    + node.ports().clientUrl(),
                            sources)
                    .expectSuccess();
            node.terminate();
        }
        run("snapshot save TO/snapshot --data-dir=FROM/data", sources).expectSuccess();
        run("export --data-dir=FROM/data --to-etcd=TO/etcd", sources).expectSuccess();
        run("import --from-etcd=FROM/etcd --data-dir=TO/encrypted" + KEYS, sources)
                .expectSuccess();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot restore FROM/snapshot --data-dir=TO/new",
                "snapshot restore FROM/snapshot --data-dir=TO/new --backend=lmdb --lmdb-memtable-size=1MiB",
                "snapshot restore FROM/snapshot --data-dir=TO/new --backend=mapdb --mapdb-memtable-size=1MiB",
                "snapshot save TO/new --data-dir=FROM/data",
                "import --from-etcd=FROM/etcd --data-dir=TO/new",
                "export --data-dir=FROM/data --to-etcd=TO/new",
                "migrate --from-dir=FROM/data --to-dir=TO/new --to-backend=lmdb",
                "backup restore --backup-url=file://FROM/archive --data-dir=TO/new",
                "backup verify --backup-url=file://FROM/archive --scratch-dir=TO",
                "backup save TO/new --backup-url=file://FROM/archive --scratch-dir=TO",
            })
    void failsIfTheDataDoesNotFit(String command) throws IOException {
        failsAndCanBeRepeated(command, FREE_KIB);
    }

    @Test
    void failsIfTheReplayDoesNotFit() throws IOException {
        failsAndCanBeRepeated("backup get fill/00000001 --backup-url=file://FROM/archive --scratch-dir=TO", FREE_KIB);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot restore FROM/encrypted-snapshot --decrypt-with=FROM/keys --data-dir=TO/new",
                "snapshot save TO/new --data-dir=FROM/encrypted",
                "import --from-etcd=FROM/etcd --data-dir=TO/new",
                "export --plaintext --data-dir=FROM/encrypted --to-etcd=TO/new",
                "migrate --from-dir=FROM/encrypted --to-dir=TO/new --to-backend=lmdb",
                "backup restore --backup-url=file://FROM/archive --data-dir=TO/new",
            })
    void failsIfEncryptedDataDoesNotFit(String command) throws IOException {
        failsAndCanBeRepeated(command + KEYS, FREE_KIB);
    }

    /** Defragmentation may succeed with little space. */
    @ParameterizedTest
    @CsvSource({"rocksdb, false", "rocksdb, true", "lmdb, false", "lmdb, true", "mapdb, false"})
    void defragKeepsTheData(String backend, boolean encrypted) {
        Optional<SmallDisk> mounted = SmallDisk.mount(target, 256);
        assumeTrue(mounted.isPresent(), SmallDisk.NOT_ALLOWED);
        try (SmallDisk disk = mounted.get()) {
            NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), target.resolve("data"))
                    .flag("--backend", backend);
            if (encrypted) {
                spec.flag("--encryption-key-file", sources.resolve("keys").toString());
            }
            Ledger ledger = new Ledger(40_000);
            try (Node node = spec.start();
                    ApiClient client = node.client()) {
                assertThat(ledger.put(client, 400)).isNull();
                ledger.delete(client, 100);
                Ledger.compact(client);
                node.terminate();
            }
            String defrag = "defrag --data-dir=TO/data" + (encrypted ? KEYS : "");
            for (long freeKib : List.of(0L, 200L, 5000L)) {
                disk.leave(freeKib << 10);
                CommandResult result = run(defrag, target);
                if (result.exitCode() != 0) {
                    assertNamesCause(result, Long.toString(freeKib));
                }
                disk.free();
            }
            run(defrag, target).expectSuccess();
            try (Node node = spec.start();
                    ApiClient client = node.client()) {
                ledger.check(client);
            }
        }
    }

    @Test
    void failsIfTheLogDoesNotFit(@TempDir Path data) throws IOException {
        failsAndCanBeRepeated("snapshot restore FROM/snapshot --wal-dir=TO/log --data-dir=" + data, List.of("8"));
    }

    private void failsAndCanBeRepeated(String command, List<String> freeKib) throws IOException {
        Optional<SmallDisk> mounted = SmallDisk.mount(target, 256);
        assumeTrue(mounted.isPresent(), SmallDisk.NOT_ALLOWED);
        Map<Path, Integer> before = hashesOfSources();
        try (SmallDisk disk = mounted.get()) {
            for (String free : freeKib) {
                disk.leave(Long.parseLong(free) << 10);
                assertNamesCause(run(command, target), free);
                disk.free();
            }
            assertThat(hashesOfSources()).isEqualTo(before);
            run(command, target).expectSuccess();
        }
    }

    private static void assertNamesCause(CommandResult result, String freeKib) {
        assertThat(result.exitCode()).as("%s KiB: %s", freeKib, result).isOne();
        assertThat(result.errors())
                .as("%s KiB", freeKib)
                .containsPattern("Error: .*([Nn]o space left|but its volume has)")
                .doesNotContain("\tat ");
    }

    private static Map<Path, Integer> hashesOfSources() throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }

    private static CommandResult run(String command, Path to) {
        return run("quoinutl", command, to);
    }

    private static CommandResult run(String tool, String command, Path to) {
        List<String> words = new ArrayList<>();
        words.add(ServerProgram.underTest().executable().resolveSibling(tool).toString());
        for (String word : command.split(" ", -1)) {
            words.add(
                    word.contains("FROM")
                            ? word.replace("FROM", sources.toString())
                            : word.replaceFirst("(?<=^|=)TO", to.toString()));
        }
        // With a larger budget, all data would fit into the memtables, and no commit would wait.
        return new Command(words).with("QUOIN_MEMORY", "256MiB").run("", Duration.ofMinutes(2));
    }
}
