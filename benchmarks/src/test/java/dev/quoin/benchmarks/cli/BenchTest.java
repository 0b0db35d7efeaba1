package dev.quoin.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("full")
class BenchTest {
    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        CommandLine command = Bench.commandLine();
        command.setOut(new PrintWriter(out)).setErr(new PrintWriter(err, true));
        return command.execute(arguments);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--rounds 1                                   | specify the servers with either --compare or --endpoint; see --help",
                "--endpoint 127.0.0.1:1 --compare a=/bin/cat | specify the servers with either --compare or --endpoint; see --help",
                "--compare a=/bin/cat --pid 1 | --pid requires --endpoint",
                "--endpoint 127.0.0.1:1 --auth | --auth requires --compare",
                "--endpoint 127.0.0.1:1 --workload snapshot | the workload snapshot requires --compare",
                "--endpoint 127.0.0.1:1 --cold 5 | --cold requires --compare",
                "--endpoint 127.0.0.1:1 --busy 5s | --busy requires --compare",
                "--compare a=/bin/cat --cold 5 --busy 5s | --busy and --cold cannot be combined: --cold needs a freshly started server",
                "--endpoint nowhere                           | --endpoint is host:port, not nowhere",
                "--endpoint 127.0.0.1:0                       | --endpoint is host:port, not 127.0.0.1:0",
                "--endpoint https://127.0.0.1:2379            | --endpoint: TLS is not supported: https://127.0.0.1:2379",
                "--endpoint 127.0.0.1:1 --workload put,nosuch | unknown workload nosuch; there are put, update, get, "
                        + "linearizable-get, list, list-stream, txn, mixed, compaction, watch, "
                        + "watch-prefix, watch-own, lease-grant, lease-keep-alive, empty, snapshot, "
                        + "reads-under-writes, kubernetes, kubernetes-incompressible, flood, replay",
                "--compare a=/bin/cat --cpu-limit -1 | --cpu-limit must be from 0.01 to 1024, not -1.0",
                "--compare a=/bin/cat --link-delay 1ms | --link-delay requires --members above 1",
                "--compare a=/bin/cat --workload replay | the workload replay requires --snapshot",
                "--compare a=/bin/cat --recording r | --recording requires --snapshot",
                "--endpoint 127.0.0.1:1 --snapshot s | --snapshot and --endpoint cannot be combined",
                "--endpoint 127.0.0.1:1 --clients 0           | --clients must be from 1 to 1000000, not 0",
                "--endpoint 127.0.0.1:1 --duration 5x         | Invalid value for option '--duration': not a duration such as 500ms or 10s: 5x",
                "--endpoint 127.0.0.1:1 --workload list --keys 5 | --list-keys 10000 is more than --keys 5",
                "--endpoint 127.0.0.1:1 --watchers 0          | --watchers must be from 1 to 1000000, not 0",
                "--endpoint 127.0.0.1:1 --workload watch --value-size 11 | --value-size must be at least 12 for watch, not 11",
                "--endpoint 127.0.0.1:1 --nosuch              | Unknown option: '--nosuch'",
                "--compare etcd=/no/such/file                 | no executable at /no/such/file",
                "--compare rocksdb                            | no Quoin launcher for the backend rocksdb: build it, or name its launcher with --quoin",
                "--compare a=/bin/cat,a=/bin/cat              | two servers are named a",
                "--compare a=/bin/cat --baseline b            | --baseline names a server that is not in --compare: b",
                "--compare a=/bin/cat --server-flag b=--x     | --server-flag names a server that is not in --compare: b",
                "--compare a=/bin/cat --auth --without-auth b | --without-auth names a server that is not in --compare: b",
                "--compare a=/bin/cat --without-auth a        | --without-auth requires --auth",
                "--compare a=/bin/cat --tls b                 | --tls names a server that is not in --compare: b",
                "--compare a=/bin/cat --server-flag b         | --server-flag is label=flag, not b",
            })
    void rejectsInvalidOptionsWithOneLineError(String arguments, String message) {
        assertThat(run(arguments.split(" +"))).isEqualTo(2);
        assertThat(err.toString().strip()).isEqualTo("bench: " + message);
    }

    @Test
    void reportsUnreachableServer() {
        assertThat(run("--endpoint", "127.0.0.1:1")).isEqualTo(1);
        assertThat(err.toString().lines()).last().asString().startsWith("bench: cannot connect to 127.0.0.1:1: ");
    }

    @Test
    void reportsServerExit() {
        assertThat(run("--compare", "broken=/bin/false", "--work-dir", directory.toString()))
                .isEqualTo(1);
        assertThat(err.toString()).contains("bench: broken exited with code 1");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void rejectsFileThatIsNotAReport() throws IOException {
        Path other = Files.writeString(directory.resolve("other.json"), "{}");
        assertThat(run("render", other.toString())).isEqualTo(1);
        assertThat(err.toString().strip()).isEqualTo("bench: " + other + ": not a report of format 1");
    }

    @Test
    void rejectsMissingReportFile() {
        assertThat(run("render", directory.resolve("none.json").toString())).isEqualTo(1);
        assertThat(err.toString().strip()).isEqualTo("bench: " + directory.resolve("none.json") + ": no such file");
    }

    @Test
    void exitsWithThreeOnProvenLoss() throws IOException {
        List<String> phases = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            phases.add("""
                    {"round": %d, "server": "%s", "workload": "put", "phase": "warm", "requests": 1,
                     "requestsPerSecond": %d, "p99Micros": 1, "unsupported": [], "cpuByThread": {}, "curve": []}
                    """.formatted(i / 2, i % 2 == 0 ? "a" : "b", i % 2 == 0 ? 100 : 80));
        }
        String json = """
                {"format": 1, "date": "2026-01-02", "command": "", "baseline": "a", "machine": {}, "settings": {},
                 "servers": [{"label": "a", "version": "", "flags": []}, {"label": "b", "version": "", "flags": []}],
                 "states": [], "profiles": [], "phases": %s}
                """.formatted(phases);
        String file = Files.writeString(directory.resolve("run.json"), json).toString();
        assertThat(run("render", file, "--fail-on-loss=25")).as("%s", err).isZero();
        assertThat(run("render", file, "--fail-on-loss=10")).isEqualTo(3);
        assertThat(err.toString()).contains("b is worse than a in put, warm: requests/s has the ratio 0.80");
    }
}
