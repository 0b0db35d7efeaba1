package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.proc.Memory;
import dev.quoin.benchmarks.report.Failure;
import dev.quoin.benchmarks.report.Median;
import dev.quoin.benchmarks.report.ServerRow;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Servers that run at the same time. They run every workload, and are then measured at rest. */
final class ServerGroup {
    private static final Duration SETTLE = Duration.ofSeconds(2);
    private static final int SNAPSHOT_RESTARTS = 3;

    private final Plan plan;
    private final int round;
    private final GrpcConnector connector;
    private final Measurements measurements;
    private final List<RunningServer> servers = new ArrayList<>();

    /** Creates a group whose first round has the given number. */
    ServerGroup(Plan plan, int round, GrpcConnector connector, Measurements measurements) {
        this.plan = plan;
        this.round = round;
        this.connector = connector;
        this.measurements = measurements;
    }

    /** Starts the servers, measures them, and deletes them. */
    void run(List<ServerSpec> specs) throws IOException {
        if (specs.isEmpty()) {
            measure();
            return;
        }
        if (!servers.isEmpty()) {
            IdleCpu.awaitQuiet(servers.getLast().process().account());
        }
        try (RunningServer server = new RunningServer(plan, specs.getFirst(), connector)) {
            server.start(step -> measurements.progress(round, server.label(), step));
            servers.add(server);
            run(specs.subList(1, specs.size()));
        }
    }

    private void measure() throws IOException {
        List<Double> starts = servers.stream().map(ServerGroup::startMillis).toList();
        Workload previous = null;
        for (Workload workload : plan.workloads()) {
            for (RunningServer server : servers) {
                if (previous != null) {
                    measurements.add(server.disk(round, previous));
                }
                boolean filled = server.fill(workload, round, measurements);
                if (plan.coldRequests() > 0 && (filled || previous != null)) {
                    server.restart();
                }
            }
            if (workload.measuresMaintenance()) {
                maintain(servers.getFirst(), workload);
            } else {
                new Turns(plan, workload, round, measurements).run(servers);
            }
            previous = workload;
        }
        List<ServerRow> states = plan.mode() == Plan.Mode.WARM_ONLY ? List.of() : atRest(starts);
        // Serving the metrics takes memory, which must not count.
        for (RunningServer server : servers) {
            measurements.add(server.disk(round, plan.workloads().getLast()));
        }
        for (int i = 0; i < states.size(); i++) {
            RunningServer server = servers.get(i);
            ServerRow state = states.get(i);
            if (plan.restart() && !plan.hasUsers(server.label())) {
                try {
                    state = state.restarted(restartMillis(server));
                } catch (IOException e) {
                    measurements.progress(round, server.label(), "the restart failed: " + e.getMessage());
                    measurements.add(new Failure(server.label(), Failure.Stage.RESTART));
                }
            }
            measurements.add(state);
        }
    }

    private double restartMillis(RunningServer server) throws IOException {
        measurements.progress(round, server.label(), "restarting");
        List<Double> times = new ArrayList<>();
        while (times.size() < (plan.sample() == null ? 1 : SNAPSHOT_RESTARTS)) {
            server.restart();
            times.add(startMillis(server));
        }
        if (servers.size() > 1) {
            IdleCpu.awaitQuiet(server.process().account());
        }
        return Median.of(times).value();
    }

    private static double startMillis(RunningServer server) {
        return server.process().startTime().toNanos() / 1e6;
    }

    /** Measures a compaction or snapshot. The plan ensures that the group has only this server. */
    private void maintain(RunningServer server, Workload workload) throws IOException {
        MaintenanceRun run = new MaintenanceRun(plan, server.label(), round, connector, measurements);
        if (workload == Workload.COMPACTION) {
            run.compaction(server.process(), server.filledRevision());
        } else {
            run.snapshot(server.process());
        }
    }

    private List<ServerRow> atRest(List<Double> starts) throws IOException {
        Map<String, Double> idlePercent = new LinkedHashMap<>();
        if (!plan.idle().isZero()) {
            IdleCpu.rest(SETTLE);
            for (RunningServer server : servers) {
                idlePercent.put(server.label(), IdleCpu.percent(server.process().account(), plan.idle()));
            }
        }
        List<ServerRow> states = new ArrayList<>();
        for (RunningServer server : servers) {
            Memory memory = server.process().account().memory();
            states.add(new ServerRow(
                    round,
                    server.label(),
                    starts.get(states.size()),
                    null,
                    idlePercent.get(server.label()),
                    memory.resident(),
                    memory.proportional(),
                    Math.max(measurements.peakBytes(round, server.label()), memory.resident()),
                    server.home().bytesOnDisk(),
                    server.restoredBytes()));
        }
        return states;
    }
}
