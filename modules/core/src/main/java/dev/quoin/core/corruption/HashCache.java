package dev.quoin.core.corruption;

import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.StoreView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the hashes returned to clients and those computed at compactions. Compacting at a revision changes the hash of
 * that revision, so the earlier hash is still returned, with the compacted revision at which it was computed.
 * Thread-safe.
 */
public final class HashCache {
    private static final int KEPT = 10;

    private final Map<Long, KeyHash.Result> told = new LinkedHashMap<>();

    /** Creates an empty cache. */
    public HashCache() {}

    /**
     * Returns the hash at a revision.
     *
     * @param asked the revision, or 0 for the current one
     * @param stop polled during the computation; true aborts it with {@link KeyHash.Interrupted}
     * @throws dev.quoin.core.answer.RequestException if the revision is compacted or in the future
     */
    public KeyHash.Result of(StoreView view, long asked, BooleanSupplier stop) {
        KeyHash.Result former = asked > 0 && asked == view.compacted() ? find(asked) : null;
        if (former != null) {
            return former;
        }
        KeyHash.Result computed = KeyHash.of(view, asked, stop);
        keep(computed);
        return computed;
    }

    private synchronized KeyHash.@Nullable Result find(long revision) {
        return told.get(revision);
    }

    /** Caches a hash, to be returned after a compaction at its revision. */
    public synchronized void keep(KeyHash.Result result) {
        told.remove(result.revision());
        told.put(result.revision(), result);
        if (told.size() > KEPT) {
            told.remove(told.keySet().iterator().next());
        }
    }

    /** Clears the cache after the state has been replaced. */
    public synchronized void storeReplaced() {
        told.clear();
    }
}
