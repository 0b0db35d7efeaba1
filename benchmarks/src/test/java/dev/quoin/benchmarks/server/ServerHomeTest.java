package dev.quoin.benchmarks.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerHomeTest {
    @TempDir
    Path directory;

    /** The path must be absolute, because the servers run in a different working directory than the benchmark. */
    @Test
    void passesAbsoluteDirectoryToServers() throws IOException {
        Path relative = Path.of("").toAbsolutePath().relativize(directory.toAbsolutePath());
        ServerSpec spec = new ServerSpec("any", Path.of("/bin/cat"), List.of(), false);
        try (ServerHome home = new ServerHome(spec, relative, 1)) {
            assertThat(home.directory()).isAbsolute().exists();
            assertThat(home.command(0)).anyMatch(word -> word.startsWith("--data-dir=" + home.directory()));
        }
    }
}
