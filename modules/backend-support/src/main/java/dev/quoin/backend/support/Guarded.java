package dev.quoin.backend.support;

import dev.quoin.api.storage.StorageException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The base class of views and transactions. One instance guards a view or transaction together with its cursors. Each
 * call runs between {@link #enter} and {@link #exit}, on one thread at a time. The instance's resources are released
 * exactly once, either by the user or by the {@link Gate}. They are never released during a call.
 */
public abstract class Guarded {
    private static final VarHandle STATE;
    private static final int IDLE = 0;
    private static final int BUSY = 1;
    private static final int ENDED = 2;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(Guarded.class, "state", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    final Gate gate;

    @Nullable
    Guarded next;

    @Nullable
    Guarded previous;

    @SuppressWarnings("UnusedVariable") // accessed through the VarHandle
    private volatile int state;

    /** Creates an unregistered instance. Call {@link #open} once it holds resources to release. */
    protected Guarded(Gate gate) {
        this.gate = gate;
    }

    /** Registers with the gate. Throws if the store is closed. */
    protected final void open() {
        gate.add(this);
    }

    /**
     * Marks the start of a call.
     *
     * @throws StorageException of kind CLOSED if this instance has ended
     * @throws IllegalStateException if another thread is in a call
     */
    protected final void enter() {
        if (!STATE.compareAndSet(this, IDLE, BUSY)) {
            refuse();
        }
    }

    /**
     * Throws if this instance has ended. An operation may call this method instead of {@link #enter} if it uses no
     * resource that could be released.
     */
    protected final void check() {
        if ((int) STATE.getAcquire(this) == ENDED) {
            refuse();
        }
    }

    /** Marks the end of a call. Must be called even if the call failed. */
    protected final void exit() {
        STATE.setRelease(this, IDLE);
    }

    /**
     * Marks the start of a call that is a no-op once this instance has ended, such as closing a cursor.
     *
     * @return false if this instance has ended
     */
    protected final boolean tryEnter() {
        if (STATE.compareAndSet(this, IDLE, BUSY)) {
            return true;
        }
        if ((int) STATE.getAcquire(this) != ENDED) {
            refuse();
        }
        return false;
    }

    private void refuse() {
        if ((int) STATE.getAcquire(this) != ENDED) {
            throw new IllegalStateException("a view is used by two threads at once");
        }
        throw gate.isClosed()
                ? gate.closedException()
                : new StorageException(StorageException.Kind.CLOSED, "the view is closed");
    }

    /** Ends this instance and releases its resources. Idempotent. */
    protected final void end() {
        synchronized (gate) {
            if (!tryEnd() && (int) STATE.getAcquire(this) == BUSY) {
                throw new IllegalStateException("a view is closed while another thread uses it");
            }
        }
    }

    /** Ends this instance if it is idle. The caller must hold the gate's monitor. */
    final boolean tryEnd() {
        if (!STATE.compareAndSet(this, IDLE, ENDED)) {
            return false;
        }
        try {
            release();
        } finally {
            gate.remove(this);
        }
        return true;
    }

    /** Releases the resources. Runs under the gate's monitor, so it must not block. */
    protected abstract void release();
}
