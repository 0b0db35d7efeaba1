package dev.quoin.backend.support;

import dev.quoin.api.storage.StorageException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the open views and transactions of a store, so that they can be ended when the store closes.
 *
 * <p>Invariant: native memory is never freed during a call, and no call starts on freed memory. The gate ends a
 * {@link Guarded} instance only between calls, and later calls on that instance throw an exception.
 *
 * <p>Thread-safe. The gate's monitor guards the registration of views and transactions. An engine may also use the
 * monitor to guard any state that is shared between views.
 */
public final class Gate {
    private static final long WAIT_NANOS = 20_000;

    private final String store;
    private @Nullable Guarded head;
    private volatile boolean closed;

    /** Creates a gate for a store. Error messages identify the store by the given name, such as its directory. */
    public Gate(String store) {
        this.store = store;
    }

    /** Throws a {@link StorageException} of kind CLOSED if the store is closed. */
    public void check() {
        if (closed) {
            throw closedException();
        }
    }

    StorageException closedException() {
        return new StorageException(StorageException.Kind.CLOSED, store + ": the store is closed");
    }

    boolean isClosed() {
        return closed;
    }

    synchronized void add(Guarded guarded) {
        check();
        guarded.next = head;
        if (head != null) {
            head.previous = guarded;
        }
        head = guarded;
    }

    synchronized void remove(Guarded guarded) {
        if (guarded.previous != null) {
            guarded.previous.next = guarded.next;
        } else if (head == guarded) {
            head = guarded.next;
        }
        if (guarded.next != null) {
            guarded.next.previous = guarded.previous;
        }
        guarded.next = null;
        guarded.previous = null;
    }

    /**
     * Rejects further registrations and ends all open views and transactions, waiting for running calls to finish.
     *
     * @return false if the gate was already closed
     */
    public boolean close() {
        synchronized (this) {
            if (closed) {
                return false;
            }
            closed = true;
        }
        // Wait without holding the monitor, because a running call may need it to finish.
        while (!endAll()) {
            LockSupport.parkNanos(WAIT_NANOS);
        }
        return true;
    }

    private synchronized boolean endAll() {
        Guarded at = head;
        while (at != null) {
            Guarded next = at.next;
            at.tryEnd();
            at = next;
        }
        return head == null;
    }
}
