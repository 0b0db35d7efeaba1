package dev.quoin.benchmarks.cluster;

import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.proc.BlockDevice;
import dev.quoin.benchmarks.proc.Memory;
import dev.quoin.benchmarks.proc.ProcessUsage;
import dev.quoin.benchmarks.proc.TcpTraffic;
import dev.quoin.benchmarks.proc.ThreadGroups;
import dev.quoin.benchmarks.report.ClusterReport;
import dev.quoin.benchmarks.server.ServerHome;
import dev.quoin.benchmarks.server.ServerProcess;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Measures one server at one cluster size, starting with an empty store. Not thread-safe. */
public final class Trial {
    /** The beginning of the error of a trial that could not be finished. */
    public static final String ENDED_EARLY = "the trial ended early: ";

    private static final Duration POLL = Duration.ofMillis(500);
    private static final int POLLS_PER_PEER_SAMPLE = 10;
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(30);

    /** How long to wait for background work after loading, and for a compaction or list after the duration. */
    private static final Duration BACKGROUND_LIMIT = Duration.ofMinutes(15);

    /** A member counts as idle if it uses less than this fraction of a core. */
    private static final double IDLE_CORES = 0.1;

    /** A member that waits for its disk can look idle in a single poll. */
    private static final int IDLE_POLLS = 4;

    private static final double KIB = 1024;
    private static final double MIB = 1024 * KIB;

    private final Settings settings;
    private final Rates rates;
    private final Consumer<String> progress;
    private final ServerHome home;
    private final ProcessUsage servers;
    private final TcpTraffic peers;
    private final List<GrpcConnection> connections = new ArrayList<>();
    private final Map<String, Double> figures = new LinkedHashMap<>();
    private final Map<String, Double> cpuByThread = new LinkedHashMap<>();
    private final Map<String, Long> errors = new TreeMap<>();
    private final List<Map<String, Double>> minutes = new ArrayList<>();

    /** Cumulative counters at one instant. */
    private record Usage(
            long nanos,
            long writes,
            long serverCpu,
            long generatorCpu,
            Map<String, Long> threadCpu,
            long processBytes,
            OptionalLong deviceBytes,
            OptionalLong peerBytes) {}

    private Trial(Settings settings, Rates rates, Consumer<String> progress, ServerHome home, ProcessUsage servers) {
        this.settings = settings;
        this.rates = rates;
        this.progress = progress;
        this.home = home;
        this.servers = servers;
        peers = new TcpTraffic(settings.members() > 1 ? home.peerPorts() : List.<Integer>of());
    }

    /**
     * Runs a trial. If a member exits or loading fails, the result has that error and lacks most figures.
     *
     * @param progress receives a line at the start of each phase
     * @throws IOException if the server does not start
     */
    public static ClusterReport.Run run(
            Settings settings, ServerSpec spec, int round, int nodes, Consumer<String> progress)
            throws IOException, InterruptedException {
        Rates rates = Rates.of(nodes, settings.pods());
        ClusterState state = new ClusterState(Recording.read(), rates, settings.incompressible());
        ServerHome home = ServerHome.likeKubeadm(spec, settings.folder(), settings.members(), settings.prefix());
        try (GrpcConnector connector = new GrpcConnector(1)) {
            home.authenticate(connector);
            try (ServerProcess process = ServerProcess.start(home, connector)) {
                Trial trial = new Trial(settings, rates, progress, home, process.account());
                try {
                    trial.connect(connector, process.addresses());
                    trial.measure(trial.load(state));
                } catch (IOException e) {
                    trial.errors.put(ENDED_EARLY + e, 1L);
                } finally {
                    // An overloaded member can take minutes to shut down.
                    process.kill();
                }
                return trial.result(round, spec.label(), nodes);
            }
        } finally {
            if (settings.keepData()) {
                for (int member = 0; member < settings.members(); member++) {
                    progress.accept("kept the data of: " + String.join(" ", home.command(member)));
                }
            } else {
                home.close();
            }
        }
    }

