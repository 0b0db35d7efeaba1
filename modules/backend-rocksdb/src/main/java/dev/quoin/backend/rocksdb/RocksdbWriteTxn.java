package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.backend.support.Gate;
import dev.quoin.backend.support.PendingWrites;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A write transaction, which buffers its writes on the heap and passes them to RocksDB on commit. */
final class RocksdbWriteTxn extends RocksdbView implements WriteTxn {
    private final PendingWrites pending;
    private final CommitPath path;
    private final DenseMode dense;
    private final List<DiscardedRanges.KeyRange> discarded = new ArrayList<>();

    RocksdbWriteTxn(RocksdbStore store, Gate gate, Snapshots.Shared latest, CommitPath path, DenseMode dense) {
        super(store, gate, latest);
        this.path = path;
        this.dense = dense;
        pending = new PendingWrites(store.families().byOrdinal().size());
    }

    @Override
    public byte @Nullable [] getArray(Table table, byte[] key) {
        begin();
        try {
            store.families().of(table);
            byte[] value = pending.find(table, key);
            if (value == null) {
                value = read(table, key);
            }
            return value == PendingWrites.REMOVED ? null : value;
        } finally {
            done();
        }
    }

    @Override
    public Cursor sweep(Table table, byte @Nullable [] from, byte @Nullable [] to) {
        return cursor(table, from, to);
    }

    @Override
    public Cursor cursor(Table table, byte @Nullable [] from, byte @Nullable [] to) {
        begin();
        try {
            return pending.over(openCursor(table, false, from, to), this::check, table, from, to);
        } finally {
            done();
        }
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
        begin();
        try {
            store.families().of(table);
            path.longKeys().prepareFor(key);
            dense.observe(key, value);
            pending.put(table, key, value);
        } finally {
            done();
        }
    }

    @Override
    public void delete(Table table, byte[] key) {
        begin();
        try {
            store.families().of(table);
            path.longKeys().prepareFor(key);
            pending.delete(table, key);
        } finally {
            done();
        }
    }

    @Override
    public byte @Nullable [] discard(Table table, byte[] from, byte[] to, int maxRecords) {
        begin();
        try {
            store.families().of(table);
            // RocksDB stops all writes after a tombstone whose bounds are in the wrong order.
            if (Arrays.compareUnsigned(from, to) < 0) {
                discarded.add(new DiscardedRanges.KeyRange(table, from, to));
            }
            return null;
        } finally {
            done();
        }
    }

    @Override
    public void commit(long appliedIndex) {
        begin();
        try {
            path.commit(pending, discarded, appliedIndex);
        } finally {
            done();
        }
        close();
    }

    @Override
    protected void release() {
        super.release();
        path.ended();
    }
}
