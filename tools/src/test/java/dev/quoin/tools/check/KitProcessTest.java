package dev.quoin.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tools.kit.KitRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs small kits in real JVMs. A plugin must not get exit code 0 unless its kit ran to the end. */
class KitProcessTest {
    private final StringWriter output = new StringWriter();

    @TempDir
    Path directory;

    /** Keeps the kits below from running in the build's own JVM. */
    @EnabledIfSystemProperty(named = "sample.kits", matches = "true")
    @Retention(RetentionPolicy.RUNTIME)
    @interface SampleKit {}

    @SampleKit
    static class Mixed {
        @Test
        void works() {
            System.out.print("output without a line break");
        }

        @Test
        void breaks() {
            throw new AssertionError("a batch\nmust be atomic");
        }

        @Test
        void needsLinux() {
            Assumptions.assumeTrue(false, "durability was not checked");
        }
    }

    @SampleKit
    static class Unobservable extends Mixed {
        @Test
        @Override
        void breaks() {}
    }

    @SampleKit
    static class Exiting {
        @Test
        void exits() {
            Runtime.getRuntime().halt(0);
        }
    }

    @SampleKit
    static class Hanging {
        @Test
        void hangs() {
            new CompletableFuture<Void>().join();
        }
    }

    @SampleKit
    static class Slow {
        @Test
        @Tag("full")
        void isDurable() {}
    }

    @SampleKit
    static class PartlySlow extends Slow {
        @Test
        void works() {}
    }

    @SampleKit
    static class WithoutRequiredKit {
        @Test
        void works() {
            System.out.println("quoin-kit-event KIT_NOT_RUN cluster missing");
        }
    }

    @Test
    void passedTestDoesNotReplaceRequiredKit() throws IOException {
        assertThat(run(WithoutRequiredKit.class, Duration.ofMinutes(5))).isEqualTo(3);
    }

    @Test
    void doesNotSucceedIfSlowTestsAreLeftOut() throws IOException {
        assertThat(run(PartlySlow.class, Duration.ofMinutes(5))).isEqualTo(3);
    }

    @Test
    void reportsEachOutcomeWithItsReason() throws IOException {
        assertThat(run(Mixed.class, Duration.ofMinutes(5))).isEqualTo(1);
        assertThat(output.toString()).contains("passed       my: Mixed.works").endsWith("""
                Not checked:
                  my: Mixed.needsLinux
                      durability was not checked

                Failed:
                  my: Mixed.breaks
                      a batch
                      must be atomic

                1 passed, 1 failed, 1 not checked
                """);
        assertThat(directory.resolve("log")).content().contains("Mixed.breaks(");
    }

    @Test
    void failsIfThePluginEndsTheJvmWithStatusZero() throws IOException {
        assertThat(run(Exiting.class, Duration.ofMinutes(5))).isEqualTo(1);
        assertThat(output.toString()).contains("Exiting.exits", "exited with status 0", "the rest of the kit");
    }

    @Test
    void failsIfThePluginHangs() throws IOException {
        assertThat(run(Hanging.class, Duration.ofMillis(300))).isEqualTo(1);
        assertThat(output.toString()).contains("exceeded --timeout-minutes");
    }

    @Test
    void doesNotSucceedIfNoTestRan() throws IOException {
        assertThat(run(Slow.class, Duration.ofMinutes(5))).isEqualTo(3);
        assertThat(output.toString()).contains("Slow.isDurable", "left out by --quick");
    }

    @Test
    void doesNotSucceedIfDurabilityCannotBeChecked() throws IOException {
        assertThat(run(Unobservable.class, Duration.ofMinutes(5))).isEqualTo(3);
    }

    private int run(Class<?> kit, Duration timeout) throws IOException {
        Report report = new Report(new PrintWriter(output));
        ProcessBuilder jvm = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Dsample.kits=true",
                "-D" + KitRunner.QUICK + "=true",
                "-cp",
                System.getProperty("java.class.path"),
                KitRunner.class.getName(),
                kit.getName());
        new KitProcess("my", report).run(jvm, timeout, directory.resolve("log"));
        return report.finish();
    }
}
