package dev.quoin.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CompilerActivityTest {
    private final CompilerActivity compilers = new CompilerActivity();

    @Test
    void needsFiveQuietTurnsAfterLastBurst() {
        for (long turn = 1; turn <= 10; turn++) {
            compilers.add("steady", Map.of("apply", 1000 * turn, "C1 compiler", turn));
            compilers.add("late", Map.of("apply", 1000 * turn, "C2 compiler", turn < 4 ? 100L : 600L));
            assertThat(compilers.isQuiet()).as("turn %d", turn).isEqualTo(turn >= 9);
        }
    }

    @Test
    void doesNotWaitForServerWithoutCompilers() {
        compilers.add("etcd", Map.of("etcd", 1000L));
        assertThat(compilers.isQuiet()).isTrue();
    }
}
