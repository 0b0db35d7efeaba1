package com.example.memory;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.layered.BaseView;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;

/** A read-only view of one immutable state. */
record MemoryView(State state) implements BaseView {
    @Override
    public ByteBuffer get(Table table, byte[] key) {
        byte[] value = state.records(table).get(key);
        return value == null ? null : ByteBuffer.wrap(value);
    }

    /** Opens a cursor. A null bound leaves that end of the range open. */
    @Override
    public Cursor cursor(Table table, byte[] from, byte[] to) {
        NavigableMap<byte[], byte[]> records = state.records(table);
        if (from != null && to != null && Arrays.compareUnsigned(from, to) >= 0) {
            return new MemoryCursor(State.emptyTable());
        }
        NavigableMap<byte[], byte[]> tail = from == null ? records : records.tailMap(from, true);
        return new MemoryCursor(to == null ? tail : tail.headMap(to, false));
    }

    @Override
    public void close() {}
}
