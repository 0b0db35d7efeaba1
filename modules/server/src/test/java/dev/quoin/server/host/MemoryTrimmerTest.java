package dev.quoin.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests that memory is released when load ends, and again after the pools have shrunk. */
class MemoryTrimmerTest {
    private final Simulation simulation = new Simulation(1);
    private final AtomicReference<Duration> used = new AtomicReference<>(Duration.ZERO);
    private final AtomicInteger released = new AtomicInteger();
    private final AtomicInteger releasedLate = new AtomicInteger();

    @Test
    void releasesOnceAfterLoad() {
        SimHost host = new SimHost(simulation, "node");
        try (MemoryTrimmer watched =
                new MemoryTrimmer(host, used::get, released::incrementAndGet, releasedLate::incrementAndGet)) {
            run(10, Duration.ofMillis(10));
            assertThat(released).hasValue(0);
            run(10, Duration.ofMillis(900));
            assertThat(released).hasValue(0);
            run(10, Duration.ofMillis(10));
            assertThat(released).hasValue(1);
            run(10, Duration.ofMillis(900));
            run(10, Duration.ZERO);
            assertThat(released).hasValue(2);
            assertThat(releasedLate).hasValue(0);
            run(60, Duration.ZERO);
            assertThat(released).hasValue(2);
            assertThat(releasedLate).hasValue(1);
        }
    }

    @Test
    void slowReleaseDoesNotCountAsLoad() {
        Runnable slowRelease = () -> {
            released.incrementAndGet();
            used.set(used.get().plusSeconds(1));
        };
        try (MemoryTrimmer watched = new MemoryTrimmer(
                new SimHost(simulation, "node"), used::get, slowRelease, releasedLate::incrementAndGet)) {
            run(10, Duration.ofMillis(900));
            run(60, Duration.ZERO);
            assertThat(released).hasValue(1);
        }
    }

    private void run(int seconds, Duration eachSecond) {
        for (int i = 0; i < seconds; i++) {
            used.set(used.get().plus(eachSecond));
            simulation.runFor(Duration.ofSeconds(1));
        }
    }
}
