package dev.quoin.tests.scale.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a short form of {@code benchmarks/bench aging}. It checks the report, but not the costs in it. */
class AgingBenchmarkIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final List<String> WORKLOADS = List.of("queue", "locks", "leases", "hot-keys", "events", "jobs");
    private static final List<String> FIGURES =
            List.of("get", "first-key", "past-list", "pages", "lock", "watch", "write", "restart", "memory", "store");

    @Test
    void reportsEveryFigureOfEveryWorkload(@TempDir Path work, @TempDir Path reports) {
        assumeTrue(Programs.onPath("go").isPresent(), "requires go");
        Path json = reports.resolve("aging.json");
        Path svg = reports.resolve("aging.svg");

        String report = new Command(List.of(
                        "../../benchmarks/bench",
                        "aging",
                        "--compare=quoin=" + ServerProgram.underTest().executable(),
                        "--workload=all",
                        "--keys=100",
                        "--max-warmup=0s",
                        "--window=1ms",
                        "--work-dir=" + work,
                        "--json=" + json,
                        "--svg=" + svg))
                .run("", TIMEOUT)
                .expectSuccess()
                .text();

        for (String workload : WORKLOADS) {
            assertThat(report).contains("| Workload " + workload + " |");
            assertThat(svg)
                    .content()
                    .contains(FIGURES.stream()
                            .map(name -> workload + ": " + name + ",")
                            .toList());
        }
        assertThat(json).content().contains("\"keys\": 100", "\"failures\": []");
        assertThat(work).isEmptyDirectory();
    }
}
