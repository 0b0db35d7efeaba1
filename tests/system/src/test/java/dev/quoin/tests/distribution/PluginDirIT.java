package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests loading plugins from a directory outside the distribution. */
class PluginDirIT {
    private static final String SERVICE = "META-INF/services/dev.quoin.api.storage.StorageBackendProvider";

    @TempDir
    private Path directory;

    private Path plugins;

    @BeforeEach
    void make() throws IOException {
        plugins = Files.createDirectory(directory.resolve("plugins"));
    }

    @Test
    void loadsPluginFromPluginDir() throws Exception {
        Path jar = treemap();
        Outcome listed = Outcome.of(Tree.built().command("plugins", "--plugin-dir=" + plugins));
        assertThat(listed.errors()).isEmpty();
        assertThat(listed.output()).containsPattern("backend +treemap +- +- +" + jar);
        ProcessBuilder command = Tree.built()
                .command("--plugin-dir", plugins.toString(), "--backend=treemap", "--data-dir=" + directory + "/data");
        try (RunningNode node = RunningNode.start(command)) {
            node.put("a", "1");
            assertThat(node.range("a", "").getCount()).isEqualTo(1);
        }
    }

    @Test
    void readsPluginDirFromVariableAndFile() throws Exception {
        treemap();
        ProcessBuilder byVariable = Tree.built().command("plugins");
        byVariable.environment().put("QUOIN_PLUGIN_DIR", plugins.toString());
        assertThat(Outcome.of(byVariable).output()).containsPattern("backend +treemap ");
        Path file = Files.writeString(
                directory.resolve("quoin.yaml"), "plugin-dir: \"" + plugins + "\" # ours\nbackend: treemap\n");
        Outcome byFile = Outcome.of(Tree.built().command("config", "--check", "--config-file=" + file));
        assertThat(byFile.messages()).isEmpty();
        assertThat(byFile.exitCode()).isZero();
    }

    @Test
    void reportsIncompletePlugin() throws Exception {
        byte[] whole = Files.readAllBytes(treemap());
        Files.write(plugins.resolve("treemap.jar"), Arrays.copyOf(whole, whole.length / 2));
        assertThat(said(plugins))
                .startsWith("quoin: plugin " + plugins + "/treemap.jar: treemap.jar is not a valid jar (")
                .endsWith("): copy it again");
        Files.delete(plugins.resolve("treemap.jar"));
        Files.createDirectory(plugins.resolve("empty"));
        assertThat(said(plugins))
                .isEqualTo("quoin: plugin " + plugins
                        + "/empty contains no jar: put the plugin's jars there, or remove it");
    }

    @Test
    void reportsMissingPluginDir() throws Exception {
        assertThat(said(directory.resolve("none")))
                .isEqualTo(
                        "quoin: there is no plugin directory " + directory + "/none: create it or omit --plugin-dir");
    }

    private static String said(Path plugins) throws Exception {
        Outcome outcome = Outcome.of(Tree.built().command("plugins", "--plugin-dir=" + plugins));
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.messages()).hasSize(1);
        return outcome.messages().getFirst();
    }

    private Path treemap() throws IOException {
        return PluginBuild.in(directory)
                .source("com/example/treemap/TreeMapBackend.java")
                .source("com/example/treemap/TreeMapCursor.java")
                .source("com/example/treemap/TreeMapProvider.java")
                .text(SERVICE, "com.example.treemap.TreeMapProvider\n")
                .jar(plugins.resolve("treemap.jar"));
    }
}
