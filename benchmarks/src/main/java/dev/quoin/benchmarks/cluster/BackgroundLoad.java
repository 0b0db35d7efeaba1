package dev.quoin.benchmarks.cluster;

import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcConnector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

/** The load of a Kubernetes cluster on the pods of a {@link PodHistory}, while its owner does something else. */
public final class BackgroundLoad implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(30);

    private final List<GrpcConnection> connections = new ArrayList<>();
    private final Traffic traffic;
    private final Future<?> ticks;

    /**
     * Writes the Nodes and Leases, starts the load, and returns after the warm-up. The connector must have one thread.
     */
    public BackgroundLoad(PodHistory pods, Timing timing, GrpcConnector connector, InetSocketAddress member)
            throws IOException, InterruptedException {
        for (int i = 0; i <= Traffic.API_SERVERS; i++) {
            connections.add(BlockingCall.await(connector.connect(member)));
        }
        Loader loader = new Loader(pods.state, pods.rates, connections.getFirst(), Loader.MAX_PENDING);
        loader.heartbeats(pods.rates.nodes(), pods.rates.nodes());
        traffic = new Traffic(timing, pods.rates, pods.state, connections, loader.revision());
        List<GrpcConnection> apiServers = connections.subList(0, Traffic.API_SERVERS);
        ticks = onLoop(() -> traffic.start(apiServers, apiServers));
        Thread.sleep(timing.warmUp());
    }

    /** Waits until no compaction or list runs, and returns the duration of each successful compaction. */
    public List<Duration> awaitCompactions() throws IOException, InterruptedException {
        await(() -> !traffic.isMaintaining(), BlockingCall.LIMIT);
        return onLoop(traffic::compactions);
    }

    /** Stops the load, waits for the responses, and returns the number of failures by error. */
    public Map<String, Long> finish() throws IOException, InterruptedException {
        if (!ticks.cancel(false)) {
            throw new IllegalStateException("the load generator failed: " + ticks.exceptionNow());
        }
        await(traffic::isDrained, DRAIN_LIMIT);
        return onLoop(traffic::finish);
    }

    /** Returns the latencies by name. */
    public Map<String, Double> figures() throws IOException, InterruptedException {
        return onLoop(traffic::figures);
    }

    private void await(Callable<Boolean> condition, Duration limit) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        while (!onLoop(condition) && System.nanoTime() - begun < limit.toNanos()) {
            Thread.sleep(POLL);
        }
    }

    private <T> T onLoop(Callable<T> task) throws IOException, InterruptedException {
        return BlockingCall.await(connections.getFirst().executor().submit(task));
    }

    @Override
    public void close() {
        ticks.cancel(false);
        connections.forEach(GrpcConnection::close);
    }
}
