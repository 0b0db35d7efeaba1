package dev.quoin.core.store;

import org.jspecify.annotations.Nullable;

/**
 * A change of one key.
 *
 * @param deletion whether the key was deleted
 * @param key the user key
 * @param record the new version as an encoded KeyValue; for a deletion it has only the key and revision
 * @param previous the previous version, or null if there was none
 */
public record Event(boolean deletion, byte[] key, byte[] record, byte @Nullable [] previous) {
    /** Returns the approximate heap size in bytes. */
    public int footprint() {
        return 64 + key.length + record.length + (previous == null ? 0 : previous.length);
    }
}
