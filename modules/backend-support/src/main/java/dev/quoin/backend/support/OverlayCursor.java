package dev.quoin.backend.support;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cursor that merges pending writes with the records of a base cursor.
 *
 * <p>Invariant: when moving forward, the base cursor is on the first unconsumed record at or after the current key.
 * When moving backward, it is on the last unconsumed record at or before the current key. A change of direction
 * repositions the base cursor with a seek.
 */
public final class OverlayCursor implements Cursor {
    private final Cursor base;
    private final Runnable check;
    private final Writes writes;
    private boolean closed;
    private boolean onBase;
    private boolean forward;
    private long skipped;
    private byte @Nullable [] key;
    /** The current pending value, or null if the current record comes from the base. */
    private byte @Nullable [] written;

    /**
     * Creates a cursor over writes and a base cursor that have the same bounds.
     *
     * @param check called before each move; throws if the owning view or transaction has ended
     */
    public OverlayCursor(Cursor base, Runnable check, Writes writes) {
        this.base = base;
        this.check = check;
        this.writes = writes;
    }

    @Override
    public boolean first() {
        checkOpen();
        onBase = base.first();
        return settleForward(writes.first());
    }

    @Override
    public boolean last() {
        checkOpen();
        onBase = base.last();
        return settleBackward(writes.last());
    }

    @Override
    public boolean seek(byte[] target) {
        checkOpen();
        onBase = base.seek(target);
        return settleForward(writes.ceiling(target));
    }

    @Override
    public boolean seekBefore(byte[] target) {
        checkOpen();
        onBase = base.seekBefore(target);
        return settleBackward(writes.lower(target));
    }

    @Override
    public boolean next() {
        byte[] here = here();
        if (!forward) {
            onBase = base.seek(here);
        }
        if (onBase && Bytes.compare(base.key(), here) == 0) {
            onBase = base.next();
        }
        return settleForward(writes.higher(here));
    }

    @Override
    public boolean previous() {
        byte[] here = here();
        if (forward) {
            onBase = base.seekBefore(here);
        } else if (onBase && Bytes.compare(base.key(), here) == 0) {
            onBase = base.previous();
        }
        return settleBackward(writes.lower(here));
    }

    private boolean settleForward(Map.@Nullable Entry<byte[], byte[]> from) {
        forward = true;
        Map.Entry<byte[], byte[]> write = from;
        while (write != null) {
            int order = onBase ? Bytes.compare(base.key(), write.getKey()) : 1;
            if (order < 0) {
                return positionOnBase();
            }
            if (write.getValue() != PendingWrites.REMOVED) {
                return positionOn(write);
            }
            if (order == 0) {
                onBase = base.next();
            }
            skipped++;
            write = writes.higher(write.getKey());
        }
        return onBase ? positionOnBase() : off();
    }

    private boolean settleBackward(Map.@Nullable Entry<byte[], byte[]> from) {
        forward = false;
        Map.Entry<byte[], byte[]> write = from;
        while (write != null) {
            int order = onBase ? Bytes.compare(base.key(), write.getKey()) : -1;
            if (order > 0) {
                return positionOnBase();
            }
            if (write.getValue() != PendingWrites.REMOVED) {
                return positionOn(write);
            }
            if (order == 0) {
                onBase = base.previous();
            }
            skipped++;
            write = writes.lower(write.getKey());
        }
        return onBase ? positionOnBase() : off();
    }

    private boolean positionOnBase() {
        key = Bytes.copy(base.key());
        written = null;
        return true;
    }

    private boolean positionOn(Map.Entry<byte[], byte[]> write) {
        key = write.getKey();
        written = write.getValue();
        return true;
    }

    private boolean off() {
        key = null;
        written = null;
        return false;
    }

    private byte[] here() {
        checkOpen();
        if (key == null) {
            throw new IllegalStateException("cursor is not positioned");
        }
        return key;
    }

    @Override
    public ByteBuffer key() {
        return ByteBuffer.wrap(here());
    }

    @Override
    public ByteBuffer value() {
        here();
        return written == null ? base.value() : ByteBuffer.wrap(written);
    }

    private void checkOpen() {
        check.run();
        if (closed) {
            throw new StorageException(StorageException.Kind.CLOSED, "the cursor is closed");
        }
    }

    @Override
    public void close() {
        if (!closed && skipped > 0) {
            writes.skipped(skipped);
        }
        closed = true;
        base.close();
    }
}
