package dev.quoin.ctl.command.record;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs a bounded number of requests concurrently, but never two with overlapping footprints. */
final class InFlight implements AutoCloseable {
    private final int max;
    private final List<Footprint> under = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    InFlight(int max) {
        this.max = max;
    }

    /** Blocks until a slot is free and no overlapping request is in flight, then starts the request. */
    void send(Footprint keys, Runnable request) throws InterruptedException {
        synchronized (under) {
            while (under.size() >= max || under.stream().anyMatch(keys::overlaps)) {
                under.wait();
            }
            under.add(keys);
        }
        threads.execute(() -> {
            try {
                request.run();
            } finally {
                synchronized (under) {
                    under.remove(keys);
                    under.notifyAll();
                }
            }
        });
    }

    /** Waits for all requests to complete. */
    @Override
    public void close() {
        threads.close();
    }
}
