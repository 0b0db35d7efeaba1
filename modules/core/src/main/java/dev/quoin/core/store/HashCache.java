package dev.quoin.core.store;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the hashes that were returned to clients or computed at compactions. Compacting at a revision changes the hash
 * of that revision. If a client requests the hash of that revision after the compaction, this cache returns the result
 * from before the compaction. The result includes the compacted revision that was in effect at that earlier time.
 * Thread-safe.
 */
public final class HashCache {
    private static final int KEPT = 10;

    private final Map<Long, KeyHash.Result> cached = new LinkedHashMap<>();

    /** Creates an empty cache. */
    public HashCache() {}

    /**
     * Returns the hash at a revision.
     *
     * @param requested the revision, or 0 for the current one
     * @param stop polled during the computation; true aborts it with {@link KeyHash.Interrupted}
     * @throws dev.quoin.core.response.RequestException if the revision is compacted or in the future
     */
    public KeyHash.Result of(StoreView view, long requested, BooleanSupplier stop) {
        KeyHash.Result previous = requested > 0 && requested == view.compacted() ? find(requested) : null;
        if (previous != null) {
            return previous;
        }
        KeyHash.Result computed = KeyHash.of(view, requested, stop);
        keep(computed);
        return computed;
    }

    private synchronized KeyHash.@Nullable Result find(long revision) {
        return cached.get(revision);
    }

    /**
     * Caches a hash, to be returned after a compaction at its revision. An ambiguous hash is not cached, because etcd
     * then returns another one with the same two revisions.
     */
    public synchronized void keep(KeyHash.Result result) {
        if (result.isAmbiguous()) {
            return;
        }
        cached.remove(result.revision());
        cached.put(result.revision(), result);
        if (cached.size() > KEPT) {
            cached.remove(cached.keySet().iterator().next());
        }
    }

    /** Clears the cache after the state has been replaced. */
    public synchronized void storeReplaced() {
        cached.clear();
    }
}
