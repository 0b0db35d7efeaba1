package com.example.memory;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;

/** Iterates over the records between two bounds. */
final class MemoryCursor implements Cursor {
    private final NavigableMap<byte[], byte[]> records;
    private Map.Entry<byte[], byte[]> here;

    MemoryCursor(NavigableMap<byte[], byte[]> records) {
        this.records = records;
    }

    private boolean standOn(Map.Entry<byte[], byte[]> record) {
        here = record;
        return record != null;
    }

    private Map.Entry<byte[], byte[]> here() {
        if (here == null) {
            throw new IllegalStateException("cursor is not positioned");
        }
        return here;
    }

    @Override
    public boolean first() {
        return standOn(records.firstEntry());
    }

    @Override
    public boolean last() {
        return standOn(records.lastEntry());
    }

    @Override
    public boolean seek(byte[] key) {
        return standOn(records.ceilingEntry(key));
    }

    @Override
    public boolean seekBefore(byte[] key) {
        return standOn(records.lowerEntry(key));
    }

    @Override
    public boolean next() {
        return standOn(records.higherEntry(here().getKey()));
    }

    @Override
    public boolean previous() {
        return standOn(records.lowerEntry(here().getKey()));
    }

    @Override
    public ByteBuffer key() {
        return ByteBuffer.wrap(here().getKey());
    }

    @Override
    public ByteBuffer value() {
        return ByteBuffer.wrap(here().getValue());
    }

    @Override
    public void close() {}
}
