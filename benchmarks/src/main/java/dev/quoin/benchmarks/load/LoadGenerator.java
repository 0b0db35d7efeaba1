package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.protocol.rpc.WatchRequest;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Holds the connections to one server and runs load phases over them sequentially. Not thread-safe. */
public final class LoadGenerator implements AutoCloseable {
    /** How long to wait for the last responses of a phase. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

    private static final int FILL_TXN_OPS = 64;
    private static final int FILL_TXN_BYTES = 1 << 19;

    /** The size of all clients' transactions together. Each client keeps its request in the heap. */
    private static final int FILL_BYTES = 1 << 25;

    private final List<GrpcConnection> connections = new ArrayList<>();
    private final LoadShape shape;
    private final ValuePool values;
    private long phases;
    private @Nullable Watching watching;
    private @Nullable Workload watched;
    private @Nullable Replay replay;

    /** Opens the connections, distributing them round-robin over the addresses. */
    public LoadGenerator(GrpcConnector connector, List<InetSocketAddress> addresses, LoadShape shape)
            throws IOException {
        this.shape = shape;
        values = ValuePool.of(shape);
        List<CompletableFuture<GrpcConnection>> connecting = new ArrayList<>();
        for (int i = 0; i < shape.connections(); i++) {
            connecting.add(connector.connect(addresses.get(i % addresses.size())));
        }
        for (int i = 0; i < shape.connections(); i++) {
            connected(connecting.get(i), addresses.get(i % addresses.size()));
        }
    }

    private void connected(CompletableFuture<GrpcConnection> connection, InetSocketAddress address) throws IOException {
        try {
            connections.add(connection.join());
        } catch (CompletionException e) {
            close();
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException(
                    "cannot connect to " + address.getHostString() + ":" + address.getPort() + ": "
                            + (cause.getMessage() == null ? cause : cause.getMessage()),
                    e);
        }
    }

    /** Sets the requests of {@link Workload#REPLAY}. */
    public void use(Replay requests) {
        replay = requests;
    }

    /** Writes every key once, in batched transactions from all clients concurrently. */
    public PhaseResult fill(Duration atMost) throws IOException {
        int fitting =
                Math.min(FILL_TXN_BYTES, FILL_BYTES / shape.clients()) / (shape.valueBytes() + KeySpace.KEY_BYTES);
        int batch = (int) Math.min(shape.keys(), Math.clamp(fitting, 1, FILL_TXN_OPS));
        long requests = (shape.keys() + batch - 1) / batch;
        Operation fill = new Requests(shape).fill(batch);
        Budget budget = new Budget(atMost, requests);
        KeyOrder order = KeyOrder.sequential(shape.keys());
        Phase phase = new Phase(List.of(fill), order, values, budget, shape.clients());
        return run(phase, shape.clients(), LoadClient::of, tallies(), atMost);
    }

    /** Runs a workload until the time limit or the request limit is reached. */
    public PhaseResult run(Workload workload, Duration time, long requests) throws IOException {
        return run(workload, time, new Budget(time, requests, shape.rate()));
    }

    /** Runs a workload until {@code end} completes or the time limit is reached. */
    public PhaseResult runUntil(CompletionStage<?> end, Workload workload, Duration atMost) throws IOException {
        Budget budget = new Budget(atMost, Long.MAX_VALUE);
        end.whenComplete((result, error) -> budget.end());
        return run(workload, atMost, budget);
    }

    /**
     * Opens the workload's watches unless they are already open, so that later phases do not measure watch creation.
     */
    public void prepare(Workload workload) throws IOException {
        if (workload == watched) {
            return;
        }
        closeWatches();
        List<WatchRequest> watches = workload.watches(shape);
        if (!watches.isEmpty()) {
            watching = Watching.begin(connections, watches);
            if (!workload.measuresEvents()) {
                watching.requestProgress(Kubernetes.PROGRESS_MILLIS);
            }
        }
        watched = workload;
    }

    private void closeWatches() {
        if (watching != null) {
            watching.close();
            watching = null;
        }
        watched = null;
    }

    private PhaseResult run(Workload workload, Duration time, Budget budget) throws IOException {
        List<Operation> operations = workload.operations(shape);
        prepare(workload);
        int clients = workload.clients(shape.clients());
        Map<EventExecutor, Tally> tallies = tallies();
        Client.Maker maker = LoadClient::of;
        if (workload == Workload.LEASE_KEEP_ALIVE) {
            maker = LeaseKeeper::of;
        } else if (workload == Workload.REPLAY) {
            Replay requests = Objects.requireNonNull(replay);
            maker = (connection, phase, tally, _, _) -> new ReplayClient(connection, phase, tally, requests);
        } else if (workload == Workload.READS_UNDER_WRITES) {
            maker = ReadsUnderWrites::client;
        } else if (watching != null && workload.measuresEvents()) {
            FanOut events = new FanOut(clients, workload.listeners(shape), tallies);
            watching.eventSink(events);
            maker = events;
        }
        return run(
                new Phase(operations, workload.order(shape), values, budget, clients), clients, maker, tallies, time);
    }

    private Map<EventExecutor, Tally> tallies() {
        IdentityHashMap<EventExecutor, Tally> tallies = new IdentityHashMap<>();
        connections.forEach(connection -> tallies.computeIfAbsent(connection.executor(), loop -> new Tally()));
        return tallies;
    }

    private PhaseResult run(
            Phase phase, int clients, Client.Maker maker, Map<EventExecutor, Tally> tallies, Duration time)
            throws IOException {
        phases++;
        long start = System.nanoTime();
        int begun = 0;
        for (int i = 0; i < connections.size(); i++) {
            int own = clientsOf(i, clients);
            begin(connections.get(i), phase, maker, tallies, i, begun, own);
            begun += own;
        }
        await(phase, time);
        return PhaseResult.of(tallies.values(), start);
    }

    private int clientsOf(int connection, int clients) {
        int each = clients / connections.size();
        return connection < clients % connections.size() ? each + 1 : each;
    }

    private void begin(
            GrpcConnection connection,
            Phase phase,
            Client.Maker maker,
            Map<EventExecutor, Tally> tallies,
            int connectionIndex,
            int first,
            int clients) {
        Tally tally = Objects.requireNonNull(tallies.get(connection.executor()));
        long seed = shape.seed() + 1_000_003L * phases + 31L * connectionIndex;
        connection.executor().execute(() -> {
            long now = System.nanoTime();
            for (int i = 0; i < clients; i++) {
                maker.make(connection, phase, tally, first + i, seed + ((long) i << 32))
                        .next(now);
            }
            connection.flush();
        });
    }

    private void await(Phase phase, Duration time) throws IOException {
        CompletableFuture<String> lost = watching == null ? new CompletableFuture<>() : watching.failure();
        lost.thenRun(phase::abandon);
        try {
            Duration max = time.plus(RESPONSE_TIMEOUT);
            if (!phase.running().await(max.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(phase.running().getCount() + " requests had no response after "
                        + RESPONSE_TIMEOUT.toSeconds() + " seconds");
            }
            if (lost.isDone()) {
                throw new IOException(lost.join());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() {
        closeWatches();
        connections.forEach(GrpcConnection::close);
    }
}
