package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that tools refuse to write a database that does not fit, before they fill a volume that a member may use. */
class ToolSpaceIT {
    @TempDir
    Path directory;

    @Test
    void snapshotAndExportNameTheSpaceThatTheyNeed() {
        Optional<SmallDisk> mounted = SmallDisk.mount(directory.resolve("small"), 16);
        assumeTrue(mounted.isPresent(), SmallDisk.NOT_ALLOWED);
        Path data = directory.resolve("data");
        try (SmallDisk disk = mounted.get()) {
            disk.take(12);
            String file = disk.directory().resolve("saved").toString();
            CommandResult save;
            try (Node node = NodeSpec.of(ServerProgram.underTest(), data).start();
                    ApiClient client = node.client()) {
                assertThat(new Ledger(100_000).put(client, 80)).isNull();
                save = run("quoinctl", "--endpoints=" + node.ports().clientEndpoint(), "snapshot", "save", file);
                node.terminate();
            }
            String[] export = {
                "export", "--data-dir=" + data, "--to-etcd=" + disk.directory().resolve("new")
            };
            assertThat(List.of(save, run("quoinutl", export))).allSatisfy(result -> {
                assertThat(result.exitCode()).isNotZero();
                assertThat(result.errors()).containsPattern("needs [89] MiB, but its volume has [34] MiB free");
            });
            run("quoinutl", "snapshot", "save", directory.resolve("intact").toString(), "--data-dir=" + data)
                    .expectSuccess();
        }
    }

    private static CommandResult run(String tool, String... arguments) {
        List<String> words = new ArrayList<>();
        words.add(ServerProgram.underTest().executable().resolveSibling(tool).toString());
        words.addAll(List.of(arguments));
        return new Command(words).run("", Duration.ofSeconds(60));
    }
}
