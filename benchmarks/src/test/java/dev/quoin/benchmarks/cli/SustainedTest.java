package dev.quoin.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.quoin.benchmarks.report.Figures;
import dev.quoin.benchmarks.report.Report;
import dev.quoin.benchmarks.report.TrialRow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a short form of {@code bench sustained}. Requires etcd in the directory {@code QUOIN_PEER_BIN}. */
@Tag("full")
class SustainedTest {
    @TempDir
    Path work;

    @TempDir
    Path reports;

    private final StringWriter output = new StringWriter();

    private int run(String arguments) {
        return Bench.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(("sustained " + arguments).split(" "));
    }

    @Test
    void reportsEachPeriodAndContinuesAfterFailedServer() throws IOException {
        String etcd = System.getenv("QUOIN_PEER_BIN");
        assumeThat(etcd).as("QUOIN_PEER_BIN").isNotNull();
        Path json = reports.resolve("report.json");

        int code = run("--compare broken=" + etcd + ",etcd=" + etcd + " --server-flag broken=--unknown --keys 1000"
                + " --clients 8 --connections 2 --warmup 0s --duration 1200ms --period 500ms --compact-every 100ms"
                + " --work-dir " + work + " --json " + json);

        assertThat(code).as("%s", output).isEqualTo(1);
        assertThat(output.toString()).contains("dropping broken", "Whole trial", "Each period");
        Report report = Render.read(json);
        assertThat(report.baseline()).isEqualTo("etcd");
        assertThat(report.results()).extracting(TrialRow::server).containsExactly("broken", "etcd");
        assertThat(report.results().getFirst().figures()).isEmpty();
        TrialRow trial = report.results().getLast();
        assertThat(trial.errors()).isEmpty();
        assertThat(trial.figures().get(Figures.UPDATES)).isPositive();
        assertThat(trial.figures().get("store, MiB"))
                .isPositive()
                .isLessThan(trial.figures().get(Figures.DISK));
        assertThat(trial.periods())
                .hasSize(3)
                .extracting(period -> period.get("max, ms"))
                .contains(trial.figures().get("max, ms"));
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void reversesOrderInSecondRound() throws IOException {
        String etcd = System.getenv("QUOIN_PEER_BIN");
        assumeThat(etcd).as("QUOIN_PEER_BIN").isNotNull();
        Path json = reports.resolve("report.json");

        int code = run("--compare a=" + etcd + ",b=" + etcd + " --rounds 2 --compressible --keys 100 --clients 2"
                + " --connections 1 --warmup 0s --duration 100ms --period 100ms --work-dir " + work + " --json "
                + json);

        assertThat(code).as("%s", output).isZero();
        assertThat(Render.read(json).results())
                .extracting(row -> row.server() + row.round())
                .containsExactly("a1", "b1", "b2", "a2");
    }

    @Test
    void refusesEmptyPeriod() {
        assertThat(run("--compare rocksdb --period 0s")).isEqualTo(2);
        assertThat(output.toString()).contains("--period");
    }
}
