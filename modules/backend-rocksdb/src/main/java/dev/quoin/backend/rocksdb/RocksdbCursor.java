package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.ValueTaker;
import dev.quoin.backend.support.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * A cursor on a RocksDB iterator. The iterator enforces the bounds, so that it does not scan tombstones outside them.
 */
final class RocksdbCursor implements Cursor {
    /**
     * The number of steps that a scan takes through JNI before it switches to direct calls. Loading {@link DirectScan}
     * takes 30 ms. A member reads only short tables at startup, so this threshold keeps that delay out of the startup
     * time.
     */
    private static final int FIRST_STEPS = 16;

    private final RocksdbView view;
    private final RocksdbStore store;
    private final NativeObjects natives = new NativeObjects();
    private final RocksIterator iterator;
    private final byte @Nullable [] from;
    private final byte @Nullable [] to;
    private ByteBuffer key = ByteBuffer.allocate(64);
    private ByteBuffer value = ByteBuffer.allocate(512);
    /** Created once a scan becomes long. Remains null for a cursor that only seeks. */
    private @Nullable DirectScan scan;

    private int steps;

    private boolean standing;
    private boolean closed;
    /**
     * True if the caller has read a value since the last prefetch. If so, the next step prefetches the next record's
     * value.
     */
    private boolean valueWanted;
    /** Length of the prefetched value, or -1 if there is none. */
    private int fetched = -1;

    RocksdbCursor(
            RocksdbView view,
            RocksdbStore store,
            Table table,
            ReadOptions shared,
            boolean once,
            byte @Nullable [] from,
            byte @Nullable [] to) {
        this.view = view;
        this.store = store;
        this.from = from == null ? null : from.clone();
        this.to = to == null ? null : to.clone();
        boolean asShared = from == null && to == null && !once;
        ReadOptions options = asShared ? shared : natives.add(new ReadOptions(shared));
        if (once) {
            options.setFillCache(false);
        }
        if (from != null) {
            options.setIterateLowerBound(natives.add(new Slice(from)));
        }
        if (to != null) {
            options.setIterateUpperBound(natives.add(new Slice(to)));
        }
        iterator = natives.add(store.db().newIterator(store.families().of(table), options));
    }

    @Override
    public boolean first() {
        enterToMove();
        try {
            iterator.seekToFirst();
            return updatePosition();
        } finally {
            view.done();
        }
    }

    @Override
    public boolean last() {
        enterToMove();
        try {
            iterator.seekToLast();
            return updatePosition();
        } finally {
            view.done();
        }
    }

    @Override
    public boolean seek(byte[] target) {
        enterToMove();
        try {
            iterator.seek(Bytes.atLeast(target, from));
            return updatePosition();
        } finally {
            view.done();
        }
    }

    @Override
    public boolean seekBefore(byte[] target) {
        enterToMove();
        try {
            iterator.seekForPrev(Bytes.atMost(target, to));
            if (iterator.isValid() && Bytes.compare(fetchKey(), target) == 0) {
                iterator.prev();
            }
            return updatePosition();
        } finally {
            view.done();
        }
    }

    @Override
    public boolean next() {
        enterOnRecord();
        fetched = -1;
        try {
            DirectScan direct = steps < FIRST_STEPS ? null : scan();
            if (direct == null) {
                steps++;
                iterator.next();
                return updatePosition();
            }
            standing = direct.next();
            if (standing && valueWanted) {
                valueWanted = false;
                fetched = fetchWholeValue();
            }
            return standing || updatePosition();
        } finally {
            view.done();
        }
    }

    @Override
    public boolean nextValues(ValueTaker taker) {
        enterOnRecord();
        fetched = -1;
        try {
            DirectScan direct = scan();
            if (direct == null) {
                return nextValuesByJni(taker);
            }
            direct.disablePerfCounters();
            while (direct.next()) {
                if (!taker.take(direct.value())) {
                    return true;
                }
            }
            return updatePosition();
        } finally {
            view.done();
        }
    }

    private boolean nextValuesByJni(ValueTaker taker) {
        iterator.next();
        while (updatePosition()) {
            int length = fetchWholeValue();
            if (!taker.take(value.clear().limit(length))) {
                return true;
            }
            iterator.next();
        }
        return false;
    }

    /** Returns true once the cursor has switched from JNI to direct calls. */
    boolean isDirect() {
        return scan != null;
    }

    private @Nullable DirectScan scan() {
        if (scan == null && store.scansDirectly()) {
            scan = DirectScan.on(iterator);
        }
        return scan;
    }

    @Override
    public boolean previous() {
        enterOnRecord();
        fetched = -1;
        try {
            iterator.prev();
            return updatePosition();
        } finally {
            view.done();
        }
    }

    @Override
    public ByteBuffer key() {
        enterOnRecord();
        try {
            return fetchKey();
        } finally {
            view.done();
        }
    }

    @Override
    public ByteBuffer value() {
        valueWanted = true;
        if (fetched >= 0) {
            view.requireOpen();
            return value.clear().limit(fetched);
        }
        enterOnRecord();
        try {
            int length = fetchWholeValue();
            return value.clear().limit(length);
        } finally {
            view.done();
        }
    }

    private int fetchWholeValue() {
        int length = fetchValue();
        if (length > value.capacity()) {
            value = ByteBuffer.allocate(bufferFor(length));
            length = fetchValue();
        }
        return length;
    }

    private int fetchValue() {
        return scan == null ? iterator.value(value.array()) : scan.value(value.array());
    }

    private ByteBuffer fetchKey() {
        int length = iterator.key(key.array());
        if (length > key.capacity()) {
            key = ByteBuffer.allocate(bufferFor(length));
            length = iterator.key(key.array());
        }
        return key.clear().limit(length);
    }

    private static int bufferFor(int length) {
        return length > (1 << 29) ? length : Integer.highestOneBit(length) << 1;
    }

    private boolean updatePosition() {
        standing = iterator.isValid();
        if (!standing) {
            try {
                iterator.status();
            } catch (RocksDBException e) {
                throw store.error(e);
            }
        }
        return standing;
    }

    private void enterToMove() {
        enter();
        fetched = -1;
    }

    private void enterOnRecord() {
        enter();
        if (!standing) {
            view.done();
            throw new IllegalStateException("cursor is not positioned");
        }
    }

    private void enter() {
        view.begin();
        if (closed) {
            view.done();
            throw new StorageException(StorageException.Kind.CLOSED, "the cursor is closed");
        }
    }

    /** Frees the native objects when the cursor or its view closes. Must not overlap another call on the view. */
    void free() {
        if (!closed) {
            closed = true;
            fetched = -1;
            if (scan != null) {
                scan.close();
            }
            natives.close();
        }
    }

    @Override
    public void close() {
        if (!view.tryBegin()) {
            return;
        }
        try {
            view.forget(this);
            free();
        } finally {
            view.done();
        }
    }
}
