package dev.quoin.core.concurrency;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the responses of inner calls that wait for their client's event loop. One large value reaches every observer
 * of an election as a copy, and the loops are slower than the threads that make those copies. Thread-safe.
 */
final class InnerBacklog {
    private static final long MAX_BYTES = 4 << 20;

    private final Set<Runnable> waiters = new LinkedHashSet<>();
    private long bytes;

    synchronized void add(int size) {
        bytes += size;
    }

    void remove(int size) {
        List<Runnable> resumed = List.of();
        synchronized (this) {
            bytes -= size;
            if (bytes < MAX_BYTES && !waiters.isEmpty()) {
                resumed = List.copyOf(waiters);
                waiters.clear();
            }
        }
        resumed.forEach(Runnable::run);
    }

    /** Returns true if a stream may send. Otherwise, {@code resume} runs once when that has changed. */
    synchronized boolean hasSpace(Runnable resume) {
        if (bytes >= MAX_BYTES) {
            waiters.add(resume);
        }
        return bytes < MAX_BYTES;
    }

    /** Returns true if large responses that cannot wait must be refused. */
    synchronized boolean isOverfull() {
        return bytes >= 3 * MAX_BYTES;
    }
}
