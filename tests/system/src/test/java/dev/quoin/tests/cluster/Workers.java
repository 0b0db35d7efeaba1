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

    /** An optional longer pause, which saves CPU while the test waits for something else. See {@link #hurry}. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(Long.getLong("quoin.cluster.idle", 0));

    /** Covers a fault that the test injects right after it has waited for requests. */
    private static final long HURRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();
    private volatile boolean stopping;
    private volatile boolean mayIdle;
    private volatile long hurriedAt;

    void begin(String name, Runnable step) {
        threads.add(Thread.ofPlatform().name("load-" + name).start(() -> {
            try {
                while (!stopping) {
                    step.run();
                    boolean idle = mayIdle && System.nanoTime() - hurriedAt > HURRY_NANOS;
                    LockSupport.parkNanos(PAUSE_NANOS + (idle ? IDLE_NANOS : 0));
                }
            } catch (Throwable e) {
                firstFailure.compareAndSet(null, e);
            }
        }));
    }

    /** Sets whether the workers slow down while nobody calls {@link #hurry}. */
    void mayIdle(boolean value) {
        mayIdle = value;
    }

    /** Lets the workers run at full speed for the next moment. */
    void hurry() {
        hurriedAt = System.nanoTime();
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
