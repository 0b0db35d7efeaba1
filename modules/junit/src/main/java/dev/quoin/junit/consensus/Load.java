package dev.quoin.junit.consensus;

import dev.quoin.embedded.QuoinServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A writer and a reader for each member, which run until the load is closed. */
final class Load implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final List<CompletableFuture<Void>> clients = new ArrayList<>();
    private volatile boolean closed;

    Load(EngineCluster cluster) {
        for (QuoinServer member : cluster.founders().members()) {
            repeat(() -> cluster.tryWrite(member));
            repeat(() -> cluster.outcome(cluster.read(member)));
        }
    }

    private void repeat(Runnable request) {
        Runnable loop = () -> {
            while (!closed) {
                request.run();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        };
        clients.add(CompletableFuture.runAsync(loop, Thread::startVirtualThread));
    }

    /** Waits for the clients, and throws if one has failed. */
    @Override
    public void close() {
        closed = true;
        clients.forEach(CompletableFuture::join);
    }
}
