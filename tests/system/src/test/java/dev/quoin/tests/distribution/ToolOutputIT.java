package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the tools with a closed pipe, a full output file and a signal, and compares them with etcd's. */
@Tag("gate")
@EnabledOnOs(OS.LINUX)
class ToolOutputIT {
    private static final Path BIN = ServerProgram.underTest().executable().getParent();
    private static final Path COMPAT = BIN.resolveSibling("compat/bin");

    /** Opens descriptor 4 on a pipe that has no reader. */
    private static final String CLOSED_PIPE = "mkfifo pipe.$$ && exec 3<>pipe.$$ 4>pipe.$$ 3<&-; ";

    @TempDir
    static Path directory;

    private static Node node;

    @BeforeAll
    static void start() {
        node = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data")).start();
        shell(BIN, "quoinctl put key value && quoinctl snapshot save snapshot").expectSuccess();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl watch key --rev=1",
                "etcdctl lease keep-alive $(etcdctl lease grant 600 | cut -d ' ' -f 2)",
                "etcdutl snapshot status snapshot"
            })
    void endsOnAClosedPipeAsEtcdsToolsDo(String command) {
        assertLikeEtcd(CLOSED_PIPE + command + " >&4", 141);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcdctl get key", "etcdutl snapshot status snapshot"})
    void ignoresAFullFileAsEtcdsToolsDo(String command) {
        assertLikeEtcd(command + " >/dev/full", 0);
    }

    /** A shell ends a script after Ctrl-C only if the signal has killed the command. xargs reports that as 125. */
    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM"})
    void isKilledByASignalAsEtcdctlIs(String signal) {
        assertLikeEtcd(
                "echo | xargs env --default-signal etcdctl watch key --rev=1 -- sh -c 'kill -" + signal + " $PPID'"
                        + " 2>/dev/null",
                125);
    }

    private static void assertLikeEtcd(String script, int exitCode) {
        CommandResult ours = shell(COMPAT, script);
        assertThat(ours.exitCode()).as(ours.toString()).isEqualTo(exitCode);
        assertThat(ours.errors()).isEmpty();
        assertThat(shell(Peer.require().bin(), script).exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @ValueSource(strings = {"quoinctl record", "quoinutl log dump --data-dir=data", "quoin --help"})
    void endsSilentlyOnAClosedPipe(String command) {
        CommandResult result = shell(BIN, CLOSED_PIPE + command + " >&4");
        assertThat(result.exitCode()).isEqualTo(141);
        assertThat(result.errors()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quoinctl get key",
                "quoinctl watch key --rev=1",
                "quoinutl snapshot status snapshot",
                "quoin plugins",
                "../compat/bin/etcdctl record",
                "../compat/bin/etcdutl log dump --data-dir=data"
            })
    void failsOnAFullFile(String command) {
        CommandResult result = shell(BIN, BIN + "/" + command + " >/dev/full");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("cannot write to standard output");
    }

    @Test
    void recordingFailsIfItWouldStartTooLate() {
        CommandResult result = shell(BIN, "quoinctl record --after=1");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.text()).isEmpty();
        assertThat(result.errors()).contains("add --allow-incomplete");
    }

    private static CommandResult shell(Path programs, String script) {
        return new Command(List.of("sh", "-c", "cd \"$0\" || exit; " + script, directory.toString()))
                .with("PATH", programs + ":" + System.getenv("PATH"))
                .with("ETCDCTL_ENDPOINTS", node.ports().clientEndpoint())
                .with("ETCDCTL_COMMAND_TIMEOUT", "1m")
                .run("", Duration.ofMinutes(2));
    }
}
