package dev.quoin.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.report.Failure;
import dev.quoin.benchmarks.report.JsonReport;
import dev.quoin.benchmarks.report.PhaseRow;
import dev.quoin.benchmarks.report.Report;
import dev.quoin.benchmarks.server.ServerHome;
import dev.quoin.benchmarks.server.ServerProcess;
import dev.quoin.benchmarks.server.ServerSpec;
import dev.quoin.benchmarks.server.SnapshotFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares etcd with itself on a snapshot that has users and an alarm. Requires {@code QUOIN_PEER_BIN}. */
@Tag("full")
class CompareSnapshotTest {
    private static final String SECRET = "secret";

    @TempDir
    static Path source;

    @TempDir
    Path work;

    @TempDir
    Path reports;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private static Path program(String name) {
        return Path.of(System.getenv("QUOIN_PEER_BIN"), name);
    }

    @BeforeAll
    static void saveSnapshot() throws Exception {
        assumeThat(System.getenv("QUOIN_PEER_BIN")).as("QUOIN_PEER_BIN").isNotNull();
        ServerSpec spec = new ServerSpec("etcd", program("etcd"), List.of("--quota-backend-bytes=100000"), true);
        try (ServerHome home = ServerHome.likeKubeadm(spec, source, 1, List.of());
                GrpcConnector connector = new GrpcConnector(1)) {
            home.authenticate(connector);
            try (ServerProcess _ = ServerProcess.start(home, connector)) {
                assertThat(etcdctl(home, "put", SECRET, SECRET.repeat(200))).contains("OK");
                etcdctl(home, "user", "add", "root", "--no-password");
                assertThat(etcdctl(home, "auth", "enable")).contains("Authentication Enabled");
                assertThat(etcdctl(home, "put", "large", "x".repeat(100_000))).contains("space exceeded");
                new SnapshotFile(source.resolve(SECRET)).save(program("etcdctl"), home);
            }
        }
    }

    private static String etcdctl(ServerHome home, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program("etcdctl").toString()));
        command.addAll(home.clientFlags());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String[] arguments(String more) {
        return "--compare a=%s,b=%s --snapshot %s --work-dir %s --warmup 0s --idle 0s --without-restart %s"
                .formatted(program("etcd"), program("etcd"), source.resolve(SECRET), work, more)
                .split(" ");
    }

    private int run(String more) {
        return execute(arguments(more));
    }

    private int execute(String[] arguments) {
        return Bench.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
    }

    @Test
    void givesServersEqualWritesAndReportsNoData() throws IOException {
        Path json = reports.resolve("report.json");
        assertThat(run("--rounds 2 --requests 100 --json " + json))
                .as("%s", err)
                .isZero();
        Report report = JsonReport.read(Files.readString(json));
        assertThat(report.phases()).extracting(PhaseRow::requests).containsExactly(100L, 100L, 100L, 100L);
        assertThat(report.disk().getFirst().puts())
                .isPositive()
                .isEqualTo(report.disk().getLast().puts());
        assertThat(out.toString())
                .contains("assumed rate", "assumed updates")
                .contains("list at a past revision, ms", "deletions, ms", "compaction of the history, ms")
                .containsPattern("store after the restore, MiB .* 0\\.\\d\\d +0\\.\\d\\d ");
        assertThat(out + Files.readString(json)).doesNotContain(SECRET);
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void reportsFailedWarmUpAndRestartWithoutLosingResults() throws IOException {
        Path failing = Files.writeString(reports.resolve("failing"), """
                #!/bin/sh
                [ "$1" = --version ] || mkdir started || { echo %s; exit 1; }
                exec %s "$@" --max-request-bytes=1000
                """.formatted(SECRET, program("etcd")));
        assertThat(failing.toFile().setExecutable(true)).isTrue();
        Files.createSymbolicLink(reports.resolve("etcdutl"), program("etcdutl"));
        Path json = reports.resolve("report.json");

        int code = execute(
                "--compare a=%s,b=%s --snapshot %s --work-dir %s --json %s --warmup 1ms --idle 0s --rounds 1 --requests 20"
                        .formatted(failing, program("etcd"), source.resolve(SECRET), work, json)
                        .split(" "));

        assertThat(code).isEqualTo(1);
        assertThat(err.toString()).contains("which can contain stored keys: " + SECRET);
        Report report = JsonReport.read(Files.readString(json));
        assertThat(report.failures())
                .containsExactly(new Failure("a", Failure.Stage.WARM_UP), new Failure("a", Failure.Stage.RESTART));
        assertThat(report.states().getLast().restartMillis()).isPositive();
        assertThat(out + Files.readString(json)).contains("a failed to restart").doesNotContain(SECRET);
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void refusesRunThatDoesNotFitOnDisk() {
        assertThat(run("--rounds 2000000000 --rate 10000000")).isEqualTo(1);
        assertThat(err.toString()).contains("not enough disk space in " + work).doesNotContain("restoring");
    }

    @Test
    void continuesAfterFailedStartAndCrash() throws IOException {
        PrintWriter killer = new PrintWriter(err) {
            @Override
            public void flush() {
                if (err.toString().contains("replay, warm")) {
                    ProcessHandle.current()
                            .children()
                            .filter(child ->
                                    child.info().commandLine().orElse("").contains(work + "/quoin-bench-a-"))
                            .filter(ProcessHandle::destroyForcibly)
                            .forEach(child -> child.onExit().join());
                }
            }
        };
        Path json = reports.resolve("report.json");

        int code = Bench.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(killer)
                .execute(arguments("--compare c=%s --server-flag c=--unknown --rounds 3 --requests 20 --json %s"
                        .formatted(program("etcd"), json)));

        assertThat(code).isEqualTo(1);
        assertThat(err.toString()).contains("dropping c", "a exited with code 137; its last log line");
        Report report = JsonReport.read(Files.readString(json));
        assertThat(report.failures())
                .containsExactly(new Failure("c", Failure.Stage.RUN), new Failure("a", Failure.Stage.RUN));
        assertThat(report.phases()).extracting(PhaseRow::server).containsExactly("a", "b", "b", "b");
        assertThat(report.states()).hasSize(1);
        assertThat(report.baseline()).isEqualTo("b");
        assertThat(out.toString()).contains("a failed and was dropped");
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void deletesCopiesAfterSigterm() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Bench.class.getName()));
        command.addAll(List.of(arguments("--rounds 60")));
        Process bench = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader output = bench.inputReader()) {
            assertThat(output.lines().anyMatch(line -> line.contains("replay, warm")))
                    .isTrue();
            assertThat(work).isNotEmptyDirectory();
        } finally {
            bench.destroy();
        }
        assertThat(bench.waitFor()).isNotZero();
        assertThat(work).isEmptyDirectory();
    }
}
