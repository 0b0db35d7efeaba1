package dev.quoin.server.metrics;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.core.cost.ProcessVitals;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Measures the process for each minute of the cost table. Sync times and round trips are copied from the histograms
 * with etcd's names, so every plugin that exports those is covered.
 *
 * <p>Pauses are measured by a thread that only sleeps. It wakes late if the whole process does not run, whatever the
 * reason: a CPU limit, a busy machine, a stopped virtual machine, swapping or garbage collection.
 */
public final class VitalsMonitor implements AutoCloseable {
    private static final String SYNCS = "etcd_disk_wal_fsync_duration_seconds";
    private static final String ROUND_TRIPS = "etcd_network_peer_round_trip_time_seconds";
    private static final String PEER_LABEL = "To";

    /** The sleep is random, because a fixed one could keep missing the pauses of a CPU limit, which are periodic. */
    private static final long MIN_SLEEP_NANOS = 100_000_000L;

    private static final long MAX_SLEEP_NANOS = 300_000_000L;

    private final Agent agent;
    private final Clock clock;
    private final RandomGenerator random;
    private final ProcessVitals vitals =
            new ProcessVitals(new ProcessVitals.Totals(0, 0, throttledMillis()), VitalsMonitor::totals);

    private VitalsMonitor(Host host) {
        clock = host.clock();
        random = host.random("pause-timer");
        agent = host.startAgent("pause-timer", 2, () -> {});
    }

    /** Starts to measure. Call this before any plugin is opened. */
    public static VitalsMonitor start(Host host, PrometheusMeters meters) {
        VitalsMonitor monitor = new VitalsMonitor(host);
        meters.tap(SYNCS, _ -> monitor.vitals.syncs());
        meters.tap(ROUND_TRIPS, monitor::roundTripsOf);
        meters.counter(
                "quoin_process_cpu_throttled_seconds_total",
                "The time for which the CPU limit of a cgroup has throttled this process, summed over all CPUs.",
                () -> throttledMillis() / 1e3);
        monitor.agent.schedule(0, monitor::sleep);
        return monitor;
    }

    private Meters.Histogram roundTripsOf(List<Label> labels) {
        for (Label label : labels) {
            if (label.name().equals(PEER_LABEL) && label.value().matches("[0-9a-f]{1,16}")) {
                return vitals.roundTrips(Long.parseUnsignedLong(label.value(), 16));
            }
        }
        return _ -> {};
    }

    private void sleep() {
        long nanos = random.nextLong(MIN_SLEEP_NANOS, MAX_SLEEP_NANOS);
        long due = clock.nanoTime() + nanos;
        agent.schedule(nanos, () -> {
            vitals.pauses().observeNanos(Math.max(0, clock.nanoTime() - due));
            sleep();
        });
    }

    /** Returns the receiver of the measurements. */
    public ProcessVitals vitals() {
        return vitals;
    }

    private static ProcessVitals.Totals totals() {
        long gcMillis = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        return new ProcessVitals.Totals(gcMillis, Math.round(ProcFiles.cpuSeconds() * 1000), throttledMillis());
    }

    private static long throttledMillis() {
        return CpuThrottling.millis(Path.of("/"));
    }

    @Override
    public void close() {
        agent.close();
    }
}
