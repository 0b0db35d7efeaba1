package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a member shuts down and which files it leaves. */
class SignalsIT {
    private static final int BY_SIGTERM = 128 + 15;

    @TempDir
    private Path directory;

    @Test
    @Tag("smoke")
    void exitsWithSigtermStatus() throws Exception {
        try (RunningNode node = start()) {
            node.put("a", "1");
            assertThat(node.stop()).isEqualTo(BY_SIGTERM);
            assertThat(node.log())
                    .anyMatch(line ->
                            line.contains("\"msg\":\"received signal; shutting down\",\"signal\":\"terminated\""));
        }
    }

    /** A systemd unit with {@code Type=notify}, such as etcd's, requires these notifications. */
    @ParameterizedTest
    @ValueSource(strings = {"FOLDER/notify", "@quoin-signals-it"})
    void notifiesSystemdWhenReadyAndStopping(String name) throws Throwable {
        String address = name.replace("FOLDER", directory.toString());
        ProcessBuilder command = Tree.built().command("--data-dir=" + directory.resolve("data"));
        command.environment().put("NOTIFY_SOCKET", address);
        try (NotifySocket systemd = NotifySocket.bind(address);
                RunningNode node = RunningNode.start(command)) {
            assertThat(systemd.receive()).isEqualTo("READY=1");
            assertThat(node.put("a", "1")).isEqualTo(2);
            node.stop();
            assertThat(systemd.receive()).isEqualTo("STOPPING=1");
        }
    }

    @Test
    void launcherExecsJava() throws Exception {
        try (RunningNode node = start()) {
            assertThat(node.process().info().command().orElseThrow()).endsWith("/bin/java");
            assertThat(node.process().children()).isEmpty();
        }
    }

    @Test
    void acknowledgedWritesSurviveStopAndKill() throws Exception {
        try (RunningNode node = start()) {
            node.put("a", "1");
            node.stop();
        }
        try (RunningNode node = start()) {
            assertThat(node.range("a", "").getCount()).isEqualTo(1);
            assertThat(node.put("b", "2")).isEqualTo(3);
            node.kill();
        }
        try (RunningNode node = start()) {
            assertThat(node.range("a", "c").getCount()).isEqualTo(2);
            assertThat(node.range("a", "c").getHeader().getRevision()).isEqualTo(3);
        }
    }

    @Test
    void dataDirectoryHasNoSpecialFiles() throws Exception {
        try (RunningNode node = start()) {
            node.put("a", "1");
            assertThat(oddFiles()).isEmpty();
        }
    }

    private List<Path> oddFiles() throws IOException {
        try (var files = Files.walk(directory.resolve("data"))) {
            return files.filter(f -> !Files.isRegularFile(f) && !Files.isDirectory(f))
                    .toList();
        }
    }

    private RunningNode start() throws IOException {
        return RunningNode.start(Tree.built().command("--data-dir=" + directory.resolve("data")));
    }
}
