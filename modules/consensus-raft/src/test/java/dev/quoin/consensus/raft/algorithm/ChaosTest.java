package dev.quoin.consensus.raft.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.consensus.raft.algorithm.support.Chaos;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a group keeps its safety properties under random faults, and converges once the faults stop. */
@Tag("gate")
class ChaosTest {
    private static final int SEEDS = 200;

    private static void run(int firstSeed, boolean changes) {
        long applied = 0;
        for (int seed = firstSeed; seed < firstSeed + SEEDS; seed++) {
            try {
                Chaos chaos = new Chaos(seed, changes);
                chaos.run(5_000);
                chaos.calmDown();
                applied += chaos.applied();
            } catch (AssertionError | RuntimeException violation) {
                throw new AssertionError("seed " + seed + ": " + violation, violation);
            }
        }
        assertThat(applied).as("entries applied").isGreaterThan(50L * SEEDS);
    }

    @Test
    @Tag("full")
    void withFixedMembers() {
        run(1, false);
    }

    @Test
    @Tag("full")
    void withChangingMembers() {
        run(10_001, true);
    }
}
