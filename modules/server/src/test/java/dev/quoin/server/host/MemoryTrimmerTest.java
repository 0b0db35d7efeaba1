package dev.quoin.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests that memory is released when load ends, after the pools have shrunk, and while the process grows. */
class MemoryTrimmerTest {
    private final Simulation simulation = new Simulation(1);
    private final AtomicReference<Duration> used = new AtomicReference<>(Duration.ZERO);
    private final AtomicLong resident = new AtomicLong();
    private final AtomicInteger released = new AtomicInteger();
    private final AtomicInteger trimmed = new AtomicInteger();

    @Test
    void releasesOnceAfterLoad() {
        SimHost host = new SimHost(simulation, "node");
        try (MemoryTrimmer watched = new MemoryTrimmer(
                host, used::get, resident::get, released::incrementAndGet, trimmed::incrementAndGet)) {
            run(10, Duration.ofMillis(10));
            assertThat(released).hasValue(0);
            run(10, Duration.ofMillis(900));
            assertThat(released).hasValue(0);
            run(10, Duration.ofMillis(10));
            assertThat(released).hasValue(1);
            run(10, Duration.ofMillis(900));
            run(10, Duration.ZERO);
            assertThat(released).hasValue(2);
            assertThat(trimmed).hasValue(0);
            run(60, Duration.ZERO);
            assertThat(released).hasValue(2);
            assertThat(trimmed).hasValue(1);
        }
    }

    @Test
    void slowReleaseDoesNotCountAsLoad() {
        Runnable slowRelease = () -> {
            released.incrementAndGet();
            used.set(used.get().plusSeconds(1));
        };
        try (MemoryTrimmer watched = new MemoryTrimmer(
                new SimHost(simulation, "node"), used::get, resident::get, slowRelease, trimmed::incrementAndGet)) {
            run(10, Duration.ofMillis(900));
            run(60, Duration.ZERO);
            assertThat(released).hasValue(1);
        }
    }

    @Test
    void trimsUnderLoadOnlyWhileProcessGrows() {
        try (MemoryTrimmer watched = new MemoryTrimmer(
                new SimHost(simulation, "node"),
                used::get,
                resident::get,
                released::incrementAndGet,
                trimmed::incrementAndGet)) {
            resident.set(6L << 20);
            run(10, Duration.ofMillis(900));
            assertThat(trimmed).hasValue(0);
            resident.set(10L << 20);
            run(60, Duration.ofMillis(900));
            assertThat(trimmed).hasValue(1);
            assertThat(released).hasValue(0);
        }
    }

    private void run(int seconds, Duration eachSecond) {
        for (int i = 0; i < seconds; i++) {
            used.set(used.get().plus(eachSecond));
            simulation.runFor(Duration.ofSeconds(1));
        }
    }
}
