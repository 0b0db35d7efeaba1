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
    private final RocksdbView view;
    private final RocksdbStore store;
    private final Table table;
    private final NativeObjects natives = new NativeObjects();
    private final RocksIterator iterator;
    private final byte @Nullable [] from;
    private final byte @Nullable [] to;
    private ByteBuffer key = ByteBuffer.allocate(64);
    private ByteBuffer value = ByteBuffer.allocate(512);
    private SkipCounter counter;
    private long skipped;
    private boolean standing;
    private boolean closed;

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
        this.table = table;
        this.counter = SkipCounter.of(store.db());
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
        enter();
        try {
            beginMove();
            iterator.seekToFirst();
            return updatePosition();
        } finally {
            endMove();
        }
    }

    @Override
    public boolean last() {
        enter();
        try {
            beginMove();
            iterator.seekToLast();
            return updatePosition();
        } finally {
            endMove();
        }
    }

    @Override
    public boolean seek(byte[] target) {
        enter();
        try {
            beginMove();
            iterator.seek(Bytes.atLeast(target, from));
            return updatePosition();
        } finally {
            endMove();
        }
    }

    @Override
    public boolean seekBefore(byte[] target) {
        enter();
        try {
            beginMove();
            iterator.seekForPrev(Bytes.atMost(target, to));
            if (iterator.isValid() && Bytes.compare(fetchKey(), target) == 0) {
                iterator.prev();
            }
            return updatePosition();
        } finally {
            endMove();
        }
    }

    @Override
    public boolean next() {
        enterOnRecord();
        try {
            beginMove();
            iterator.next();
            return updatePosition();
        } finally {
            endMove();
        }
    }

    @Override
    public boolean nextValues(ValueTaker taker) {
        enterOnRecord();
        try {
            beginMove();
            for (iterator.next(); updatePosition(); iterator.next()) {
                if (!taker.take(fetchValue())) {
                    return true;
                }
            }
            return false;
        } finally {
            endMove();
        }
    }

    @Override
    public boolean previous() {
        enterOnRecord();
        try {
            beginMove();
            iterator.prev();
            return updatePosition();
        } finally {
            endMove();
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
        enterOnRecord();
        try {
            return fetchValue();
        } finally {
            view.done();
        }
    }

    private ByteBuffer fetchValue() {
        int length = iterator.value(value.array());
        if (length > value.capacity()) {
            value = ByteBuffer.allocate(bufferFor(length));
            length = iterator.value(value.array());
        }
        return value.clear().limit(length);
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

    private void beginMove() {
        if (!counter.isOfCurrentThread()) {
            counter = SkipCounter.of(store.db());
        }
        counter.setEnabled(store.db(), true);
    }

    private void endMove() {
        skipped += counter.take();
        view.done();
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
            natives.close();
            if (skipped > 0) {
                store.debts().charge(table, from, to, skipped);
            }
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
