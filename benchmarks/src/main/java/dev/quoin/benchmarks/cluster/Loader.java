package dev.quoin.benchmarks.cluster;

import dev.quoin.benchmarks.cluster.ClusterState.Replacement;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.TxnRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Fills an empty store with pipelined transactions. Not thread-safe. */
final class Loader {
    /** etcd keeps its last 5,000 log entries in memory, so larger transactions would inflate its memory use. */
    private static final int LARGE_PER_TXN = 16;

    private static final int SMALL_PER_TXN = 100;
    static final int MAX_PENDING = 32;

    /** The number of replacements that take their steps together. */
    private static final int WAVE = 1024;

    private static final int ATTEMPTS = 10;
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final long TIMEOUT_SECONDS = 120;

    private record Batch(List<Write> writes, CompletableFuture<Request> response) {}

    private final ClusterState state;
    private final Rates rates;
    private final GrpcConnection connection;
    private final int maxPending;
    private final boolean guarded;
    private long revision;

    Loader(ClusterState state, Rates rates, GrpcConnection connection, int maxPending) {
        this(state, rates, connection, maxPending, false);
    }

    private Loader(ClusterState state, Rates rates, GrpcConnection connection, int maxPending, boolean guarded) {
        this.guarded = guarded;
        this.maxPending = maxPending;
        this.state = state;
        this.rates = rates;
        this.connection = connection;
    }

    /** Returns a loader that sends each write in its own transaction, as the API server does. */
    static Loader withSingleWrites(ClusterState state, Rates rates, GrpcConnection connection) {
        // The next write of a Node or Lease needs the revision of the previous one.
        return new Loader(state, rates, connection, Math.min(MAX_PENDING, rates.nodes()), true);
    }

    /** Returns the store's revision after the writes so far. */
    long revision() {
        return revision;
    }

    /** Writes every object once, and returns the bytes of the values. */
    long objects() throws IOException, InterruptedException {
        return write(rates.pods(), LARGE_PER_TXN, slot -> state.firstPod((int) slot))
                + heartbeats(rates.nodes(), rates.nodes());
    }

    /** Writes the updates of the given time without their events, and returns the bytes of the values. */
    long history(double seconds) throws IOException, InterruptedException {
        long bytes = heartbeats((long) (seconds * rates.nodeUpdates()), (long) (seconds * rates.leaseUpdates()));
        long left = (long) (seconds * rates.replacements());
        while (left > 0) {
            List<Replacement> wave = Stream.generate(state::nextReplacement)
                    .limit(Math.min(left, Math.min(WAVE, rates.pods())))
                    .toList();
            for (int i = 0; i < ClusterState.POD_WRITES; i++) {
                int step = i;
                bytes +=
                        write(wave.size(), LARGE_PER_TXN, n -> wave.get((int) n).step(step));
            }
            left -= wave.size();
        }
        return bytes;
    }

    long heartbeats(long nodes, long leases) throws IOException, InterruptedException {
        // A transaction must not put a key twice.
        return write(nodes, Math.min(LARGE_PER_TXN, rates.nodes()), _ -> state.nodes.next())
                + write(leases, Math.min(SMALL_PER_TXN, rates.nodes()), _ -> state.leases.next());
    }

    /** Waits until all writes are stored, and returns the bytes of their values. */
    long write(long count, int maxPerTxn, LongFunction<Write> source) throws IOException, InterruptedException {
        int perTxn = guarded ? 1 : maxPerTxn;
        Deque<Batch> pending = new ArrayDeque<>();
        long bytes = 0;
        for (long first = 0; first < count; first += perTxn) {
            List<Write> writes = new ArrayList<>();
            for (long n = first; n < Math.min(count, first + perTxn); n++) {
                writes.add(source.apply(n));
                bytes += writes.getLast().value().size();
            }
            pending.add(new Batch(writes, send(writes)));
            if (pending.size() == maxPending) {
                finish(pending.remove());
            }
        }
        for (Batch batch : pending) {
            finish(batch);
        }
        return bytes;
    }

    private TxnRequest transaction(List<Write> writes) {
        if (guarded) {
            return writes.getFirst().guarded(0);
        }
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        writes.forEach(write -> txn.addSuccess(write.operation(0)));
        return txn.build();
    }

    private CompletableFuture<Request> send(List<Write> writes) {
        CompletableFuture<Request> response = new CompletableFuture<>();
        Request request = new Request(EtcdMethods.KV_TXN, transaction(writes), response::complete);
        connection.executor().execute(() -> {
            request.start(connection);
            connection.flush();
        });
        return response;
    }

    /** Waits for a batch. Retries it after an error, because loading can overload a member and cause an election. */
    private void finish(Batch batch) throws IOException, InterruptedException {
        Request response = await(batch.response());
        for (int attempt = 1; !response.status.isOk(); attempt++) {
            if (attempt == ATTEMPTS) {
                throw new IOException("loading failed: " + response.status.message());
            }
            Thread.sleep(RETRY_PAUSE);
            response = await(send(batch.writes()));
        }
        if (!response.succeeded) {
            throw new IOException("loading failed: a transaction found an unexpected revision");
        }
        revision = Math.max(revision, response.revision);
        for (Write write : batch.writes()) {
            write.stored().accept(response.revision);
        }
    }

    private static Request await(CompletableFuture<Request> response) throws IOException, InterruptedException {
        try {
            return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("loading failed: no response within " + TIMEOUT_SECONDS + " s", e);
        }
    }
}
