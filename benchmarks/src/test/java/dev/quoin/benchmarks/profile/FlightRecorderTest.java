package dev.quoin.benchmarks.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class FlightRecorderTest {
    private long sink;

    @Test
    void findsHotMethodInThisJvm() throws IOException {
        CpuProfile profile = new FlightRecorder(ProcessHandle.current().pid()).during("busy", this::burn);
        assertThat(profile.title()).isEqualTo("busy");
        assertThat(profile.samples()).isPositive();
        assertThat(profile.frames()).hasSizeBetween(1, 10);
        assertThat(profile.frames()).extracting(CpuProfile.Share::name).anyMatch(name -> name.endsWith(".burn"));
        assertThat(profile.layers()).extracting(CpuProfile.Share::name).contains("other");
        assertThat(profile.threads().stream()
                        .mapToDouble(CpuProfile.Share::percent)
                        .sum())
                .isBetween(99.0, 101.0);
    }

    /**
     * Uses about 1 s of CPU time. The loop calls no methods. If it did, the profiler could attribute the samples to an
     * inlined callee instead of this method.
     */
    private void burn() {
        for (long i = 0; i < 1_000_000_000L; i++) {
            sink = sink * 31 + i;
        }
    }

    @Test
    void rejectsNonJvmProcess() throws IOException {
        Process cat = new ProcessBuilder("cat").start();
        try {
            assertThatThrownBy(() -> new FlightRecorder(cat.pid()).during("cat", () -> {}))
                    .hasMessage("process " + cat.pid() + " is not a JVM owned by this user");
        } finally {
            cat.destroy();
        }
    }
}
