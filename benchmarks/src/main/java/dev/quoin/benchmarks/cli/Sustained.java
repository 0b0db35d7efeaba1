package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.compare.Machine;
import dev.quoin.benchmarks.compare.Measurements;
import dev.quoin.benchmarks.compare.Plan;
import dev.quoin.benchmarks.compare.SustainedRun;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.LoadShape;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.report.Caveats;
import dev.quoin.benchmarks.report.JsonReport;
import dev.quoin.benchmarks.report.ServerInfo;
import dev.quoin.benchmarks.report.SustainedReport;
import dev.quoin.benchmarks.server.ServerSpec;
import dev.quoin.benchmarks.server.ServerSpecs;
import dev.quoin.benchmarks.server.ServerVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Compares servers under a load that leaves them no idle time for their background work. */
@Command(
        name = "sustained",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Updates random keys at full speed, with compactions, and reports each minute.")
final class Sustained implements Callable<Integer> {
    @Option(
            names = "--compare",
            required = true,
            split = ",",
            paramLabel = "SERVER",
            description = "servers to run one after another: a backend of Quoin, or label=PATH of an executable with "
                    + "etcd's flags; ratios refer to the first one that finishes")
    List<String> compare = List.of();

    @Option(names = "--members", description = "members per cluster; CPU and sizes are totals (default: 1)")
    int members = 1;

    @Option(names = "--duration", description = "measured time per server, rounded up to whole periods (default: 15m)")
    Duration time = Duration.ofMinutes(15);

    @Option(names = "--period", description = "time that each row of the report covers (default: 1m)")
    Duration period = Duration.ofMinutes(1);

    @Option(names = "--compact-every", description = "also the age of the oldest revision that stays (default: 1m)")
    Duration compactEvery = Duration.ofMinutes(1);

    @Option(names = "--warmup", description = "load before measuring (default: 10s)")
    Duration warmUp = Duration.ofSeconds(10);

    @Option(names = "--keys", description = "distinct keys, which are all written first (default: 1000000)")
    long keys = 1_000_000;

    @Option(names = "--value-size", description = "value size in bytes (default: 256)")
    int valueBytes = 256;

    @Option(names = "--clients", description = "concurrent requests over all connections (default: 1000)")
    int clients = 1000;

    @Option(names = "--connections", description = "TCP connections (default: 100)")
    int connections = 100;

    @Option(
            names = "--quoin",
            paramLabel = "PATH",
            description = "the Quoin launcher (default: the one built in this checkout)")
    @Nullable
    Path quoin;

    @Option(
            names = "--server-flag",
            paramLabel = "LABEL=FLAG",
            description = "a flag for one of the servers: rocksdb=--some-flag=value; may be repeated")
    List<String> serverFlags = List.of();

    @Option(
            names = "--work-dir",
            description = "parent of the temporary data directories (default: the system's temporary directory)")
    Path folder = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--json", paramLabel = "FILE", description = "write every period as JSON, after each server")
    @Nullable
    Path json;

    @Spec
    @Nullable
    CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        Plan plan = plan();
        List<ServerSpec> specs = new ServerSpecs(ServerOptions.launcher(quoin), serverFlags, List.of()).read(compare);
        List<ServerInfo> servers = new ArrayList<>();
        for (ServerSpec server : specs) {
            servers.add(new ServerInfo(server.label(), ServerVersion.withBackend(server), server.flags()));
        }
        Map<String, String> machine = Machine.facts(folder);
        Caveats.busy(machine).ifPresent(warning -> command.getErr().println("bench: " + warning));
        String commandText = CommandText.of(command.getParent().getParseResult().originalArgs());
        SustainedReport report =
                new SustainedReport(commandText, machine, servers, new ArrayList<>(), new ArrayList<>());
        OutputOptions.write(json, JsonReport.of(report));
        SustainedRun run = new SustainedRun(plan, compactEvery, new Measurements(command.getErr()), report);
        try (GrpcConnector connector = new GrpcConnector(1)) {
            for (ServerSpec server : specs) {
                run.run(server, connector);
                OutputOptions.write(json, JsonReport.of(report));
            }
        }
        command.getOut().print(report.text());
        command.getOut().flush();
        return report.totals().stream().filter(total -> total.errors() == 0).count() == specs.size() ? 0 : 1;
    }

    private Plan plan() {
        if (time.toMillis() < 1 || period.toMillis() < 1 || compactEvery.toMillis() < 1) {
            throw new IllegalArgumentException("--duration, --period and --compact-every must be at least 1ms");
        }
        return new Plan(
                List.of(Workload.UPDATE),
                new LoadShape(connections, clients, 1, valueBytes, keys, 1, 100, 1, 0),
                Plan.Mode.WARM_ONLY,
                Math.clamp(Math.ceilDiv(time.toMillis(), period.toMillis()), 1, Integer.MAX_VALUE),
                /* coldRequests= */ 0,
                /* busy= */ Duration.ZERO,
                warmUp,
                /* maxWarmUp= */ Duration.ZERO,
                period,
                /* requests= */ Long.MAX_VALUE,
                /* idle= */ Duration.ZERO,
                /* restart= */ false,
                /* superseded= */ 1,
                /* profile= */ false,
                members,
                /* auth= */ false,
                /* withoutAuth= */ List.of(),
                folder,
                /* sample= */ null);
    }
}
