package dev.quoin.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.quoin.benchmarks.report.JsonReport;
import dev.quoin.benchmarks.report.PhaseRow;
import dev.quoin.benchmarks.report.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs small end-to-end comparisons of etcd with itself. Requires etcd in the directory {@code QUOIN_PEER_BIN}. */
@Tag("full")
class CompareEtcdTest {
    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private Report run(String arguments) throws IOException {
        String peers = System.getenv("QUOIN_PEER_BIN");
        assumeThat(peers).as("QUOIN_PEER_BIN").isNotNull();
        Path data = Files.createDirectory(directory.resolve("data"));
        Path json = directory.resolve("report.json");
        CommandLine command = Bench.commandLine();
        command.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        int code = command.execute(
                ("--connections 5 --clients 20 --value-size 100 --keys 500 --list-keys 100 --watchers 30 --warmup 0s "
                                + "--duration 300ms --requests 100 --work-dir " + data + " --json " + json + " "
                                + arguments.replace("PEER", peers))
                        .split(" "));
        assertThat(code).as(err.toString()).isZero();
        assertThat(data).isEmptyDirectory();
        return JsonReport.read(Files.readString(json));
    }

    @Test
    void startsOnceAndReportsColdTurnSeparately() throws IOException {
        Report report = run("--compare etcd=PEER --workload put --rounds 2 --warmup 10ms --max-warmup 1m --idle 0s "
                + "--without-restart");
        assertThat(report.phases()).extracting(PhaseRow::phase).containsExactly("cold", "warm", "warm");
        assertThat(report.states())
                .singleElement()
                .satisfies(state -> assertThat(state.restartMillis()).isNull());
    }

    @Test
    void measuresEveryServerInEveryRound() throws IOException {
        Report report = run("--compare etcd=PEER,same=PEER/etcd --server-flag same=--max-txn-ops=200 --tls same "
                + "--workload put,get --rounds 2 --cold 50 --idle 0s");
        assertThat(report.baseline()).isEqualTo("etcd");
        assertThat(report.phases())
                .hasSize(2 * 2 * 2 * 2)
                .allSatisfy(CompareEtcdTest::isMeasured)
                .extracting(row -> row.round() + " " + row.server() + " " + row.title())
                .doesNotHaveDuplicates()
                .containsSequence("1 etcd put, cold", "1 etcd put, warm", "1 etcd get, cold", "1 etcd get, warm")
                .containsSubsequence("1 same put, cold", "2 same get, warm");
        assertThat(report.phases())
                .filteredOn(row -> row.phase().equals(PhaseRow.COLD))
                .allSatisfy(row -> assertThat(row.requests()).isEqualTo(50));
    }

    @Test
    void serversThatKeepRunningAreFilledOnceAndTakeTurns() throws IOException {
        Report report =
                run("--compare etcd=PEER,same=PEER/etcd --tls same --keep-running --workload get,put --rounds 2");
        assertThat(report.phases())
                .allSatisfy(CompareEtcdTest::isMeasured)
                .extracting(row -> row.round() + " " + row.server() + " " + row.workload())
                .containsExactlyInAnyOrder(
                        "1 etcd get",
                        "1 same get",
                        "2 etcd get",
                        "2 same get",
                        "1 etcd put",
                        "1 same put",
                        "2 etcd put",
                        "2 same put");
        assertThat(report.phases()).extracting(PhaseRow::round).containsExactly(1, 1, 2, 2, 1, 1, 2, 2);
        assertThat(report.disk())
                .hasSize(4)
                .allSatisfy(row -> assertThat(row.logSyncs()).isPositive());
        assertThat(err.toString().lines().filter(line -> line.contains("filling")))
                .hasSize(2);
    }

    @Test
    void runsEveryWorkloadWithoutErrors() throws IOException {
        Report report = run("--compare etcd=PEER --rounds 1 --idle 200ms "
                + "--workload put,update,get,linearizable-get,list,list-stream,txn,mixed,"
                + "lease-grant,lease-keep-alive,empty,reads-under-writes");
        assertThat(report.phases()).hasSize(12).allSatisfy(CompareEtcdTest::isMeasured);
        assertThat(report.states()).hasSize(1).allSatisfy(state -> {
            assertThat(state.startMillis()).isPositive();
            assertThat(state.restartMillis()).isPositive();
            assertThat(state.residentBytes()).isPositive();
            assertThat(state.diskBytes()).isPositive();
        });
        assertThat(report.phases().getLast().besidePerSecond()).isPositive();
        assertThat(out.toString()).contains("put, warm", "mixed, warm", "others/s", "at rest");
    }

    @Test
    void putsAreMeasuredBeforeAndDuringMaintenance() throws IOException {
        Report report = run("--compare etcd=PEER --rounds 1 --idle 0s --superseded 500 --workload compaction,snapshot");
        assertThat(report.phases())
                .allSatisfy(row -> assertThat(row.errors()).isZero())
                .extracting(PhaseRow::title)
                .containsExactly("compaction, before", "compaction, during", "snapshot, before", "snapshot, during");
    }

    @Test
    void everyWatcherReceivesEveryPut() throws IOException {
        Report report =
                run("--compare etcd=PEER --rounds 1 --idle 0s --duration 1m --workload watch,watch-prefix,watch-own");
        assertThat(report.phases())
                .allSatisfy(CompareEtcdTest::isMeasured)
                .extracting(PhaseRow::requests)
                .containsExactly(100L * 30, 100L * 30, 100L);
    }

    /** A commit needs a round trip and a follower's sync, however fast the machine is. */
    @Test
    void delaysAddToEveryWrite() throws IOException {
        Report report = run("--compare etcd=PEER --members 3 --keep-running --rounds 1 --workload put --clients 1 "
                + "--mutual-tls --sync-delay 60ms --link-delay 20ms");
        assertThat(report.phases().getFirst().p50Micros()).isGreaterThanOrEqualTo(100_000);
        assertThat(report.machine()).containsEntry("delay added to each sync", "60.0 ms");
    }

    private static void isMeasured(PhaseRow row) {
        assertThat(row.errors()).as("%s", row).isZero();
        if (row.unsupported().isEmpty()) {
            assertThat(row.requests()).as("%s", row).isPositive();
            assertThat(row.p50Micros()).isPositive().isLessThanOrEqualTo(row.p99Micros());
        } else {
            assertThat(row.workload())
                    .as("the only workload that older servers lack")
                    .isEqualTo("list-stream");
        }
    }
}
