package dev.quoin.benchmarks.proc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.benchmarks.proc.Processors.Ticks;
import org.junit.jupiter.api.Test;

class ProcessorsTest {
    /** User 1000 (including guest 300), nice 0, system 500, idle 8000, iowait 400, irq 60, softirq 40, steal 0. */
    private static final Ticks BEFORE = Ticks.parse("cpu  1000 0 500 8000 400 60 40 0 300 0");

    @Test
    void guestsAreCountedOnce() {
        assertThat(BEFORE).isEqualTo(new Ticks(10_000, 8400));
    }

    @Test
    void excludesOwnCpuUsage() {
        Ticks after = Ticks.parse("cpu  1060 0 500 8030 410 60 40 0 300 0");
        assertThat(after.busySince(BEFORE, 0)).isEqualTo(60);
        assertThat(after.busySince(BEFORE, 50)).isEqualTo(10);
        assertThat(after.busySince(BEFORE, 70)).isZero();
        assertThat(BEFORE.busySince(BEFORE, 0)).isZero();
    }
}
