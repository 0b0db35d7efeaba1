package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.LoadGenerator;
import dev.quoin.benchmarks.load.PhaseResult;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.proc.ProcessUsage;
import dev.quoin.benchmarks.report.Figures;
import dev.quoin.benchmarks.report.TrialRow;
import dev.quoin.benchmarks.run.Measurements;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Saturates one server with updates for the rounds of a plan, without a pause between them, while it compacts. */
public final class SustainedRun {
    private static final double MIB = 1 << 20;

    private final Plan plan;
    private final Duration compactEvery;
    private final Measurements measurements;

    /** The cumulative counters of all members. */
    private record Counters(long cpuNanos, long writtenBytes) {
        static Counters of(RunningServer server) throws IOException {
            ProcessUsage usage = server.process().account();
            return new Counters(usage.cpuNanos(), usage.writeBytes());
        }
    }

    public SustainedRun(Plan plan, Duration compactEvery, Measurements measurements) {
        this.plan = plan;
        this.compactEvery = compactEvery;
        this.measurements = measurements;
    }

    /** Starts a server, measures it and deletes it. If the server fails, it keeps its periods, but gets no total. */
    public void run(int round, ServerSpec spec, GrpcConnector connector) throws IOException {
        TrialRow row = new TrialRow(
                round,
                spec.label(),
                0,
                new LinkedHashMap<>(),
                Map.of(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                new ArrayList<>());
        try (RunningServer server = new RunningServer(plan, spec, connector, measurements)) {
            server.attempt(() -> {
                server.start(step -> measurements.progress(round, server.label(), step));
                server.fill(Workload.UPDATE, round);
                try (LoadGenerator load = server.connect(plan.shape());
                        PeriodicCompaction compaction = new PeriodicCompaction(server.connection(), compactEvery)) {
                    if (plan.warmUp().isPositive()) {
                        load.run(Workload.UPDATE, plan.warmUp(), Long.MAX_VALUE);
                    }
                    measure(server, load, compaction, row);
                }
            });
        }
        measurements.put(row);
    }

    private void measure(RunningServer server, LoadGenerator load, PeriodicCompaction compaction, TrialRow row)
            throws IOException {
        Counters first = Counters.of(server);
        PhaseResult total = PhaseResult.none();
        for (int period = 1; period <= plan.rounds(); period++) {
            Counters before = Counters.of(server);
            PhaseResult result = load.run(Workload.UPDATE, plan.time(), Long.MAX_VALUE);
            compaction.check();
            total = total.plus(result);
            Map<String, Double> figures = figures(server, result, before, total.nanos());
            row.periods().add(figures);
            measurements.progress(
                    row.round(),
                    server.label(),
                    String.format(
                            Locale.ROOT,
                            "period %d: %,.0f/s, p99 %,.1f ms, %,.0f MiB resident, %,.0f MiB on disk%s",
                            period,
                            figures.get(Figures.UPDATES),
                            figures.get(Figures.UPDATE_P99),
                            figures.get(Figures.MEMORY),
                            figures.get(Figures.DISK),
                            result.errorCount() == 0 ? "" : ", ERRORS " + result.errors()));
        }
        row.figures().putAll(figures(server, total, first, total.nanos()));
        row.errors().putAll(total.errors());
    }

    /** Returns the figures of a time span. CPU time and sizes are sums over the members, and sizes are from its end. */
    private static Map<String, Double> figures(RunningServer server, PhaseResult result, Counters before, long endNanos)
            throws IOException {
        Counters after = Counters.of(server);
        double requests = Math.max(1, result.requests());
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("measured time, s", endNanos / 1e9);
        figures.put(Figures.UPDATES, result.requestsPerSecond());
        figures.put(Figures.UPDATE_P99, result.micros(99) / 1e3);
        figures.put("max, ms", result.micros(100) / 1e3);
        figures.put(Figures.CPU_PER_UPDATE, (after.cpuNanos() - before.cpuNanos()) / 1e3 / requests);
        figures.put(Figures.BYTES_PER_UPDATE, (after.writtenBytes() - before.writtenBytes()) / requests);
        figures.put(Figures.MEMORY, server.process().account().memory().resident() / MIB);
        figures.put(Figures.DISK, server.home().bytesOnDisk() / MIB);
        figures.put("store, MiB", server.home().storeBytesOnDisk() / MIB);
        figures.put("failed requests", (double) result.errorCount());
        return figures;
    }
}
