package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.LoadGenerator;
import dev.quoin.benchmarks.load.PhaseResult;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.proc.ProcessUsage;
import dev.quoin.benchmarks.report.SustainedReport;
import dev.quoin.benchmarks.report.SustainedReport.Row;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/** Saturates one server with updates for the rounds of a plan, without a pause between them, while it compacts. */
public final class SustainedRun {
    private final Plan plan;
    private final Duration compactEvery;
    private final Measurements measurements;
    private final SustainedReport report;

    /** The cumulative counters of all members. */
    private record Counters(long cpuNanos, long writtenBytes) {
        static Counters of(RunningServer server) throws IOException {
            ProcessUsage usage = server.process().account();
            return new Counters(usage.cpuNanos(), usage.writeBytes());
        }
    }

    /** Creates a run that adds its rows to the report. */
    public SustainedRun(Plan plan, Duration compactEvery, Measurements measurements, SustainedReport report) {
        this.plan = plan;
        this.compactEvery = compactEvery;
        this.measurements = measurements;
        this.report = report;
    }

    /** Starts a server, measures it and deletes it. If the server fails, it keeps its periods, but gets no total. */
    public void run(ServerSpec spec, GrpcConnector connector) throws IOException {
        try (RunningServer server = new RunningServer(plan, spec, connector, measurements)) {
            server.attempt(() -> {
                server.start(step -> measurements.progress(1, server.label(), step));
                server.fill(Workload.UPDATE, 1);
                try (LoadGenerator load = server.connect(plan.shape());
                        PeriodicCompaction compaction = new PeriodicCompaction(server.connection(), compactEvery)) {
                    if (plan.warmUp().isPositive()) {
                        load.run(Workload.UPDATE, plan.warmUp(), Long.MAX_VALUE);
                    }
                    measure(server, load, compaction);
                }
            });
        }
    }

    private void measure(RunningServer server, LoadGenerator load, PeriodicCompaction compaction) throws IOException {
        Counters first = Counters.of(server);
        PhaseResult total = PhaseResult.none();
        for (int period = 1; period <= plan.rounds(); period++) {
            Counters before = Counters.of(server);
            PhaseResult result = load.run(Workload.UPDATE, plan.time(), Long.MAX_VALUE);
            compaction.check();
            total = total.plus(result);
            Row row = row(server, result, before, total.nanos());
            report.periods().add(row);
            measurements.progress(
                    period,
                    server.label(),
                    String.format(
                            Locale.ROOT,
                            "%,.0f/s, p99 %,.1f ms, %,d MiB resident, %,d MiB on disk%s",
                            row.requestsPerSecond(),
                            row.p99Micros() / 1e3,
                            row.residentBytes() >> 20,
                            row.diskBytes() >> 20,
                            row.errors() == 0 ? "" : ", ERRORS " + result.errors()));
        }
        report.totals().add(row(server, total, first, total.nanos()));
    }

    private static Row row(RunningServer server, PhaseResult result, Counters before, long endNanos)
            throws IOException {
        Counters after = Counters.of(server);
        double requests = Math.max(1, result.requests());
        return new Row(
                server.label(),
                endNanos / 1e9,
                result.requestsPerSecond(),
                result.micros(99),
                result.micros(100),
                (after.cpuNanos() - before.cpuNanos()) / 1e3 / requests,
                (after.writtenBytes() - before.writtenBytes()) / requests,
                server.process().account().memory().resident(),
                server.home().bytesOnDisk(),
                server.home().storeBytesOnDisk(),
                result.errorCount());
    }
}
