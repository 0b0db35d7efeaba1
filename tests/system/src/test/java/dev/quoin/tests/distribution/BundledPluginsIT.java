package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a flag is enough to use a bundled plugin, and that the plugins that are not selected have no effect. */
class BundledPluginsIT {
    @TempDir
    private Path directory;

    @AfterEach
    void unlink() throws IOException {
        Tree.unlink(directory);
    }

    @Test
    void grpcJavaServesClients() throws Exception {
        try (RunningNode node = RunningNode.start(Tree.built().command("--transport=grpcjava", dataDir()))) {
            assertThat(node.put("a", "1")).isEqualTo(2);
        }
    }

    /**
     * The log service is unreachable. The resulting error shows that the plugin's client library runs, and that the
     * library's log messages go to the member's log.
     */
    @ParameterizedTest
    @CsvSource({
        "postgres, --postgres-url=postgresql://quoin@%s/quoin, PostgreSQL at",
        "kafka, --kafka-servers=%s, Kafka at"
    })
    void logPluginRunsItsClient(String name, String flag, String error) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Process member = Tree.built()
                    .command(
                            "--consensus=shared-log",
                            "--log=" + name,
                            flag.formatted("127.0.0.1:" + silent.getLocalPort()),
                            "--" + name + "-timeout=2s",
                            "--listen-peer-urls=http://127.0.0.1:0",
                            "--listen-client-urls=http://127.0.0.1:0",
                            "--advertise-client-urls=http://127.0.0.1:2379",
                            dataDir())
                    .start();
            try {
                List<String> before = member.errorReader()
                        .lines()
                        .takeWhile(line -> !line.contains(error))
                        .toList();
                assertThat(before).allMatch(line -> line.startsWith("{")).noneMatch(line -> line.contains("values:"));
                assertThat(member.isAlive()).as(before.toString()).isTrue();
            } finally {
                member.destroyForcibly().waitFor();
            }
        }
    }

    /** Loading a damaged plugin would fail, so a successful start shows that none was opened. */
    @Test
    void startOpensOnlySelectedPlugins() throws Exception {
        Tree tree = Tree.copyTo(directory.resolve("quoin"));
        for (String name : List.of("postgres", "kafka", "grpcjava", "v2", "lmdb", "mapdb", "oidc", "otel")) {
            Files.delete(tree.plugin(name));
            Files.writeString(Files.createDirectory(tree.plugin(name)).resolve("damaged.jar"), "not a jar");
        }
        // Use two settings that the server does not know at first, and that must not make it open every plugin. The
        // first is --console, whose plugin the launcher does not load. The second is a variable that Kubernetes sets
        // for a service named quoin.
        ProcessBuilder command = tree.command("--console", dataDir());
        command.environment().put("QUOIN_SERVICE_PORT", "2379");
        try (RunningNode node = RunningNode.start(command)) {
            assertThat(node.put("a", "1")).isEqualTo(2);
        }
    }

    @Test
    void rejectsVariableOfUnselectedPlugin() throws Exception {
        ProcessBuilder command = Tree.built().command("config", "--check");
        command.environment().put("QUOIN_KAFKA_TOPIC", "events");
        assertThat(Outcome.of(command).errors()).contains("its plugin kafka is not selected");
    }

    /**
     * A copy must be recognized in two places. The launcher recognizes it by its directory name, and the server
     * recognizes it by its module name.
     */
    @ParameterizedTest
    @CsvSource({"grpcjava", "renamed"})
    void copyInPluginDirReplacesBundledPlugin(String name) throws Exception {
        Path copy = Files.createDirectories(directory.resolve("plugins").resolve(name));
        for (Path jar : Tree.list(Tree.built().plugin("grpcjava"))) {
            Files.copy(jar, copy.resolve(jar.getFileName()));
        }
        String pluginDir = "--plugin-dir=" + copy.getParent();
        assertThat(Outcome.of(Tree.built().command("plugins", pluginDir)).output())
                .contains(copy + "/quoin-transport-grpcjava")
                .doesNotContain(" plugins/grpcjava/");
        try (RunningNode node = RunningNode.start(Tree.built().command(pluginDir, "--transport=grpcjava", dataDir()))) {
            assertThat(node.put("a", "1")).isEqualTo(2);
            assertThat(node.log())
                    .anyMatch(line -> line.contains("replaces the bundled plugin") && line.contains(copy.toString()));
        }
    }

    /** A third-party protocol gets the same access to the shared port as this copy of a bundled one. */
    @Test
    void protocolInPluginDirSharesTheClientPort() throws Exception {
        Path copy = Files.createDirectories(directory.resolve("plugins/grpc"));
        for (Path jar : Tree.list(Tree.built().plugin("grpc"))) {
            Files.copy(jar, copy.resolve(jar.getFileName()));
        }
        try (RunningNode node =
                RunningNode.start(Tree.built().command("--plugin-dir=" + copy.getParent(), dataDir()))) {
            assertThat(node.put("a", "1")).isEqualTo(2);
            assertThat(node.log())
                    .anyMatch(line -> line.contains("replaces the bundled plugin"))
                    .anyMatch(line -> line.contains("grpc+http"));
        }
    }

    private String dataDir() {
        return "--data-dir=" + directory.resolve("data");
    }
}
