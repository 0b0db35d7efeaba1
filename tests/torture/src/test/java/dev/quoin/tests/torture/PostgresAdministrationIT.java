package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.Sandbox;
import dev.quoin.tests.torture.machine.Volume;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each of the torture test's operations of a database administrator once. */
class PostgresAdministrationIT {
    private static final String ONE_ROUND = " --duration 0s --pause 1s --traffic keys,transactions,locks --rate 100";

    @TempDir
    Path directory;

    @BeforeEach
    void requirePrograms() {
        assumeTrue(Sandbox.isSupported() && Volume.isSupported() && Network.isSupported(), "requires root");
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
    }

    @Test
    void clusterServesAgainAfterMajorUpgrade() {
        String newest = System.getenv("QUOIN_POSTGRES_NEWEST_BIN");
        String target = newest == null ? "" : " --postgres-upgrade-bin " + newest;

        assertThat(torture("--faults postgres-upgrade" + target + ONE_ROUND))
                .contains("upgraded PostgreSQL", "restarts on a replaced table");
    }

    @Test
    void clusterServesAgainAfterDumpAndRestore() {
        assertThat(torture("--faults dump-restore" + ONE_ROUND))
                .contains("the dump is restored", "restarts on a replaced table");
    }

    @Test
    void clusterServesAgainAfterCompleteRecovery() {
        assertThat(torture("--faults point-in-time-restore" + ONE_ROUND)).contains("the base backup is recovered");
    }

    @Test
    void membersFollowHostNameToNewAddress() {
        assertThat(torture("--faults address-change" + ONE_ROUND)).contains("db1 has moved to", "all members serve");
    }

    @Test
    void writesTakeEffectOnceBehindFailingProxy() {
        assertThat(torture("--faults failing-proxy" + ONE_ROUND)).contains("proxy: FATAL XX000", "proxy: cut");
    }

    @Test
    void noMemberServesAfterLossyRestore() {
        assertThat(torture("--lossy-restores 2"))
                .contains("restoring a point in time", "restoring a dump", "recovering the log from the members");
    }

    private String torture(String arguments) {
        return TortureCommand.run(directory, "--log postgres --postgres standbys " + arguments)
                .expectSuccess()
                .text();
    }
}
