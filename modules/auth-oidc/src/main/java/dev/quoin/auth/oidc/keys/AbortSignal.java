package dev.quoin.auth.oidc.keys;

import org.jspecify.annotations.Nullable;

/**
 * Cancels the current fetch and all later ones. Any thread may abort. Each method writes its own field before it reads
 * the other, so a fetch that starts during an abort is canceled at least once.
 */
final class AbortSignal {
    private volatile @Nullable Runnable current;
    private volatile boolean aborted;

    /** Sets the action that cancels the current fetch, and runs it if {@link #abort} has already been called. */
    void onAbort(Runnable cancel) {
        current = cancel;
        if (aborted) {
            cancel.run();
        }
    }

    void abort() {
        aborted = true;
        Runnable cancel = current;
        if (cancel != null) {
            cancel.run();
        }
    }
}
