package dev.quoin.tools.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.node.JsonClient;
import dev.quoin.testkit.node.LaunchedNode;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a kit's member from a copy of the built distribution. */
class ServerLauncherIT {
    @Test
    void memberUsesRaftIfTheDefaultEngineNeedsAnExternalLog(@TempDir Path directory) throws Exception {
        Path server = directory.resolve("server");
        try (Stream<Path> files = Files.list(Path.of("../distribution/target"))) {
            Path built = files.filter(path -> Files.exists(path.resolve("bin/quoin")))
                    .findFirst()
                    .orElseThrow();
            assertThat(new ProcessBuilder("cp", "-a", built.toString(), server.toString())
                            .start()
                            .waitFor())
                    .isZero();
        }
        Path defaults = server.resolve("lib/defaults");
        Files.writeString(defaults, Files.readString(defaults).replace("consensus=raft", "consensus=shared-log"));
        assertThat(defaults).content().contains("shared-log");
        System.setProperty("quoin.check.server", server.toString());
        System.setProperty(
                "quoin.check.plugins",
                Files.createDirectory(directory.resolve("plugins")).toString());
        try (LaunchedNode member = new ServerLauncher()
                        .start(directory.resolve("data"), new MemoryBackendProvider(), List.of(), Set.of());
                JsonClient client = new JsonClient(member.clientUrl())) {
            assertThat(client.put("key", "value")).isEqualTo(200);
        } finally {
            System.clearProperty("quoin.check.server");
            System.clearProperty("quoin.check.plugins");
        }
    }
}
