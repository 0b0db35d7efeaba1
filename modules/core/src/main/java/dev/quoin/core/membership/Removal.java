package dev.quoin.core.membership;

import org.jspecify.annotations.Nullable;

/** Tracks whether this member was removed from the cluster, and notifies a listener. Thread-safe. */
public final class Removal {
    private boolean removed;
    private @Nullable Runnable task;

    /** Creates a tracker for a member that has not been removed. */
    public Removal() {}

    /** Records that this member was removed. Later calls have no effect. */
    public void happened() {
        Runnable first;
        synchronized (this) {
            first = removed ? null : task;
            removed = true;
        }
        if (first != null) {
            first.run();
        }
    }

    /** Runs a task when this member is removed, or immediately if it already was. */
    public void onRemoved(Runnable wanted) {
        boolean now;
        synchronized (this) {
            task = wanted;
            now = removed;
        }
        if (now) {
            wanted.run();
        }
    }
}
