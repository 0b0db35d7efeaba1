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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfflineSnapshotIT {
    @Test
    void failsIfTheLogCannotBeReplayedIntoTheScratchDirectory(@TempDir Path directory) throws IOException {
        Path data = directory.resolve("data");
        Path saved = directory.resolve("saved");
        try (Node node = NodeSpec.of(ServerProgram.underTest(), data).start();
                ApiClient client = node.client()) {
            assertThat(new Ledger(100).put(client, 10)).isNull();
            node.kill();
        }

        CommandResult result =
                save(saved, "--data-dir=" + data, "--scratch-dir=" + Files.createFile(directory.resolve("file")));

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains("cannot replay the log");
        assertThat(saved).doesNotExist();
    }

    /** Scripts for earlier builds pass no {@code --wal-dir}, and lose nothing if the member stopped gracefully. */
    @Test
    void warnsIfTheLogIsElsewhere(@TempDir Path directory) {
        Path data = directory.resolve("data");
        try (Node node = NodeSpec.of(ServerProgram.underTest(), data)
                        .flag("--wal-dir", directory.resolve("wal").toString())
                        .start();
                ApiClient client = node.client()) {
            assertThat(new Ledger(100).put(client, 10)).isNull();
            node.terminate();
        }

        CommandResult result =
                save(directory.resolve("saved"), "--data-dir=" + data).expectSuccess();

        assertThat(result.text()).contains("revision 11");
        assertThat(result.errors()).contains("may lack the newest writes", "--wal-dir");
    }

    private static CommandResult save(Path file, String... flags) {
        String tool = ServerProgram.underTest()
                .executable()
                .resolveSibling("quoinutl")
                .toString();
        List<String> words = new ArrayList<>(List.of(tool, "snapshot", "save", file.toString()));
        words.addAll(List.of(flags));
        return new Command(words).run("", Duration.ofSeconds(60));
    }
}
