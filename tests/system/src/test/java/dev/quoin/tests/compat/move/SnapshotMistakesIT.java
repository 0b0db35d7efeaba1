package dev.quoin.tests.compat.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the errors for invalid snapshot files. When quoinutl is invoked as etcdutl, it prints etcd's messages. When it
 * is invoked as quoinutl, its message names the file and the cause.
 */
class SnapshotMistakesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int PAGES = 8 * 512;

    @TempDir
    private Path folder;

    private static void says(String tool, String error, List<String> words) {
        Path executable = ServerProgram.underTest().executable().resolve(tool).normalize();
        List<String> all = new ArrayList<>(List.of(executable.toString()));
        all.addAll(words);
        CommandResult result = new Command(all).run("", TIMEOUT);
        assertThat(result.errors().lines()).as("%s", all).containsExactly("Error: " + error);
        assertThat(result.exitCode()).isEqualTo(1);
    }

    private List<String> restore(Path file) {
        return List.of("snapshot", "restore", file.toString(), "--data-dir=" + folder.resolve("new"));
    }

    private void etcdutl(String error, Path file) {
        says("../../compat/bin/etcdutl", error, restore(file));
        assertThat(folder.resolve("new")).doesNotExist();
    }

    private static String numbers(byte[] bytes) {
        return IntStream.range(0, bytes.length)
                .mapToObj(i -> Integer.toString(Byte.toUnsignedInt(bytes[i])))
                .collect(Collectors.joining(" ", "[", "]"));
    }

    @Test
    void errorsMatchEtcdWhenInvokedAsEtcdutl() throws Exception {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(new byte[PAGES]);
        etcdutl(
                "expected sha256 " + numbers(new byte[32]) + ", got " + numbers(digest),
                Files.write(folder.resolve("changed"), new byte[PAGES + 32]));
        etcdutl(
                "snapshot missing hash but --skip-hash-check=false",
                Files.write(folder.resolve("cut"), new byte[PAGES]));
        Path empty = Files.createFile(folder.resolve("empty"));
        etcdutl("seek " + empty + ": invalid argument", empty);
        Path none = folder.resolve("none");
        etcdutl("open " + none + ": no such file or directory", none);
        says(
                "../../compat/bin/etcdutl",
                "stat " + none + ": no such file or directory",
                List.of("snapshot", "status", none.toString()));
        says(
                "../../compat/bin/etcdutl",
                "data-dir \"" + folder + "\" not empty or could not be read",
                List.of("snapshot", "restore", none.toString(), "--data-dir=" + folder));
    }

    @Test
    void helpUsesInvokedToolName() {
        Path tool = ServerProgram.underTest().executable().resolveSibling("quoinutl");
        CommandResult help = new Command(List.of(tool.toString(), "--help")).run("", TIMEOUT);
        assertThat(help.expectSuccess().text())
                .contains("quoinutl migrate --from-dir DIR --to-dir DIR [--to-backend NAME] [--to-consensus NAME]\n")
                .contains("quoinutl log dump --data-dir DIR")
                .doesNotContain("quoin utl");
    }

    @Test
    void reportsCompressedSnapshot() throws IOException {
        Path gzip = folder.resolve("snapshot.db.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(gzip))) {
            out.write(new byte[PAGES]);
        }
        Path zstd = Files.write(folder.resolve("snapshot.db"), new byte[] {0x28, (byte) 0xB5, 0x2F, (byte) 0xFD, 0});
        says("../quoinutl", gzip + " is compressed or archived (gzip): unpack it first", restore(gzip));
        says("../quoinutl", zstd + " is compressed or archived (zstd): unpack it first", restore(zstd));
        says(
                "../quoinutl",
                gzip + " is compressed or archived (gzip): unpack it first",
                List.of("hashkv", gzip.toString()));
        says(
                "../quoinutl",
                gzip + " is compressed or archived (gzip): unpack it first",
                List.of("snapshot", "status", gzip.toString()));
    }
}
