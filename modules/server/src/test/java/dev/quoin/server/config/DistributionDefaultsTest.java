package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistributionDefaultsTest {
    private static final Map<String, String> DEFAULTS = Map.of("max-txn-ops", "7", "backup-url", "file:///backup");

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

    private static Settings read(Map<String, String> variables, String... flags) {
        return Settings.read(List.of(flags), variables, NodeKeys.spec(), List.of())
                .withDefaults(DistributionDefaults.settings(DEFAULTS, variables));
    }
}
