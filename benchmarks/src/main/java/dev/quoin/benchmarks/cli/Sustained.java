package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.compare.Plan;
import dev.quoin.benchmarks.compare.SustainedRun;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.LoadShape;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.server.Conditions;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares servers under a load that leaves them no idle time for their background work. */
@Command(
        name = "sustained",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Updates random keys at full speed, with compactions, and reports each minute.")
final class Sustained implements Callable<Integer> {
    @Mixin
    Runner runner = new Runner();

    @Option(names = "--members", description = "members per cluster; CPU and sizes are totals (default: 1)")
    int members = 1;

    @Option(names = "--duration", description = "measured time per server, rounded up to whole periods (default: 15m)")
    Duration time = Duration.ofMinutes(15);

    @Option(names = "--rounds", description = "rounds, each with new servers in the opposite order (default: 1)")
    int rounds = 1;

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

    @Option(names = "--compressible", description = "write text like that of Kubernetes objects, not random bytes")
    boolean compressible;

    @Option(names = "--clients", description = "concurrent requests over all connections (default: 1000)")
    int clients = 1000;

    @Option(names = "--connections", description = "TCP connections (default: 100)")
    int connections = 100;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Plan plan = plan();
        List<ServerSpec> servers = runner.servers(Conditions.NONE, List.of());
        return runner.run(Runner.describe(servers), Conditions.NONE, Map.of(), measurements -> {
            SustainedRun run = new SustainedRun(plan, compactEvery, measurements);
            try (GrpcConnector connector = new GrpcConnector(1)) {
                for (int round = 1; round <= rounds; round++) {
                    for (ServerSpec server : round % 2 == 1 ? servers : servers.reversed()) {
                        run.run(round, server, connector);
                    }
                }
            }
        });
    }

    private Plan plan() {
        if (time.toMillis() < 1 || period.toMillis() < 1 || compactEvery.toMillis() < 1) {
            throw new IllegalArgumentException("--duration, --period and --compact-every must be at least 1ms");
        }
        if (rounds < 1) {
            throw new IllegalArgumentException("--rounds must be at least 1, not " + rounds);
        }
        return new Plan(
                List.of(Workload.UPDATE),
                new LoadShape(connections, clients, 1, valueBytes, keys, 1, 100, 1, 0, compressible),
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
                runner.folder,
                /* sample= */ null);
    }
}
