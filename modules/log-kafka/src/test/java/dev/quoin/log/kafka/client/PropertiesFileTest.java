package dev.quoin.log.kafka.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PropertiesFileTest {
    @Test
    void refusesOnlyMissingCodecs(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("properties"), "compression.type=gzip");
        assertThat(PropertiesFile.read(file)).containsEntry("compression.type", "gzip");
        Files.writeString(file, "compression.type=snappy ");
        // The test's own class path has the codecs if it has a broker.
        assertThatThrownBy(() -> PropertiesFile.read(file, ClassLoader.getPlatformClassLoader()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("compression.type=snappy");
    }
}
