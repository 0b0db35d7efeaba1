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

    /** Runs all rounds on servers that are started once. */
    public void alternate(GrpcConnector connector, Findings findings) throws IOException {
        for (Workload workload : plan.workloads()) {
            if (workload.isOfMaintenance()) {
                throw new IllegalArgumentException("--keep-running does not support the workload " + workload.text());
            }
        }
        new Alternation(plan, connector, findings).run(servers);
    }

    /** Runs all rounds, each on new servers. */
    public void run(GrpcConnector connector, Findings findings) throws IOException {
        findings.progress(0, servers.getFirst().label(), "warming up the load generator, not measured");
        new ServerVisit(plan.rehearsal(), servers.getFirst(), 0, connector, Findings.unseen()).run();
        for (int round = 1; round <= plan.rounds(); round++) {
            for (ServerSpec server : servers) {
                new ServerVisit(plan, server, round, connector, findings).run();
            }
        }
    }
}
