package dev.quoin.backup.upload;

import dev.quoin.api.host.Agent;
import dev.quoin.core.store.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * A view of the store for a base or a hash. An open view keeps the backend from freeing space, and a call to the
 * archive can hang, for example on NFS. A watchdog therefore closes the view if it has not been read for some time. The
 * lock ensures that only one thread uses the view at a time.
 */
final class PinnedState implements AutoCloseable {
    private static final Duration MAX_IDLE = Duration.ofMinutes(2);

    private final Store.Pinned pinned;
    private final Agent watchdog;
    private final ReentrantLock lock = new ReentrantLock();
    private boolean used;
    private boolean closed;

    PinnedState(Store store, Agent watchdog) {
        this.pinned = store.pin();
        this.watchdog = watchdog;
        watchdog.schedule(MAX_IDLE.toNanos(), this::closeIfIdle);
    }

    long index() {
        return pinned.appliedIndex();
    }

    long revision() {
        return pinned.view().revision();
    }

    /** Runs a function that reads the view. The function must not call the archive. */
    <T> T read(Function<Store.Pinned, T> reader) throws IOException {
        lock.lock();
        try {
            if (closed) {
                throw new IOException("the archive accepted no data for " + MAX_IDLE.toMinutes() + " minutes");
            }
            used = true;
            return reader.apply(pinned);
        } finally {
            lock.unlock();
        }
    }

    private void closeIfIdle() {
        if (lock.tryLock()) {
            try {
                if (!used || closed) {
                    close();
                    return;
                }
                used = false;
            } finally {
                lock.unlock();
            }
        }
        watchdog.schedule(MAX_IDLE.toNanos(), this::closeIfIdle);
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            pinned.view().close();
        } finally {
            lock.unlock();
        }
    }
}
