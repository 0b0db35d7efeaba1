package dev.quoin.benchmarks.proc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class AotCacheTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** Prints a line, and waits for the end of its input. */
    static final class Waiter {
        private Waiter() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println("ready");
            System.in.transferTo(System.out);
        }
    }

    @Test
    void reportsOnlyCacheThatJvmAccepted(@TempDir Path directory) throws Exception {
        Path cache = directory.resolve("test.aot");
        Process training = new ProcessBuilder(JAVA, "-XX:AOTCacheOutput=" + cache, "-version")
                .redirectErrorStream(true)
                .start();
        var output = training.inputReader().readAllLines();
        assertThat(training.waitFor()).as("%s", output).isZero();

        assertThat(inJvm(cache, "-XX:AOTMode=on")).contains(true);
        assertThat(inJvm(cache, "-XX:ObjectAlignmentInBytes=16")).contains(false);
        assertThat(inJvm(directory.resolve("missing.aot"), "-XX:AOTMode=auto")).contains(false);
    }

    @Test
    void reportsNothingWithoutJvm() throws Exception {
        assertThat(usesCache("sh", "-c", "echo ready; read -r line")).isEmpty();
    }

    private static Optional<Boolean> inJvm(Path cache, String option) throws Exception {
        Path classes = Path.of(
                Waiter.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return usesCache(
                JAVA,
                "-XX:AOTCache=" + cache,
                option,
                "-Xlog:disable",
                "-cp",
                classes.toString(),
                Waiter.class.getName());
    }

    private static Optional<Boolean> usesCache(String... command) throws Exception {
        Process process = new ProcessBuilder(command).start();
        try {
            assertThat(process.inputReader().readLine()).isEqualTo("ready");
            return new ProcessUsage(process.pid()).usesAotCache();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
