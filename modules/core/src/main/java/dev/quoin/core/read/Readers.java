package dev.quoin.core.read;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The thread pool for reads that are too long for an event loop. Each thread has a bounded inbox, and a read is refused
 * if all are full. Thread-safe.
 */
public final class Readers implements AutoCloseable {
    private static final int INBOX = 1024;

    private final Clock clock;
    private final List<Agent> agents = new ArrayList<>();
    private final AtomicInteger next = new AtomicInteger();
    /** The number of accepted reads that have not started. */
    private final AtomicInteger waiting = new AtomicInteger();

    private volatile boolean closing;

    /** Starts the general reader threads. */
    public Readers(Host host, int threads) {
        this(host, "reader", threads);
    }

    /** Starts separate threads for a kind of read that must not delay the others. */
    public Readers(Host host, String name, int threads) {
        clock = host.clock();
        for (int i = 0; i < threads; i++) {
            agents.add(host.startAgent(name + "-" + i, INBOX, () -> {}));
        }
    }

    /**
     * Submits a read, or its next slice, to one of the threads.
     *
     * @return false if all inboxes are full
     */
    public boolean offer(Runnable read) {
        waiting.incrementAndGet();
        Runnable task = () -> {
            waiting.decrementAndGet();
            read.run();
        };
        int start = next.getAndIncrement();
        for (int i = 0; i < agents.size(); i++) {
            if (agents.get(Math.floorMod(start + i, agents.size())).offer(task)) {
                return true;
            }
        }
        waiting.decrementAndGet();
        return false;
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    /** Runs a short task after a delay. */
    void schedule(long nanos, Runnable task) {
        agents.getFirst().schedule(nanos, task);
    }

    /** Returns true if reads are waiting for a thread, so that a long read should yield. */
    public boolean othersWait() {
        return waiting.get() > 0;
    }

    /**
     * Returns true once the reader threads are shutting down. A read that runs as one long task, instead of in slices,
     * must poll this method.
     */
    public boolean isClosing() {
        return closing;
    }

    @Override
    public void close() {
        closing = true;
        agents.forEach(Agent::close);
    }
}
