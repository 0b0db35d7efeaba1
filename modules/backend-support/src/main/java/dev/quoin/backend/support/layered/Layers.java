package dev.quoin.backend.support.layered;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.OverlayCursor;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the layers above the engine.
 *
 * @param active the memtable that receives commits
 * @param frozen the memtable that is being applied to the engine or is waiting for disk space, or null if there is none
 * @param generation the number of times that a memtable has been frozen
 */
record Layers(Memtable active, @Nullable Memtable frozen, long generation) {
    byte @Nullable [] find(Table table, byte[] key, long commit) {
        byte[] value = active.find(table, key, commit);
        return value == null && frozen != null ? frozen.find(table, key, commit) : value;
    }

    Cursor over(Cursor base, Table table, byte @Nullable [] from, byte @Nullable [] to, long commit) {
        if (from != null && to != null && Arrays.compareUnsigned(from, to) >= 0) {
            return base;
        }
        Cursor cursor = base;
        if (frozen != null) {
            cursor = over(cursor, frozen, table, from, to, commit);
        }
        return over(cursor, active, table, from, to, commit);
    }

    private static Cursor over(
            Cursor base, Memtable memtable, Table table, byte @Nullable [] from, byte @Nullable [] to, long commit) {
        // Skip the overlay if the memtable has no writes for this table. Writes that arrive later belong to newer
        // commits, which this view must not see.
        return memtable.isEmpty(table.ordinal())
                ? base
                : new OverlayCursor(base, () -> {}, memtable.within(table, from, to, commit));
    }

    Layers freeze() {
        return new Layers(active.successor(), active, generation + 1);
    }

    /**
     * Freezes the active memtable when another frozen memtable is still waiting, because its flush failed on a full
     * disk. The two memtables are merged into one. Merging may save space, because newer writes replace older ones.
     */
    Layers freezeAgain(Memtable waiting) {
        return new Layers(active.successor(), waiting.with(active), generation + 1);
    }

    Layers thaw() {
        return new Layers(active, null, generation);
    }
}
