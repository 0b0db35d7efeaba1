package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.torture.machine.Sandbox;
import dev.quoin.tests.torture.machine.Volume;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs short forms of {@code benchmarks/bench applications} and {@code streams}. The property
 * {@code quoin.applications.seed} chooses the applications' authentication; the default gives simple tokens during the
 * hung disk, and JWTs during the loss of quorum.
 */
@Tag("gate")
class ApplicationsIT {
    private static final int SEED = Integer.getInteger("quoin.applications.seed", 2);

    @TempDir
    Path directory;

    @BeforeAll
    static void requireTools() {
        assumeTrue(Programs.onPath("go").isPresent(), "requires go");
        assumeTrue(Sandbox.isSupported() && Volume.isSupported(), "requires root, namespaces and loop devices");
    }

    /** The incident outlasts the replication buffers plus the progress timeout of 30 s. */
    @Test
    void applicationsKeepWorkingWhileDiskHangs() {
        String report =
                bench("applications", "--incident=follower-hung-disk", "--incident-duration=50s", "--seed=" + SEED);

        assertThat(report).contains("| follower-hung-disk | mutex |", "No violation.");
    }

    /** The watches and lock waiters are older than the last compaction, and their member has no peers for 7 s. */
    @Test
    void quietClientsSurviveBriefLossOfQuorum() {
        String report =
                bench("applications", "--incident=quorum-loss", "--application=quiet", "--burst=0", "--seed=" + SEED);

        assertThat(report).contains("| quorum-loss | quiet-watch |", "| quorum-loss | quiet-lock |", "No violation.");
    }

    @Test
    void newAuthenticatedStreamsGetFirstResponse() {
        String report = bench("streams", "--streams=500");

        assertThat(report).contains("/etcdserverpb.Watch/Watch", "No violation.");
    }

    private String bench(String... arguments) {
        List<String> words = new ArrayList<>(List.of("../../benchmarks/bench"));
        words.addAll(List.of(arguments));
        words.addAll(List.of(
                "--compare=store=" + ServerProgram.underTest().executable(),
                "--time-limit=10m",
                "--logs=target/applications",
                "--work-dir=" + directory));
        return new Command(words)
                .run("", Duration.ofMinutes(20))
                .expectSuccess()
                .text();
    }
}
