package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.sample.DataSample;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Measures servers in rounds. Each round has a new random order, so that no server gains from its position. */
public final class Comparison {
    private final Plan plan;
    private final List<ServerSpec> servers;

    /** Creates a comparison of servers with distinct labels. */
    public Comparison(Plan plan, List<ServerSpec> servers) {
        this.plan = plan;
        this.servers = List.copyOf(servers);
    }

    /** Runs all rounds. */
    public void run(GrpcConnector connector, Measurements measurements) throws IOException {
        DataSample sample = plan.sample();
        if (sample != null) {
            new SnapshotSetup(plan, sample).check(servers);
        } else if (plan.mode() != Plan.Mode.WARM_ONLY) {
            measurements.progress(0, servers.getFirst().label(), "warming up the load generator, not measured");
            new ServerGroup(plan.generatorWarmUp(), 0, connector, Measurements.silent()).run(servers.subList(0, 1));
        }
        if (plan.mode() != Plan.Mode.FRESH) {
            new ServerGroup(plan, 1, connector, measurements).run(servers);
            return;
        }
        Random random = new Random(plan.shape().seed());
        List<ServerSpec> order = new ArrayList<>(servers);
        for (int round = 1; round <= plan.rounds(); round++) {
            Collections.shuffle(order, random);
            for (ServerSpec server : order) {
                new ServerGroup(plan, round, connector, measurements).run(List.of(server));
            }
        }
        measurements.sortByRoundAndServer(
                servers.stream().map(ServerSpec::label).toList());
    }
}
