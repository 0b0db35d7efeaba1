package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.protocol.rpc.WatchRequest;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Watches that stay open from phase to phase, spread evenly over the connections. */
final class Watching implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 60;

    private final List<WatchCall> calls = new ArrayList<>();
    private final List<Future<?>> timers = new ArrayList<>();
    private final AtomicInteger awaited;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private volatile EventSink eventSink = EventSink.NONE;

    private Watching(int watches) {
        awaited = new AtomicInteger(watches);
    }

    /** Creates all watches and waits until the server has confirmed them. */
    static Watching begin(List<GrpcConnection> connections, List<WatchRequest> creations) throws IOException {
        Watching watching = new Watching(creations.size());
        int streams = Math.min(connections.size(), creations.size());
        for (int i = 0; i < streams; i++) {
            GrpcConnection connection = connections.get(i);
            List<WatchRequest> own = new ArrayList<>();
            for (int n = i; n < creations.size(); n += streams) {
                own.add(creations.get(n));
            }
            WatchCall call = new WatchCall(connection, own, watching);
            watching.calls.add(call);
            connection.executor().execute(() -> {
                connection.start(call);
                connection.flush();
            });
        }
        try {
            watching.ready.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (RuntimeException e) {
            watching.close();
            throw new IOException("cannot watch: " + watching.failure.getNow("no answer"), e);
        }
        return watching;
    }

    void created() {
        if (awaited.decrementAndGet() == 0) {
            ready.complete(null);
        }
    }

    void failed(String why) {
        failure.complete(why);
        ready.completeExceptionally(new IOException(why));
    }

    /** Returns a future that completes with the reason if a watch ends unexpectedly. */
    CompletableFuture<String> failure() {
        return failure;
    }

    EventSink eventSink() {
        return eventSink;
    }

    /** Sets the receiver of subsequent events. */
    void eventSink(EventSink next) {
        eventSink = next;
    }

    /** Starts sending periodic progress requests on every stream. */
    void requestProgress(long millis) {
        for (WatchCall call : calls) {
            timers.add(call.connection()
                    .executor()
                    .scheduleAtFixedRate(call::requestProgress, millis, millis, TimeUnit.MILLISECONDS));
        }
    }

    @Override
    public void close() {
        timers.forEach(timer -> timer.cancel(false));
        for (WatchCall call : calls) {
            GrpcConnection connection = call.connection();
            connection.executor().execute(() -> {
                connection.cancel(call);
                connection.flush();
            });
        }
    }
}
