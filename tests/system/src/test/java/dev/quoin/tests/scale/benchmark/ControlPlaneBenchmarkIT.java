package dev.quoin.tests.scale.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one short turn of {@code benchmarks/bench control-plane}. */
class ControlPlaneBenchmarkIT {
    @TempDir
    Path directory;

    @Test
    void reportsEveryPhaseAndCleansUp() throws Exception {
        assumeTrue(KubernetesPrograms.find().isPresent(), "kube-apiserver is not on the PATH");
        Path work = Files.createDirectory(directory.resolve("work"));
        Path json = directory.resolve("results.json");
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);

        int exitCode = new ControlPlaneBenchmark(out, out)
                .run(
                        "--compare=store=" + ServerProgram.underTest().executable(),
                        "--rounds=1",
                        "--idle=1s",
                        "--early=3s",
                        "--late=3s",
                        "--json=" + json,
                        "--work-dir=" + work);

        assertThat(output.toString(UTF_8))
                .contains("Round 1 of 1: store", "| figure | store |", "| failed API requests | 0 |")
                .containsPattern("\\| idle: Lease update p99, ms \\| [0-9.]+ \\|")
                .containsPattern("\\| early: store CPU / control plane CPU \\| [0-9.]+ \\|")
                .containsPattern("\\| late: write_bytes per API request, KiB \\| [0-9.]+ \\|");
        assertThat(exitCode).isZero();
        JsonObject figures = JsonParser.parseString(Files.readString(json))
                .getAsJsonObject()
                .getAsJsonArray("turns")
                .get(0)
                .getAsJsonObject()
                .getAsJsonObject("figures");
        assertThat(figures.get("late: store CPU per API request, ms").getAsDouble())
                .isPositive();
        assertThat(figures.get("resident memory per member, MiB").getAsDouble()).isPositive();
        assertThat(work).isEmptyDirectory();
        assertThat(ProcessHandle.current().descendants())
                .noneMatch(process -> process.info().commandLine().orElse("").contains(work.toString()));
    }
}