    private void connect(GrpcConnector connector, List<InetSocketAddress> members)
            throws IOException, InterruptedException {
        for (int i = 0; i <= Traffic.API_SERVERS; i++) {
            connections.add(BlockingCall.await(connector.connect(members.get(i % members.size()))));
        }
    }

    /** Fills the store, waits until the members are idle, and returns the load to run. */
    private Traffic load(ClusterState state) throws IOException, InterruptedException {
        progress.accept("loading " + rates.pods() + " pods");
        Double gigabytes = settings.historyGigabytes();
        double seconds = gigabytes == null
                ? (double) settings.compactEvery().toSeconds()
                : gigabytes * 1e9 / state.historyBytesPerSecond();
        Loader loader = new Loader(state, rates, connections.getFirst(), Loader.MAX_PENDING);
        long begun = System.nanoTime();
        figures.put("loaded objects, MB", loader.objects() / 1e6);
        figures.put("loaded history, MB", loader.history(seconds) / 1e6);
        figures.put("loading, s", (System.nanoTime() - begun) / 1e9);
        progress.accept("waiting until the members are idle");
        awaitIdle();
        BlockDevice.sync(settings.folder());
        figures.put("disk use per member after loading, MiB", home.bytesOnDisk() / MIB / settings.members());
        return new Traffic(settings.timing(), rates, state, connections, loader.revision());
    }

    private void awaitIdle() throws IOException, InterruptedException {
        long begun = System.nanoTime();
        for (int idlePolls = 0; idlePolls < IDLE_POLLS; ) {
            if (!isWithin(BACKGROUND_LIMIT, begun)) {
                throw new IOException(
                        "the members are still busy " + BACKGROUND_LIMIT.toMinutes() + " minutes after loading");
            }
            long before = servers.cpuNanos();
            Thread.sleep(POLL);
            double cores = (double) (servers.cpuNanos() - before) / (double) POLL.toNanos();
            idlePolls = cores > IDLE_CORES * settings.members() ? 0 : idlePolls + 1;
        }
    }

    private void measure(Traffic traffic) throws IOException, InterruptedException {
        // Move the long-lived arrays to the old generation, so that copying them does not pause the load.
        System.gc();
        progress.accept("warming up");
        Future<?> ticks = onLoop(traffic::start);
        Usage before;
        Usage after;
        try {
            Thread.sleep(settings.warmUp());
            progress.accept("measuring");
            servers.resetPeak();
            before = usage(traffic);
            awaitEnd(traffic, before);
            after = usage(traffic);
            if (ticks.isDone()) {
                throw new IllegalStateException("the load generator failed: " + ticks.exceptionNow());
            }
        } catch (IOException e) {
            // A member has exited. Without its failures, it would look better than an overloaded one.
            errors.putAll(onLoop(traffic::finish));
            throw e;
        } finally {
            ticks.cancel(false);
        }
        Memory memory = servers.memory();
        long stopped = System.nanoTime();
        while (!onLoop(traffic::isDrained) && isWithin(DRAIN_LIMIT, stopped)) {
            Thread.sleep(POLL);
        }
        errors.putAll(onLoop(traffic::finish));
        figures.putAll(onLoop(traffic::figures));
        for (int i = 0; i < minutes.size(); i++) {
            int minute = i;
            minutes.get(minute).put(ClusterReport.LEASE_P99, onLoop(() -> traffic.leaseP99Millis(minute)));
        }
        addCosts(before, after);
        figures.put("resident memory per member, MiB", memory.resident() / MIB / settings.members());
        figures.put("peak resident memory per member, MiB", memory.peakResident() / MIB / settings.members());
        figures.put("disk use per member, MiB", home.bytesOnDisk() / MIB / settings.members());
    }

