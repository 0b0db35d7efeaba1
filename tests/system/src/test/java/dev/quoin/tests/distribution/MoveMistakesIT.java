package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that import, export and restore report each mistake in one line and change no files. */
class MoveMistakesIT {
    private final Tree tree = Tree.built();

    @TempDir
    private Path directory;

    @Test
    void rejectsInvalidArguments() throws Exception {
        refused("usage: quoin utl migrate | log dump | snapshot restore", 2);
        refused("unknown argument \"moove\"", 2, "moove");
        refused("usage: quoin utl", 2, "snapshot");
        refused("snapshot restore requires exactly one argument", 2, "snapshot", "restore");
        refused(
                "--mark-compacted required if --revision-bump > 0",
                2,
                "snapshot",
                "restore",
                "x",
                "--bump-revision=0",
                "--mark-compacted");
        refused("--from-etcd must be given", 2, "import", "--data-dir=x");
        refused(
                "invalid value \"2.3\" for --etcd-version",
                2,
                "export",
                "--data-dir=x",
                "--to-etcd=y",
                "--etcd-version=2.3");
        refused("unsupported output format", 1, "snapshot", "status", "x", "-w", "xml");
        refused("unknown backend \"none\"", 1, "snapshot", "restore", "x", "--backend=none");
        refused(
                "couldn't find local name \"me\"",
                1,
                "snapshot",
                "restore",
                "x",
                "--name=me",
                "--initial-cluster=you=http://h:1");
    }

    @Test
    void rejectsInvalidFiles() throws Exception {
        Path none = directory.resolve("none");
        refused("cannot access file " + none + ": no such file or directory", 1, "snapshot", "status", none.toString());
        Path text =
                Files.writeString(directory.resolve("text"), "no database, but as long as one might be. ".repeat(500));
        refused(text + ": page 0: magic is", 1, "snapshot", "status", text.toString());
        refused(text + ": page 0: magic is", 1, "hashkv", text.toString());
        Path target = directory.resolve("target");
        refused(
                text + ": snapshot missing hash but --skip-hash-check=false",
                1,
                "snapshot",
                "restore",
                text.toString(),
                "--data-dir=" + target);
        Path hashed = Files.write(directory.resolve("hashed"), new byte[8 * 512 + 32]);
        refused(
                hashed + ": expected sha256 00000000",
                1,
                "snapshot",
                "restore",
                hashed.toString(),
                "--data-dir=" + target);
        refused(
                text + ": page 0: magic is",
                1,
                "snapshot",
                "restore",
                text.toString(),
                "--skip-hash-check",
                "--data-dir=" + target);
        Path packed = directory.resolve("packed");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(new byte[8192]);
        }
        String unpack = packed + " is compressed or archived (gzip): unpack it first";
        refused(unpack, 1, "snapshot", "restore", packed.toString(), "--data-dir=" + target);
        refused(unpack, 1, "snapshot", "status", packed.toString());
        assertThat(names(directory)).containsExactlyInAnyOrder("text", "hashed", "packed");
    }

    @Test
    void rejectsInvalidDirectories() throws Exception {
        Path full = Files.createDirectory(directory.resolve("full"));
        Files.writeString(full.resolve("mine"), "precious");
        String target = "--data-dir=" + full;
        refused("--data-dir " + full + " is not empty", 1, "snapshot", "restore", "x", target);
        Path empty = Files.createDirectory(directory.resolve("empty"));
        refused("--data-dir " + full + " is not empty", 1, "import", "--from-etcd=" + empty, target);
        refused(
                empty + ": is not an etcd data directory, expected member/snap/db in it",
                1,
                "import",
                "--from-etcd=" + empty,
                "--data-dir=" + directory.resolve("new"));
        refused(empty + " is not a Quoin data directory", 1, "export", "--data-dir=" + empty, "--to-etcd=" + full);
        assertThat(names(full)).containsExactly("mine");
        assertThat(names(directory)).containsExactlyInAnyOrder("full", "empty");
    }

    private static List<String> names(Path directory) throws Exception {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private void refused(String message, int code, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of("utl"));
        words.addAll(List.of(arguments));
        Outcome outcome = Outcome.of(tree.command(words.toArray(String[]::new)));
        assertThat(outcome.messages()).singleElement().asString().contains(message);
        assertThat(outcome.exitCode()).isEqualTo(code);
        assertThat(outcome.output()).isEmpty();
    }
}
