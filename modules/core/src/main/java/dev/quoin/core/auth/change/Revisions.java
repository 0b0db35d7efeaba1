package dev.quoin.core.auth.change;

import dev.quoin.core.auth.state.AuthRows;
import dev.quoin.core.store.StoreTxn;

/** Advances the auth revision. */
final class Revisions {
    private Revisions() {}

    /** Increments the stored auth revision and returns the new value. */
    static long next(StoreTxn txn) {
        long next = AuthRows.revision(txn.backend()) + 1;
        AuthRows.revision(txn.tables(), next);
        return next;
    }
}
