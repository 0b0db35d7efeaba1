package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a sample of {@code benchmarks/bench crowds}. {@code -Dquoin.crowds.seed} selects another sample. */
class CrowdsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final String SOURCES = "../../benchmarks/requests";

    /** Cases that depend on the machine's speed, or exceed the documented limit on the response to a write. */
    private static final String OMITTED =
            "leases-beside-lists|1000/(users-and-roles|membership|txn-put-and-range|watch-large)"
                    + "|512MiB/.*/1/(txn-put-and-range|delete-prefix)";

    @TempDir
    Path directory;

    @BeforeAll
    static void requireGo() {
        assumeTrue(Programs.onPath("go").isPresent(), "requires go");
    }

    @Test
    void passesGoLinters() {
        String gofmt = run("go", "env", "GOROOT").strip() + "/bin/gofmt";

        assertThat(run(gofmt, "-l", SOURCES)).isBlank();
        run("go", "-C", SOURCES, "vet", "-buildvcs=false", ".");
    }

    @Test
    void servesBurstsThatEtcdServes() {
        Optional<Peer> etcd = Peer.findOfServedVersion();
        assumeTrue(etcd.isPresent(), Peer.tooOld());
        Optional<ControlGroup> probe = ControlGroup.create(512);
        probe.ifPresent(ControlGroup::close);

        String report = run(
                "../../benchmarks/bench",
                "crowds",
                "--quoin=" + ServerProgram.underTest().executable(),
                "--etcd=" + etcd.orElseThrow().bin().resolve("etcd"),
                "--case=" + (probe.isPresent() ? "." : "^default"),
                "--skip=" + OMITTED,
                "--seed=" + Long.getLong("quoin.crowds.seed", 2),
                "--sample=" + Integer.getInteger("quoin.crowds.sample", 24),
                "--stop-after=40s",
                "--deadline=5m",
                "--work-dir=" + directory);

        assertThat(report).containsPattern(": [1-9]\\d* served, .* 0 failed");
        assertThat(directory).isEmptyDirectory();
    }

    private static String run(String... words) {
        return new Command(List.of(words)).run("", TIMEOUT).expectSuccess().text();
    }
}
