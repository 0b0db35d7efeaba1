package dev.quoin.benchmarks.proc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseTest {
    /** A child spins until it has 10 ticks of user time, and exits. Its parent then waits for input. */
    private static final String SERVER = """
            (until read -r stat </proc/self/stat && set -- $stat && [ "${14}" -ge 10 ]; do :; done)
            echo exited
            read -r line
            """;

    @Test
    void countsCpuOfExitedProcesses(@TempDir Path directory) throws IOException {
        Process server = new ProcessBuilder("sh", "-c", SERVER).start();
        try {
            assertThat(server.inputReader().readLine()).isEqualTo("exited");
            Files.writeString(directory.resolve("postmaster.pid"), server.pid() + "\n" + directory + "\n");
            Database database = new Database(List.of(directory));
            assertThat(database.cpuNanos()).isGreaterThanOrEqualTo(100_000_000L);
            assertThat(database.proportionalBytes()).isPositive();
        } finally {
            server.destroy();
        }
    }
}
