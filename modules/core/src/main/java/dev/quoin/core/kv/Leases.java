package dev.quoin.core.kv;

import dev.quoin.core.store.StoreView;

/** The lease lookup that key requests need. */
@FunctionalInterface
public interface Leases {
    /** Returns true if a lease exists in a view. */
    boolean exists(StoreView view, long lease);
}
