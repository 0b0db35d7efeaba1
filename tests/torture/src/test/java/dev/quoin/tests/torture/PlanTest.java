package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.torture.fault.Fault;
import org.junit.jupiter.api.Test;

/** Tests the selection of faults. */
class PlanTest {
    @Test
    void leavesOutExcludedFaults() {
        Options options = new Options();
        options.commandLine().parseArgs("--without-faults", "kill,pause");

        assertThat(new Plan(options, false).faults()).contains(Fault.RESTART).doesNotContain(Fault.KILL, Fault.PAUSE);
    }
}
