package com.example.sqlite;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/** A cursor that reads ahead in batches of increasing size. */
final class SqliteCursor implements Cursor {
    private static final int MOST = 256;

    private final Path file;
    private final Reader reader;
    private final String table;
    private final byte[] from;
    private final byte[] to;

    private Reader.Found[] ahead = {};
    private int at;
    private int batch;
    private Reader.Found here;

    SqliteCursor(Path file, Reader reader, String table, byte[] from, byte[] to) {
        this.file = file;
        this.reader = reader;
        this.table = table;
        this.from = from == null ? new byte[0] : from;
        this.to = to;
    }

    @Override
    public boolean first() {
        return seek(from);
    }

    @Override
    public boolean last() {
        return before(to);
    }

    @Override
    public boolean seek(byte[] key) {
        byte[] least = Arrays.compareUnsigned(key, from) < 0 ? from : key;
        batch = 1;
        if (least.length == 0) {
            return standOn(reader.floor(table, least).row().next());
        }
        Reader.Found found = reader.floor(table, least);
        if (found.value() != null) {
            return standOn(found.row().key());
        }
        found.row().requireNoneAt(least, file, table);
        return standOn(found.row().next());
    }

    @Override
    public boolean seekBefore(byte[] key) {
        return before(to != null && Arrays.compareUnsigned(key, to) > 0 ? to : key);
    }

    private boolean before(byte[] key) {
        ahead = new Reader.Found[0];
        here = null;
        batch = 1;
        if (key != null && key.length == 0) {
            return false;
        }
        Reader.Found found = reader.lower(table, key);
        byte[] next = found.row().next();
        if (key == null ? next != null : next != null && Arrays.compareUnsigned(next, key) < 0) {
            throw Sql.corrupt(file, "a row of table " + table + " is missing");
        }
        here = inside(found.row().key()) ? found : null;
        return here != null;
    }

    /** Moves to the row with the given key. The row must exist, because its predecessor links to it. */
    private boolean standOn(byte[] key) {
        here = null;
        ahead = new Reader.Found[0];
        at = 0;
        if (key == null || !inside(key)) {
            return false;
        }
        ahead = reader.from(table, key, batch);
        here = ahead[0];
        batch = Math.min(batch * 4, MOST);
        return true;
    }

    private boolean inside(byte[] key) {
        return key.length > 0
                && Arrays.compareUnsigned(key, from) >= 0
                && (to == null || Arrays.compareUnsigned(key, to) < 0);
    }

    @Override
    public boolean next() {
        byte[] next = current().row().next();
        if (at + 1 < ahead.length && next != null && inside(next)) {
            here = ahead[++at];
            return true;
        }
        return standOn(next);
    }

    @Override
    public boolean previous() {
        return before(current().row().key());
    }

    @Override
    public ByteBuffer key() {
        return ByteBuffer.wrap(current().row().key());
    }

    @Override
    public ByteBuffer value() {
        return ByteBuffer.wrap(current().value());
    }

    private Reader.Found current() {
        if (here == null) {
            throw new IllegalStateException("cursor is not positioned");
        }
        return here;
    }

    @Override
    public void close() {
        here = null;
    }
}
