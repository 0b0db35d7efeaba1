package com.example.memory;

import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.PendingWrites;
import dev.quoin.backend.support.layered.Memtable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * All records at one point in time. A state is never modified, so any number of threads can read it.
 *
 * @param tables the tables, keyed by name because their order may change between starts
 * @param applied the index of the last transaction
 */
record State(Map<String, NavigableMap<byte[], byte[]>> tables, long applied) {
    static NavigableMap<byte[], byte[]> emptyTable() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    NavigableMap<byte[], byte[]> records(Table table) {
        NavigableMap<byte[], byte[]> records = tables.get(table.name());
        return records == null ? emptyTable() : records;
    }

    /** Returns the state after a transaction. Unmodified tables are shared with this state. */
    State with(List<Table> known, Memtable writes, long index) {
        Map<String, NavigableMap<byte[], byte[]>> after = new HashMap<>(tables);
        for (Table table : known) {
            if (!writes.isEmpty(table.ordinal())) {
                NavigableMap<byte[], byte[]> records = new TreeMap<>(records(table));
                writes.forEach(table.ordinal(), (key, value) -> {
                    if (value == PendingWrites.REMOVED) {
                        records.remove(key);
                    } else {
                        records.put(key, value);
                    }
                });
                after.put(table.name(), records);
            }
        }
        return new State(after, index);
    }
}
