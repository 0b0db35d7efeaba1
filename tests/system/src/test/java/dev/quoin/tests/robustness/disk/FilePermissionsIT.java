package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that offline tools leave a data directory usable, and that a permission error is not taken for damage. */
class FilePermissionsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int OTHER_USER = 65_534;

    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"rocksdb,false", "rocksdb,true", "lmdb,false", "mapdb,false"})
    void snapshotSaveChangesNoFile(String backend, boolean encrypted) throws IOException {
        NodeSpec spec = spec().flag("--backend", backend);
        List<String> save = new ArrayList<>(
                List.of("snapshot", "save", directory.resolve("saved").toString()));
        String key = "k1 " + "A".repeat(43) + "=\n";
        if (encrypted) {
            spec.flag(
                    "--encryption-key-file",
                    Files.writeString(directory.resolve("keys"), key).toString());
            // A member would re-encrypt its store with the first of these keys.
            save.add("--encryption-key-file="
                    + Files.writeString(directory.resolve("rotated"), "k2 " + "E".repeat(43) + "=\n" + key));
        }
        fill(spec);
        Map<Path, Integer> before = contents();

        assertThat(tool(save).text()).contains("revision 11");

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void snapshotSaveIncludesWritesThatAreOnlyInTheLog() {
        try (Node node = spec().start();
                ApiClient client = node.client()) {
            assertThat(new Ledger(100).put(client, 10)).isNull();
            node.kill();
        }

        assertThat(tool(List.of("snapshot", "save", directory.resolve("saved").toString()))
                        .text())
                .contains("revision 11");
    }

    @Test
    void defragmentationByRootKeepsOwner() throws IOException {
        Assumptions.assumeTrue(IS_ROOT, "only root can change owners");
        fill(spec());
        giveToOtherUser();

        tool(List.of("defrag"));

        for (Path file : files()) {
            assertThat(Files.getAttribute(file, "unix:uid")).as("%s", file).isEqualTo(OTHER_USER);
        }
    }

    @Test
    void unreadableFileIsNotDamage() throws IOException {
        NodeSpec spec = spec();
        Optional<Command> start = spec.command().unprivileged();
        Assumptions.assumeTrue(start.isPresent(), "root cannot drop its privileges");
        fill(spec);
        if (IS_ROOT) {
            giveToOtherUser();
        }
        for (String name : List.of("MANIFEST-", ".sst")) {
            List<Path> unreadable = files().stream()
                    .filter(file -> file.toString().contains(name))
                    .toList();
            setPermissions(unreadable, "---------");
            CommandResult result = start.get().run("", TIMEOUT);
            setPermissions(unreadable, "rw-------");

            assertThat(result.errors().lines().toList().getLast())
                    .contains(name)
                    .containsIgnoringCase("permission denied")
                    .doesNotContain("damaged", "orrupt");
        }
    }

    private static void setPermissions(List<Path> files, String permissions) throws IOException {
        for (Path file : files) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        }
    }

    private void giveToOtherUser() throws IOException {
        Files.setAttribute(directory, "unix:uid", OTHER_USER);
        for (Path file : files()) {
            Files.setAttribute(file, "unix:uid", OTHER_USER);
        }
    }

    private NodeSpec spec() {
        return NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"));
    }

    private static void fill(NodeSpec spec) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            assertThat(new Ledger(100).put(client, 10)).isNull();
            node.terminate();
        }
    }

    private CommandResult tool(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        words.addFirst(ServerProgram.underTest()
                .executable()
                .resolveSibling("quoinutl")
                .toString());
        words.add("--data-dir=" + directory.resolve("data"));
        return new Command(words).run("", TIMEOUT).expectSuccess();
    }

    private Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        for (Path file : files()) {
            hashes.put(
                    directory.relativize(file),
                    Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
        }
        // LMDB coordinates its readers through this file, which holds no data.
        hashes.keySet().removeIf(file -> file.endsWith("lock.mdb"));
        return hashes;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("data"))) {
            return files.toList();
        }
    }
}
