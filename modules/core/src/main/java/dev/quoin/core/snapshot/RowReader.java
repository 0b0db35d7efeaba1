package dev.quoin.core.snapshot;

import dev.quoin.api.storage.Table;
import dev.quoin.api.support.HeapSize;
import dev.quoin.core.store.Tables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Parses a snapshot from chunks of any size, and emits complete rows. Buffers at most one row. Errors for corrupt or
 * truncated data include the byte offset.
 */
final class RowReader {
    /** Receives rows. */
    interface Rows {
        void row(Table table, byte[] key, byte[] value);
    }

    /**
     * The maximum row size. The checksum is verified only at the end of the snapshot, so without this limit a corrupt
     * row length could exhaust the heap before the corruption is detected.
     */
    private static final long MAX_ROW = Math.min(SnapshotFormat.MAX_ROW, HeapSize.usable() / 4);

    /** A larger row gets its memory as its bytes arrive, so that a corrupt length alone allocates little. */
    private static final int FIRST_BUFFER_BYTES = 1 << 20;

    private final Rows rows;
    private final CRC32C crc = new CRC32C();
    private ByteBuffer wanted = ByteBuffer.allocate(SnapshotFormat.HEADER_SIZE);
    private int wantedSize = SnapshotFormat.HEADER_SIZE;
    private State state = State.HEADER;
    private Table table = Tables.META;
    private int keySize;
    private long count;
    private long position;

    private enum State {
        HEADER,
        MARK,
        ROW_HEAD,
        ROW,
        END,
        DONE
    }

    RowReader(Rows rows) {
        this.rows = rows;
    }

    void take(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (state == State.DONE) {
                throw new IOException("unexpected data after the end of the snapshot, at byte " + position);
            }
            if (!wanted.hasRemaining()) {
                wanted = ByteBuffer.allocate((int) Math.min(wantedSize, 2L * wanted.capacity()))
                        .put(wanted.flip());
            }
            int length = Math.min(bytes.remaining(), wanted.remaining());
            wanted.put(wanted.position(), bytes, bytes.position(), length);
            wanted.position(wanted.position() + length);
            bytes.position(bytes.position() + length);
            position += length;
            while (wanted.position() == wantedSize && state != State.DONE) {
                complete(wanted.flip());
            }
        }
    }

    void requireDone() throws IOException {
        if (state != State.DONE) {
            throw new IOException("the snapshot is truncated at byte " + position);
        }
    }

    /** Returns the number of rows received. */
    long count() {
        return count;
    }

    private void complete(ByteBuffer part) throws IOException {
        if (state != State.END) {
            crc.update(part.duplicate());
        }
        switch (state) {
            case HEADER -> header(part);
            case MARK -> mark(part.get());
            case ROW_HEAD -> rowHead(part);
            case ROW -> row(part);
            case END -> end(part);
            case DONE -> throw new IllegalStateException("the snapshot has already ended");
        }
    }

    private void header(ByteBuffer part) throws IOException {
        if (part.getInt() != SnapshotFormat.MAGIC) {
            throw new IOException("not a Quoin member snapshot");
        }
        int version = part.getInt();
        if (version != SnapshotFormat.VERSION) {
            throw new IOException(
                    "the snapshot has format " + version + ", but this version reads format " + SnapshotFormat.VERSION);
        }
        want(State.MARK, 1);
    }

    private void mark(byte mark) throws IOException {
        if (mark == SnapshotFormat.END) {
            want(State.END, SnapshotFormat.END_SIZE - 1);
            return;
        }
        if (mark < 1 || mark > Tables.ALL.size()) {
            throw damaged("an unknown table " + mark);
        }
        table = Tables.ALL.get(mark - 1);
        want(State.ROW_HEAD, SnapshotFormat.ROW_HEAD_SIZE - 1);
    }

    private void rowHead(ByteBuffer part) throws IOException {
        keySize = part.getInt();
        int valueSize = part.getInt();
        if (keySize < 1 || valueSize < 0 || (long) keySize + valueSize > MAX_ROW) {
            throw damaged("a row with a key of " + keySize + " and a value of " + valueSize + " bytes");
        }
        want(State.ROW, keySize + valueSize);
    }

    private void row(ByteBuffer part) {
        byte[] key = new byte[keySize];
        byte[] value = new byte[part.remaining() - keySize];
        part.get(key).get(value);
        rows.row(table, key, value);
        count++;
        want(State.MARK, 1);
    }

    private void end(ByteBuffer part) throws IOException {
        crc.update(part.slice(0, Long.BYTES));
        long sent = part.getLong();
        if (sent != count) {
            throw damaged("received " + count + " rows, but the trailer counts " + sent);
        }
        if (part.getInt() != (int) crc.getValue()) {
            throw damaged("a wrong checksum");
        }
        want(State.DONE, 0);
    }

    private IOException damaged(String what) {
        return new IOException("corrupt snapshot: " + what + ", before byte " + position);
    }

    private void want(State next, int size) {
        state = next;
        wantedSize = size;
        wanted = ByteBuffer.allocate(Math.min(size, FIRST_BUFFER_BYTES));
    }
}
