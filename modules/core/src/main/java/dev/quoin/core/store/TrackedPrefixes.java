package dev.quoin.core.store;

import java.util.List;

/** Passes the changes of a transaction to the tracked prefixes. Guarded by the store's writer lock. */
final class TrackedPrefixes {
    private PrefixUsage[] usages = {};

    void set(List<PrefixUsage> tracked) {
        for (PrefixUsage usage : usages) {
            usage.isTracked = tracked.contains(usage);
        }
        tracked.forEach(usage -> usage.isTracked = true);
        usages = tracked.toArray(PrefixUsage[]::new);
    }

    /** Adds a positive or negative change to every prefix of a key. */
    void add(byte[] key, long bytes, int keys) {
        for (PrefixUsage usage : usages) {
            if (usage.contains(key)) {
                usage.add(bytes, keys);
            }
        }
    }

    /** Forgets the changes of a transaction that failed. Called before each transaction. */
    void discard() {
        for (PrefixUsage usage : usages) {
            usage.discard();
        }
    }

    void commit() {
        for (PrefixUsage usage : usages) {
            usage.commit();
        }
    }
}
