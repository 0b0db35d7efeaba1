package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.util.List;

/**
 * Measures the servers one at a time in interleaved order (A B C, A B C), so that machine drift affects all equally.
 */
public final class Comparison {
    private final Plan plan;
    private final List<ServerSpec> servers;

    /** Creates a comparison of servers with distinct labels. */
    public Comparison(Plan plan, List<ServerSpec> servers) {
        this.plan = plan;
        this.servers = List.copyOf(servers);
    }

    /** Starts each server once and runs all rounds without restarting the servers. */
    public void alternate(GrpcConnector connector, Measurements measurements) throws IOException {
        for (Workload workload : plan.workloads()) {
            if (workload.measuresMaintenance()) {
                throw new IllegalArgumentException("--keep-running does not support the workload " + workload.text());
            }
        }
        new InterleavedComparison(plan, connector, measurements).run(servers);
    }

    /** Runs all rounds, starting new servers for each round. */
    public void run(GrpcConnector connector, Measurements measurements) throws IOException {
        measurements.progress(0, servers.getFirst().label(), "warming up the load generator, not measured");
        new ServerRound(plan.generatorWarmUp(), servers.getFirst(), 0, connector, Measurements.silent()).run();
        for (int round = 1; round <= plan.rounds(); round++) {
            for (ServerSpec server : servers) {
                new ServerRound(plan, server, round, connector, measurements).run();
            }
        }
    }
}
