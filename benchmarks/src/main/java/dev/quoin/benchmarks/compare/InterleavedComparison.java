package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.LoadGenerator;
import dev.quoin.benchmarks.load.PhaseResult;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.report.PhaseRow;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps all servers running and directs the load at each in turn. The measurements are then only seconds apart, which
 * reveals small differences on a machine whose speed drifts. A measurement ends only when the server is idle again, so
 * it includes any work that the server deferred.
 */
final class InterleavedComparison {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);
    private static final int MAX_SAMPLES = 60;
    private static final double QUIET_PERCENT = 15;

    private final Plan plan;
    private final GrpcConnector connector;
    private final Measurements measurements;
    private final List<RunningServer> servers = new ArrayList<>();

    InterleavedComparison(Plan plan, GrpcConnector connector, Measurements measurements) {
        this.plan = plan;
        this.connector = connector;
        this.measurements = measurements;
    }

    /** Starts the servers, measures each workload, and deletes the servers. */
    void run(List<ServerSpec> specs) throws IOException {
        if (specs.isEmpty()) {
            for (Workload workload : plan.workloads()) {
                measure(workload);
            }
            return;
        }
        try (RunningServer server = new RunningServer(plan, specs.getFirst(), connector)) {
            server.enableUsers();
            servers.add(server);
            run(specs.subList(1, specs.size()));
        }
    }

    private void measure(Workload workload) throws IOException {
        List<LoadGenerator> loads = new ArrayList<>();
        try {
            for (RunningServer server : servers) {
                server.fill(workload, 0, measurements);
                server.keepBusy(workload);
                loads.add(server.connect(workload.shape(plan.shape())));
                loads.getLast().prepare(workload);
                if (!plan.warmUp().isZero()) {
                    loads.getLast().run(workload, plan.warmUp(), Long.MAX_VALUE);
                }
                awaitQuiet(server);
            }
            for (int round = 1; round <= plan.rounds(); round++) {
                for (int i = 0; i < servers.size(); i++) {
                    turn(round, servers.get(i), loads.get(i), workload);
                }
            }
            for (RunningServer server : servers) {
                measurements.add(server.disk(0, workload));
            }
        } finally {
            loads.forEach(LoadGenerator::close);
        }
    }

    private void turn(int round, RunningServer server, LoadGenerator load, Workload workload) throws IOException {
        PhaseMeter meter = new PhaseMeter(server.process().account());
        measurements.add(meter.measure(round, server.label(), workload.text(), PhaseRow.WARM, () -> {
            PhaseResult result = load.run(workload, plan.time(), plan.requests());
            awaitQuiet(server);
            return result;
        }));
    }

    private static void awaitQuiet(RunningServer server) throws IOException {
        int samples = 1;
        while (IdleCpu.percent(server.process().account(), SAMPLE_INTERVAL) > QUIET_PERCENT && samples < MAX_SAMPLES) {
            samples++;
        }
    }
}
