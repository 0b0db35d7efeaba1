package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistributionDefaultsTest {
    private static final Map<String, String> DEFAULTS =
            Map.of("max-txn-ops", "7", "backup-url", "file:///backup", "log", "kafka");

    @Test
    void everySourceOverridesThem(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("quoin.yaml"), "max-txn-ops: 8");
        for (Settings settings : List.of(
                read(Map.of(), "--max-txn-ops=8"),
                read(Map.of("ETCD_MAX_TXN_OPS", "8")),
                read(Map.of(), "--config-file=" + file))) {
            assertThat(settings.text("max-txn-ops")).isEqualTo("8");
            assertThat(settings.text("backup-url")).isEqualTo("file:///backup");
            assertThat(settings.origin("backup-url")).isEqualTo("lib/defaults");
        }
    }

    @Test
    void trainingMembersIgnoreThem() {
        assertThat(read(Map.of("_QUOIN_TRAINING", "true")).text("backup-url")).isNull();
    }

    /** Without the default address and topic, the log plugin would use its own, which may name a real log. */
    @Test
    void trainingMembersUseOnlyALogThatIsGiven() {
        assertThat(read(Map.of()).text("log")).isEqualTo("kafka");
        assertThat(read(Map.of("_QUOIN_TRAINING", "true")).text("log")).isNull();
        assertThat(read(Map.of("_QUOIN_TRAINING", "true"), "--log=folder").text("log"))
                .isEqualTo("folder");
    }

    @Test
    void trainingMembersOmitTransportWithOwnPort() {
        Map<String, String> all = Map.of("transport", "grpc,resp,http", "resp-listen-urls", "http://127.0.0.1:6379");
        assertThat(DistributionDefaults.selection(all, Map.of())).isEqualTo(all);
        assertThat(DistributionDefaults.selection(all, Map.of("_QUOIN_TRAINING", "true")))
                .containsEntry("transport", "grpc,http");
    }

    private record Plugin(String name, String description, ConfigSpec configSpec) implements Provider {}

    @Test
    void trainingMembersKeepPluginTuning() {
        ConfigSpec spec = ConfigSpec.builder()
                .key("sync", ConfigType.FLAG, "true", "Sync.")
                .key("cache", ConfigType.BYTES, "1", "Cache.")
                .key("path", ConfigType.TEXT, "", "Path.")
                .bare("secure", ConfigType.FLAG, "false", "Secure.")
                .build();
        FlagTable table = new FlagTable(NodeKeys.spec(), List.of(new Plugin("my", "A plugin.", spec)));
        Map<String, String> all =
                Map.of("my-sync", "false", "my-cache", "2", "my-path", "/data", "secure", "true", "max-txn-ops", "7");
        assertThat(DistributionDefaults.settings(all, Map.of("_QUOIN_TRAINING", "true"), table))
                .containsOnlyKeys("my-sync", "my-cache");
    }

    @Test
    void givenKeySourceReplacesTheOther() {
        for (List<String> pair : List.of(EncryptionKeys.SOURCES, EncryptionKeys.SOURCES.reversed())) {
            String flag = "--" + pair.getFirst();
            String other = pair.getLast();
            Map<String, String> defaults = Map.of(other, "keys");
            assertThat(read(Map.of(), flag + "=given").withDefaults(defaults).text(other))
                    .isNull();
            assertThat(read(Map.of(), flag + "=").withDefaults(defaults).text(other))
                    .isEqualTo("keys");
        }
    }

    private static Settings read(Map<String, String> variables, String... flags) {
        Settings settings = Settings.read(List.of(flags), variables, NodeKeys.spec(), List.of());
        return settings.withDefaults(DistributionDefaults.settings(DEFAULTS, variables, settings.table()));
    }
}
