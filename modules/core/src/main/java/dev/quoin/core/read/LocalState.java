package dev.quoin.core.read;

import dev.quoin.core.answer.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.tuning.Tuning;

/**
 * The state of this member, from which services answer.
 *
 * @param store what this member has applied
 * @param views of the store, lent to event loops
 * @param headers name this member and its cluster
 * @param tuning says how the store is read
 */
public record LocalState(Store store, LoopViews views, ResponseHeaders headers, Tuning tuning) {
    /** Begins to lend views of a store. */
    public LocalState(Store store, ResponseHeaders headers, Tuning tuning) {
        this(store, new LoopViews(store, tuning.shareViews()), headers, tuning);
    }
}