    /** Waits for the duration, and then for the end of a running compaction or list. */
    private void awaitEnd(Traffic traffic, Usage start) throws IOException, InterruptedException {
        long begun = start.nanos();
        Usage minuteStart = start;
        Duration limit = settings.duration().plus(BACKGROUND_LIMIT);
        int polls = 0;
        while (isWithin(settings.duration(), begun) || (isWithin(limit, begun) && onLoop(traffic::isMaintaining))) {
            if (settings.stopAtFailure() && onLoop(traffic::isOverloaded)) {
                return;
            }
            Thread.sleep(POLL);
            polls++;
            if (polls % POLLS_PER_PEER_SAMPLE == 0) {
                peers.sample();
            }
            long next = minutes.size() + 1L;
            if (next <= settings.duration().toMinutes() && !isWithin(Duration.ofMinutes(next), begun)) {
                Usage now = usage(traffic);
                addMinute(minuteStart, now);
                minuteStart = now;
            }
        }
    }

    private void addMinute(Usage before, Usage after) throws IOException {
        double writes = (double) Math.max(1, after.writes() - before.writes());
        Map<String, Double> minute = new LinkedHashMap<>();
        minute.put("CPU per write, all members, µs", (after.serverCpu() - before.serverCpu()) / 1e3 / writes);
        Map<String, Long> threads = ThreadGroups.used(before.threadCpu(), after.threadCpu());
        minute.put("JIT compilers, % of CPU", 100 * ThreadGroups.compilerShare(threads));
        minute.put("resident memory per member, MiB", servers.memory().resident() / MIB / settings.members());
        minutes.add(minute);
    }

    private Usage usage(Traffic traffic) throws IOException, InterruptedException {
        peers.sample();
        return new Usage(
                System.nanoTime(),
                onLoop(traffic::writes),
                servers.cpuNanos(),
                new ProcessUsage(ProcessHandle.current().pid(), false).cpuNanos(),
                servers.cpuNanosByThread(),
                servers.writeBytes(),
                BlockDevice.writtenBytes(settings.folder()),
                peers.bytes());
    }

    private void addCosts(Usage before, Usage after) {
        double seconds = (after.nanos() - before.nanos()) / 1e9;
        double writes = (double) Math.max(1, after.writes() - before.writes());
        figures.put("measured time, s", seconds);
        figures.put("writes/s", (after.writes() - before.writes()) / seconds);
        figures.put("CPU per write, all members, µs", (after.serverCpu() - before.serverCpu()) / 1e3 / writes);
        figures.put("CPU per write, load generator, µs", (after.generatorCpu() - before.generatorCpu()) / 1e3 / writes);
        addBytes("disk writes per write, block device, KiB", before.deviceBytes(), after.deviceBytes(), writes);
        figures.put("write_bytes per write, KiB", (after.processBytes() - before.processBytes()) / KIB / writes);
        addBytes("peer traffic per write, KiB", before.peerBytes(), after.peerBytes(), writes);
        ThreadGroups.used(before.threadCpu(), after.threadCpu())
                .forEach((group, nanos) -> cpuByThread.put(group, nanos / 1e3 / writes));
    }

    private void addBytes(String name, OptionalLong before, OptionalLong after, double writes) {
        if (before.isPresent() && after.isPresent()) {
            figures.put(name, (after.getAsLong() - before.getAsLong()) / KIB / writes);
        }
    }

    private ClusterReport.Run result(int round, String label, int nodes) {
        long failures = errors.values().stream().mapToLong(Long::longValue).sum();
        Map<String, Double> all = new LinkedHashMap<>();
        all.put("failed requests", (double) failures);
        all.putAll(figures);
        return new ClusterReport.Run(round, label, nodes, all, cpuByThread, errors, minutes);
    }

    private static boolean isWithin(Duration limit, long sinceNanos) {
        return System.nanoTime() - sinceNanos < limit.toNanos();
    }

    private <T> T onLoop(Callable<T> task) throws IOException, InterruptedException {
        return BlockingCall.await(connections.getFirst().executor().submit(task));
    }
}
