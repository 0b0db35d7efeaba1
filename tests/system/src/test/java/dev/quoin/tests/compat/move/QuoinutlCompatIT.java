package dev.quoin.tests.compat.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.compat.Servers;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Etcdctl;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same commands on an etcd snapshot with two tools: etcd's etcdutl, and quoinutl under the name etcdutl.
 * Standard output and exit codes must match. Standard error is ignored.
 */
@Tag("gate")
class QuoinutlCompatIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * The commands to compare. SNAPSHOT, TEXT and NONE are placeholders for file paths. DIR stands for a data directory
     * of the tool being run, and NEW for a directory that does not exist.
     */
    private static final List<String> COMMANDS = List.of(
            "version",
            "version more words",
            "snapshot status SNAPSHOT",
            "snapshot status SNAPSHOT -w json",
            "snapshot status SNAPSHOT -w fields",
            "snapshot status SNAPSHOT --write-out=table",
            "snapshot status SNAPSHOT -w protobuf",
            "snapshot status SNAPSHOT -w xml",
            "snapshot status",
            "snapshot status SNAPSHOT SNAPSHOT",
            "snapshot status NONE",
            "snapshot status TEXT",
            "snapshot status --bogus SNAPSHOT",
            "hashkv SNAPSHOT",
            "hashkv SNAPSHOT -w json",
            "hashkv SNAPSHOT -w fields",
            "hashkv SNAPSHOT -w table",
            "hashkv SNAPSHOT -w protobuf",
            "hashkv SNAPSHOT -w xml",
            "hashkv SNAPSHOT --rev 3",
            "hashkv SNAPSHOT --rev=1000",
            "hashkv SNAPSHOT --rev x",
            "hashkv",
            "hashkv NONE",
            "snapshot restore",
            "snapshot restore NONE --data-dir NEW",
            "snapshot restore SNAPSHOT --data-dir NEW --bump-revision 10",
            "snapshot restore SNAPSHOT --data-dir NEW --mark-compacted",
            "snapshot restore SNAPSHOT --data-dir NEW --name x",
            "snapshot restore SNAPSHOT --data-dir DIR",
            "defrag",
            "defrag --data-dir NONE",
            "defrag --data-dir DIR",
            "migrate --data-dir DIR --target-version x",
            "migrate --data-dir DIR --target-version 3.6",
            "migrate --data-dir DIR",
            "completion",
            "completion x",
            "bogus");

    @TempDir
    Path folder;

    @Test
    void outputAndExitCodesMatchEtcdutl() throws IOException {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        Peer peer = Peer.findOfServedVersion().orElseThrow();
        Path theirs = peer.bin().resolve("etcdutl");
        assumeTrue(Files.isExecutable(theirs), "no etcdutl beside the etcd to compare with");
        Path ours = ServerProgram.underTest()
                .executable()
                .resolve("../../compat/bin/etcdutl")
                .normalize();
        save(peer);
        Files.writeString(folder.resolve("text"), "no database, but as long as one might be. ".repeat(500));
        restore(theirs, "theirs");
        restore(ours, "ours");
        List<String> different = new ArrayList<>();
        for (String line : COMMANDS) {
            String expected = run(theirs, line, "theirs");
            String actual = run(ours, line, "ours");
            System.out.println((expected.equals(actual) ? "  same    " : "  DIFFERS ") + line);
            if (!expected.equals(actual)) {
                different.add(line + "\n--- etcdutl\n" + expected + "\n--- ours\n" + actual);
            }
        }
        assertThat(different).isEmpty();
    }

    private void save(Peer peer) {
        try (Node node = Servers.spec(peer.server(), Ports.free(), folder.resolve("etcd"))
                .start()) {
            Etcdctl client = new Etcdctl(peer, node.ports());
            for (int i = 0; i < 5; i++) {
                client.run("put", "key" + i % 3, "value" + i).expectSuccess();
            }
            client.run("snapshot", "save", folder.resolve("snapshot").toString())
                    .expectSuccess();
        }
    }

    private void restore(Path tool, String directory) {
        execute(
                        tool,
                        List.of(
                                "snapshot",
                                "restore",
                                folder.resolve("snapshot").toString(),
                                "--data-dir",
                                folder.resolve(directory).toString()))
                .expectSuccess();
    }

    private String run(Path tool, String line, String directory) {
        List<String> words = new ArrayList<>();
        for (String word : line.split(" ")) {
            words.add(
                    switch (word) {
                        case "SNAPSHOT", "TEXT", "NONE", "NEW" ->
                            folder.resolve(word.toLowerCase(java.util.Locale.ROOT))
                                    .toString();
                        case "DIR" -> folder.resolve(directory).toString();
                        default -> word;
                    });
        }
        CommandResult result = execute(tool, words);
        return result.text().replaceFirst("(etcdutl version: 3\\.\\d+)\\.\\d+", "$1") + "exit code "
                + result.exitCode();
    }

    private static CommandResult execute(Path tool, List<String> words) {
        List<String> all = new ArrayList<>(List.of(tool.toString()));
        all.addAll(words);
        return new Command(all).run("", TIMEOUT);
    }
}
