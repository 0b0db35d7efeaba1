package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.torture.machine.Sandbox;
import dev.quoin.tests.torture.machine.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a short form of {@code benchmarks/bench incidents}, which shares its Go dependencies with the validator. */
class IncidentsBenchmarkIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final String SOURCES = "../../benchmarks/incidents";

    @TempDir
    Path directory;

    @BeforeAll
    static void requireGo() {
        assumeTrue(Programs.onPath("go").isPresent(), "requires go");
    }

    @Test
    @Tag("gate")
    void passesGoLinters() {
        String gofmt = run("go", "env", "GOROOT").strip() + "/bin/gofmt";

        assertThat(run(gofmt, "-l", SOURCES)).isBlank();
        run("go", "-C", SOURCES, "vet", "-buildvcs=false", ".");
    }

    @Test
    void passesGoTests() {
        run("go", "-C", SOURCES, "test", "-buildvcs=false", ".");
    }

    @Test
    void reportsKilledLeaderAndCleansUp() throws IOException {
        assumeTrue(Sandbox.isSupported() && Volume.isSupported(), "requires root, namespaces and loop devices");
        Path work = Files.createDirectory(directory.resolve("work"));
        Path json = directory.resolve("results.json");

        String report = run(
                "../../benchmarks/bench",
                "incidents",
                "--compare=store=" + ServerProgram.underTest().executable(),
                "--incident=leader-killed",
                "--rounds=1",
                "--duration=4s",
                "--warmup=0s",
                "--settle=0s",
                "--time-limit=10m",
                "--json=" + json,
                "--work-dir=" + work);

        assertThat(report)
                .contains("| Incident | all: store | healthy: store | sick: store |", "No violation.")
                .containsPattern("\\| leader-killed \\|( \\d+ / \\d+ / \\d+ \\|){3}");
        assertThat(Files.readString(json)).contains("\"requests\":400").containsPattern("\"elections\":[1-9]");
        assertThat(work).isEmptyDirectory();
        assertThat(ProcessHandle.allProcesses())
                .noneMatch(process -> process.info().commandLine().orElse("").contains(work.toString()));
    }

    private static String run(String... words) {
        return new Command(List.of(words)).run("", TIMEOUT).expectSuccess().text();
    }
}
