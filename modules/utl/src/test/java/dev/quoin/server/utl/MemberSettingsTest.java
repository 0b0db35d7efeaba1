package dev.quoin.server.utl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.ToolArguments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberSettingsTest {
    private static final Map<String, String> VARIABLES = Map.of(
            "QUOIN_NAME", "m1",
            "ETCD_DATA_DIR", "/data",
            "QUOIN_BACKEND", "lmdb",
            "QUOIN_ENCRYPTION_KEY_FILE", "/keys",
            "QUOIN_INITIAL_ADVERTISE_PEER_URLS", "http://127.0.0.1:1",
            "QUOIN_MAX_TXN_OPS", "invalid");

    private final PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    private final PluginCatalog plugins =
            PluginCatalog.ofProgram(MemberSettingsTest.class.getClassLoader(), List.of(), Map.of());
    private final ToolContext with = new ToolContext(plugins, out, out);

    private ToolArguments read(String... words) {
        return ToolArguments.read(Utl.commands(plugins, out), "quoinutl", List.of(words));
    }

    @Test
    void restoreOfTestMemberIgnoresDistributionDefaults() {
        PluginCatalog assembled = PluginCatalog.ofProgram(
                MemberSettingsTest.class.getClassLoader(), List.of(), Map.of("encryption-key-file", "/keys"));
        ToolContext context = new ToolContext(assembled, out, out);
        ToolArguments given = read("backup", "restore");
        MemberSettings.apply(context, given, Map.of("_QUOIN_TRAINING", "true"));
        assertThat(given.text("encryption-key-file")).isEmpty();
        MemberSettings.apply(context, given, Map.of());
        assertThat(given.text("encryption-key-file")).isEqualTo("/keys");
    }

    @Test
    void backupRestoreTakesTheMemberFromVariables() {
        ToolArguments given = read("backup", "restore");
        MemberSettings.apply(with, given, VARIABLES);
        assertThat(NewCluster.read(given, BumpFlags.QUOIN).dataDir()).isEqualTo(Path.of("/data"));
        assertThat(given.text("initial-cluster")).isEqualTo("m1=http://127.0.0.1:1");
        assertThat(given.text("backend")).isEqualTo("lmdb");
        assertThat(given.text("encryption-key-file")).isEqualTo("/keys");
    }

    @Test
    void flagsTakePrecedence() {
        ToolArguments given = read("backup", "restore", "--data-dir=/other", "--encryption-key-command=true");
        MemberSettings.apply(with, given, VARIABLES);
        assertThat(given.text("data-dir")).isEqualTo("/other");
        assertThat(given.text("encryption-key-file")).isEmpty();
    }

    @Test
    void snapshotRestoreTakesOnlyTheFormatFromVariables() {
        ToolArguments given = read("snapshot", "restore", "file");
        MemberSettings.applyLikeEtcdutl(with, given, VARIABLES);
        assertThat(NewCluster.read(given, BumpFlags.QUOIN).dataDir()).isEqualTo(Path.of("default.quoin"));
        assertThat(given.text("backend")).isEqualTo("lmdb");
        assertThat(given.text("encryption-key-file")).isEqualTo("/keys");
    }

    /** In etcd's service, a restore would otherwise store the data unencrypted. */
    @Test
    void snapshotRestoreTakesTheFormatFromEtcdVariables() {
        ToolArguments given = read("snapshot", "restore", "file");
        MemberSettings.applyLikeEtcdutl(
                with,
                given,
                Map.of("ETCD_BACKEND", "lmdb", "ETCD_ENCRYPTION_KEY_FILE", "/keys", "ETCD_CONFIG_FILE", "/missing"));
        assertThat(given.text("backend")).isEqualTo("lmdb");
        assertThat(given.text("encryption-key-file")).isEqualTo("/keys");
    }

    @Test
    void snapshotRestoreTakesTheFormatFromEtcdConfigFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), "name: m1\nencryption-key-file: /keys\n");
        ToolArguments given = read("snapshot", "restore", "file");
        MemberSettings.applyLikeEtcdutl(with, given, Map.of("ETCD_CONFIG_FILE", file + "\r"));
        assertThat(given.text("encryption-key-file")).isEqualTo("/keys");
        assertThat(given.text("name")).isEqualTo("default");
    }

    @Test
    void snapshotRestoreWarnsOfAnInvalidEtcdConfigFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), "data_dir: 1\n");
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(messages, true, StandardCharsets.UTF_8);
        MemberSettings.applyLikeEtcdutl(
                new ToolContext(plugins, printed, printed),
                read("snapshot", "restore", "file"),
                Map.of("ETCD_CONFIG_FILE", file.toString()));
        assertThat(messages.toString(StandardCharsets.UTF_8)).contains("ETCD_CONFIG_FILE", "unknown key: data_dir");
    }

    @Test
    void snapshotRestoreRefusesAnInvalidEtcdConfigFileWithKeys(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), "data_dir: 1\nencryption-key-file: /keys\n");
        assertThatThrownBy(() -> MemberSettings.applyLikeEtcdutl(
                        with, read("snapshot", "restore", "file"), Map.of("ETCD_CONFIG_FILE", file.toString())))
                .hasMessageContaining("unknown key: data_dir");
    }

    @Test
    void snapshotRestoreNeedsAnUnreadableEtcdConfigFileOnlyForEncryption(@TempDir Path directory) throws IOException {
        // Root can read a file with any permissions, but not a link to itself.
        String file = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"))
                .toString();
        Map<String, String> variables = Map.of("ETCD_CONFIG_FILE", file);
        assertThatThrownBy(() -> restoredKeys(variables, "--name=m1")).hasMessageContaining(file + " cannot be read");

        assertThat(restoredKeys(variables, "--encryption-key-file=/keys")).isEqualTo("/keys");
        assertThat(restoredKeys(variables, "--encryption-key-file=")).isEmpty();
        assertThat(restoredKeys(Map.of("ETCD_CONFIG_FILE", file, "ETCD_ENCRYPTION_KEY_FILE", "/keys"), "--name=m1"))
                .isEqualTo("/keys");
        assertThat(restoredKeys(Map.of("ETCD_CONFIG_FILE", directory.toString()), "--name=m1"))
                .isEmpty();
        Path other = Files.writeString(directory.resolve("quoin.yaml"), "name: m1\n");
        assertThat(restoredKeys(variables, "--config-file=" + other)).isEmpty();
    }

    private String restoredKeys(Map<String, String> variables, String flag) {
        ToolArguments given = read("snapshot", "restore", "file", flag);
        MemberSettings.applyLikeEtcdutl(with, given, variables);
        return given.text("encryption-key-file");
    }

    @Test
    void importTakesTheDirectoriesFromTheFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("quoin.yaml"),
                "name: m1\ndata-dir: /file\nwal-dir: /wal\nencryption-key-file: /keys\nencryption: false\n");
        ToolArguments given = read("import", "--config-file=" + file);
        MemberSettings.applyLikeEtcdutl(with, given, VARIABLES);
        assertThat(given.text("data-dir")).isEqualTo("/file");
        assertThat(given.text("wal-dir")).isEqualTo("/wal");
        assertThat(given.text("encryption-key-file")).isEmpty();
    }

    /** Each machine would otherwise restore a cluster of its own. */
    @Test
    void requiresTheMembersOfAClusterThatUsesDiscovery() {
        ToolArguments given = read("backup", "restore");
        assertThatThrownBy(() -> MemberSettings.apply(with, given, Map.of("QUOIN_DISCOVERY_SRV", "example.invalid")))
                .hasMessageContaining("--initial-cluster must be given");
    }

    @Test
    void onlyTheConfiguredMemberGetsTheConfiguredCluster() {
        for (String flag : List.of("--name=trial", "--data-dir=/trial", "--dry-run")) {
            ToolArguments given = read("backup", "restore", flag);
            MemberSettings.apply(with, given, VARIABLES);
            assertThat(given.text("initial-cluster")).as(flag).isEmpty();
            assertThat(NewCluster.read(given, BumpFlags.QUOIN).dataDir())
                    .as(flag)
                    .isNotEqualTo(Path.of("/data"));
        }
        ToolArguments given = read("backup", "restore", "--name=m1", "--data-dir=/data/");
        MemberSettings.apply(with, given, VARIABLES);
        assertThat(given.text("initial-cluster")).isEqualTo("m1=http://127.0.0.1:1");
    }
}
