package dev.quoin.tests.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** Runs threads that each repeat a step until stopped, and records the first failure. */
final class Workers implements AutoCloseable {
    /** An optional pause between steps, so that several long runs fit on a small machine. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(Long.getLong("quoin.cluster.pause", 0));

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();
    private volatile boolean stopping;

    void begin(String name, Runnable step) {
        threads.add(Thread.ofPlatform().name("load-" + name).start(() -> {
            try {
                while (!stopping) {
                    step.run();
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (Throwable e) {
                firstFailure.compareAndSet(null, e);
            }
        }));
    }

    /** @throws AssertionError if a worker has failed */
    void check() {
        if (firstFailure.get() != null) {
            throw new AssertionError("a client failed", firstFailure.get());
        }
    }

    /** Stops each worker after its current step. */
    @Override
    public void close() {
        stopping = true;
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while stopping " + thread.getName(), e);
            }
        }
        threads.clear();
    }
}
