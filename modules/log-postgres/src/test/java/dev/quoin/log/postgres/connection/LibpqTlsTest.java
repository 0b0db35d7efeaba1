package dev.quoin.log.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibpqTlsTest {
    @Test
    void considersDefaultFiles(@TempDir Path defaults) throws IOException {
        List<String> require = List.of("sslmode=require");
        assertThat(LibpqTls.translate(require, defaults)).isEqualTo(require);
        Files.createFile(defaults.resolve("root.crt"));
        assertThat(LibpqTls.translate(require, defaults)).containsExactly("sslmode=verify-ca");
        assertThat(LibpqTls.translate(List.of("sslmode=require", "sslrootcert="), defaults))
                .containsExactly("sslmode=verify-ca");
        Files.createFile(defaults.resolve("root.crl"));
        assertThatThrownBy(() -> LibpqTls.translate(require, defaults)).hasMessageContaining("root.crl");
    }
}
