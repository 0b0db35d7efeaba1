package dev.quoin.benchmarks.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ServerEnvironmentTest {
    @Test
    void serversGetNoSettingsOfARealMember() {
        ProcessBuilder process = new ProcessBuilder();
        process.environment().clear();
        List.of("QUOIN_BACKUP_URL", "QUOIN_CONFIG_FILE", "ETCD_WAL_DIR", "QUOIN_PLUGIN_DIR", "PATH")
                .forEach(name -> process.environment().put(name, "set"));

        assertThat(ServerEnvironment.isolate(process).environment())
                .containsOnlyKeys("QUOIN_PLUGIN_DIR", "PATH", "_QUOIN_TRAINING");
    }
}
