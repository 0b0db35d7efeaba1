package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.Sandbox;
import dev.quoin.tests.torture.machine.Volume;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the power of a member that has no peer to recover from. A short run with random faults may never do that. */
@Tag("gate")
class PowerLossIT {
    @Test
    void keepsAcknowledgedWrites(@TempDir Path directory) {
        assumeTrue(Sandbox.isSupported() && Volume.isSupported() && Network.isSupported(), "requires root");

        CommandResult result = TortureCommand.run(
                directory, "--members 1 --faults power-loss --traffic keys --rate 100 --duration 10s --pause 2s");

        assertThat(result.expectSuccess().text()).contains("fault power-loss", "no violation");
    }
}
