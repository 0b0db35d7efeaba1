package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.LoadGenerator;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.proc.Memory;
import dev.quoin.benchmarks.profile.FlightRecorder;
import dev.quoin.benchmarks.report.PhaseRow;
import dev.quoin.benchmarks.report.ServerRow;
import dev.quoin.benchmarks.server.ServerProcess;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.time.Duration;

/**
 * Measures one server in one round. Starts the server with no data, runs every workload, and measures the idle server.
 * Then stops the server and deletes its data.
 */
final class ServerRound {
    private static final Duration COLD_LIMIT = Duration.ofMinutes(2);
    private static final Duration SETTLE = Duration.ofSeconds(2);

    private final Plan plan;
    private final ServerSpec spec;
    private final int round;
    private final GrpcConnector connector;
    private final Measurements measurements;

    ServerRound(Plan plan, ServerSpec spec, int round, GrpcConnector connector, Measurements measurements) {
        this.plan = plan;
        this.spec = spec;
        this.round = round;
        this.connector = connector;
        this.measurements = measurements;
    }

    void run() throws IOException {
        try (RunningServer server = new RunningServer(plan, spec, connector)) {
            server.enableUsers();
            double startMillis = startMillis(server);
            boolean fresh = true;
            for (Workload workload : plan.workloads()) {
                fresh &= !server.fill(workload, round, measurements);
                if (plan.coldRequests() > 0 && !fresh) {
                    server.restart();
                }
                if (workload.measuresMaintenance()) {
                    maintain(server, workload);
                } else {
                    visit(server, workload);
                }
                fresh = false;
                if (workload != plan.workloads().getLast()) {
                    measurements.add(server.disk(round, workload));
                }
            }
            ServerRow rest = atRest(server, startMillis);
            // Serving the metrics takes memory, which must not count.
            measurements.add(server.disk(round, plan.workloads().getLast()));
            if (plan.restart() && !plan.hasUsers(spec.label())) {
                server.restart();
                rest = rest.restarted(startMillis(server));
            }
            measurements.add(rest);
        }
    }

    private static double startMillis(RunningServer server) {
        return server.process().startTime().toNanos() / 1e6;
    }

    private void maintain(RunningServer server, Workload workload) throws IOException {
        MaintenanceRun visit = new MaintenanceRun(plan, spec.label(), round, connector, measurements);
        if (workload == Workload.COMPACTION) {
            visit.compaction(server.process(), server.filledRevision());
        } else {
            visit.snapshot(server.process());
        }
    }

    private void visit(RunningServer running, Workload workload) throws IOException {
        running.keepBusy(workload);
        ServerProcess server = running.process();
        PhaseMeter meter = new PhaseMeter(server.account());
        try (LoadGenerator load = running.connect(workload.shape(plan.shape()))) {
            load.prepare(workload);
            if (plan.coldRequests() > 0) {
                measurements.add(meter.measure(
                        round,
                        spec.label(),
                        workload.text(),
                        PhaseRow.COLD,
                        () -> load.run(workload, COLD_LIMIT, plan.coldRequests())));
            }
            if (!plan.warmUp().isZero()) {
                load.run(workload, plan.warmUp(), Long.MAX_VALUE);
            }
            measurements.add(meter.measure(
                    round,
                    spec.label(),
                    workload.text(),
                    PhaseRow.WARM,
                    () -> load.run(workload, plan.time(), plan.requests())));
            if (plan.profile() && round == 1 && FlightRecorder.isJvm(server.pid())) {
                measurements.add(new FlightRecorder(server.pid())
                        .during(
                                spec.label() + ", " + workload.text(),
                                () -> load.run(workload, plan.time(), plan.requests())));
            }
        }
    }

    private ServerRow atRest(RunningServer server, double startMillis) throws IOException {
        Double idlePercent = null;
        if (!plan.idle().isZero()) {
            IdleCpu.rest(SETTLE);
            idlePercent = IdleCpu.percent(server.process().account(), plan.idle());
        }
        Memory memory = server.process().account().memory();
        return new ServerRow(
                round,
                spec.label(),
                startMillis,
                null,
                idlePercent,
                memory.resident(),
                memory.proportional(),
                Math.max(measurements.peakBytes(round, spec.label()), memory.resident()),
                server.home().bytesOnDisk());
    }
}
