package com.example.sqlite;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.layered.BaseView;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A read-only view of one snapshot. */
final class SqliteView implements BaseView {
    private final Moments moments;
    private final Path file;
    private final Moment moment;
    private final Reader reader;

    SqliteView(Moments moments, Path file, Moment moment, Reader reader) {
        this.moments = moments;
        this.file = file;
        this.moment = moment;
        this.reader = reader;
    }

    @Override
    public ByteBuffer get(Table table, byte[] key) {
        if (key.length == 0) {
            return null;
        }
        Reader.Found found = reader.floor(Row.table(table), key);
        if (found.value() != null) {
            return ByteBuffer.wrap(found.value());
        }
        found.row().requireNoneAt(key, file, Row.table(table));
        return null;
    }

    @Override
    public Cursor cursor(Table table, byte[] from, byte[] to) {
        return new SqliteCursor(file, reader, Row.table(table), from, to);
    }

    @Override
    public void close() {
        moments.closed(moment);
    }
}
