package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs short forms of {@code quoin torture --etcd-validator}. Building its program runs gofmt, go vet and go test.
 * {@code -Dquoin.validator.bugs} lists the bugs to plant.
 */
class EtcdValidatorIT {
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);

    private static String program;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @BeforeAll
    static void buildProgram() {
        assumeTrue(Programs.onPath("go").isPresent(), "requires go");
        program = new Command(List.of("../validator/build"))
                .run("", BUILD_TIMEOUT)
                .expectSuccess()
                .text()
                .strip();
    }

    @Test
    void acceptsHistoriesOfThreeBackends() {
        CommandResult result = validate("--histories 2 --backend rocksdb,lmdb,mapdb --faults kill,pause");

        assertThat(result.expectSuccess().text())
                .containsPattern("\\(EtcdPutDeleteLease, faults \\[\\w.*]\\) is accepted")
                .containsPattern("\\(Kubernetes, faults \\[\\w.*]\\) is accepted")
                .contains(" 2  histories accepted", " 0  histories without a verdict", "no violation");
        assertThat(directory).isDirectoryNotContaining("glob:**/history-*");
    }

    static Stream<String> bugs() {
        return Stream.of(
                System.getProperty("quoin.validator.bugs", "lost-event").split(","));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void rejectsPlantedBug(String bug) {
        String faults = bug.equals("stale-read") ? " --faults partition" : " --members 1 --faults pause";
        assertRejected(
                "--plant " + bug + faults,
                bug.equals("lost-event") ? "watch: broke Reliable" : "linearization: illegal");
    }

    @Test
    void rejectsFaultThatModelLacks() {
        CommandResult result = validate("--faults full-disk");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors())
                .isEqualTo("quoin torture: the fault full-disk needs a run without --etcd-validator\n");
    }

    private void assertRejected(String arguments, String reason) {
        CommandResult result = validate(arguments);

        assertThat(result.exitCode()).as(result.toString()).isEqualTo(1);
        assertThat(result.text())
                .containsPattern("VIOLATION: etcd's validator rejects history-.*: " + reason)
                .contains(" 1  histories rejected");
        assertThat(directory)
                .isDirectoryRecursivelyContaining("glob:**/history-*/report/history.html")
                .isDirectoryRecursivelyContaining("glob:**/history-*/report/client-*/operations.json");
    }

    private CommandResult validate(String arguments) {
        // This bound also covers the start of each history's cluster, which takes minutes on an overloaded machine.
        return TortureCommand.run(
                directory, "--etcd-validator --availability=10m " + arguments, "-Dquoin.validator=" + program);
    }
}
