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

        CommandResult result = new Command(List.of(
                        ServerProgram.underTest()
                                .executable()
                                .resolveSibling("quoinutl")
                                .toString(),
                        "snapshot",
                        "save",
                        saved.toString(),
                        "--data-dir=" + data,
                        "--scratch-dir=" + Files.createFile(directory.resolve("file"))))
                .run("", Duration.ofSeconds(60));

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains("cannot replay the log");
        assertThat(saved).doesNotExist();
    }
}
