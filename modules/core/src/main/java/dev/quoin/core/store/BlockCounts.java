package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.KnownBlocks.Block;
import dev.quoin.core.tuning.Tuning;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys of the head table in blocks, so that counting a range sums blocks instead of scanning keys.
 *
 * <p>A block is a run of adjacent keys. Each block has a row that holds the block's first key and its key count.
 * Oversized blocks are split and empty ones are removed. A block is updated only when a key is created or deleted.
 * Consecutive updates of the same block in a batch share one write. Used by the apply thread within a batch.
 */
final class BlockCounts {
    /** A block with more keys than this is split. */
    static final int MAX_KEYS = 2048;

    private final WriteTxn txn;
    private final int maxKeys;
    private final KnownBlocks known;
    private @Nullable Cursor rows;
    private @Nullable Block block;
    private boolean dirty;

    BlockCounts(WriteTxn txn, int maxKeys, KnownBlocks known) {
        this.txn = txn;
        this.maxKeys = maxKeys;
        this.known = known;
    }

    /** Returns the number of keys above which a block is split. Each half must have a key. */
    static int maxKeys(Tuning tuning) {
        return Math.max(2, tuning.chunkRows(MAX_KEYS));
    }

    /**
     * Returns the row key of a block: a one-byte prefix, followed by the block's first key. Without the prefix, the
     * first block would have an empty row key.
     */
    static byte[] row(byte[] firstKey) {
        byte[] row = new byte[firstKey.length + 1];
        System.arraycopy(firstKey, 0, row, 1, firstKey.length);
        return row;
    }

    /** Returns the first key of a row's block. */
    static byte[] firstKey(ByteBuffer row) {
        byte[] key = new byte[row.remaining() - 1];
        row.get(row.position() + 1, key);
        return key;
    }

    /**
     * Recounts the keys of all blocks, unless the store records that this was already done. When earlier releases split
     * a block, they could count a key in the wrong half. A store or snapshot from such a release therefore needs one
     * scan of the head table.
     *
     * @param progress called after each block
     */
    static void verify(StorageBackend backend, Runnable progress) {
        try (ReadView view = backend.openView()) {
            if (StoreMeta.COUNTS_VERIFIED.get(view) != null) {
                return;
            }
            try (WriteTxn txn = backend.begin();
                    Cursor blocks = view.cursor(Tables.COUNT, null, null);
                    Cursor keys = view.sweep(Tables.HEAD, null, null)) {
                boolean onKey = keys.first();
                // The first block may have no row.
                byte[] start = Keys.EMPTY;
                for (boolean onBlock = blocks.seek(Keys.after(row(start)));
                        start != null;
                        onBlock = onBlock && blocks.next()) {
                    byte[] end = onBlock ? firstKey(blocks.key()) : null;
                    long count = 0;
                    for (; onKey && (end == null || Keys.compare(keys.key(), end) < 0); onKey = keys.next()) {
                        count++;
                    }
                    ByteBuffer stored = view.get(Tables.COUNT, row(start));
                    if (count != (stored == null ? 0 : stored.getLong(stored.position()))) {
                        txn.put(Tables.COUNT, row(start), Keys.ofLong(count));
                    }
                    start = end;
                    progress.run();
                }
                StoreMeta.COUNTS_VERIFIED.write(txn, 1);
                txn.commit(backend.appliedIndex());
            }
        }
    }

    /** Counts a new key, which must already be in the head table. */
    void created(byte[] key) {
        Block its = moveTo(key);
        its.count++;
        dirty = true;
        if (its.count > maxKeys) {
            split(its);
        }
    }

    /** Counts the deletion of a key, which must already be removed from the head table. */
    void deleted(byte[] key) {
        moveTo(key).count--;
        dirty = true;
    }

    private Block moveTo(byte[] key) {
        Block current = block;
        if (current != null && current.contains(key)) {
            return current;
        }
        flush();
        Block its = known.of(key);
        if (its == null) {
            its = find(key);
            known.add(its);
        }
        block = its;
        return its;
    }

    private Block find(byte[] key) {
        Cursor all = rows;
        if (all == null) {
            all = txn.cursor(Tables.COUNT, null, null);
            rows = all;
        }
        boolean found = all.seekBefore(Keys.after(row(key)));
        byte[] start = found ? firstKey(all.key()) : Keys.EMPTY;
        boolean another = found ? all.next() : all.first();
        byte[] end = another ? firstKey(all.key()) : null;
        ByteBuffer stored = txn.get(Tables.COUNT, row(start));
        return new Block(start, end, stored == null ? 0 : stored.getLong(stored.position()));
    }

    private void split(Block full) {
        long half = full.count / 2;
        byte[] middle;
        try (Cursor keys = txn.cursor(Tables.HEAD, full.start.length == 0 ? null : full.start, full.end)) {
            boolean on = keys.first();
            for (long i = 0; i < half && on; i++) {
                on = keys.next();
            }
            if (!on) {
                throw new IllegalStateException("a block counts " + full.count + " keys but holds fewer");
            }
            middle = Keys.copy(keys.key());
        }
        Block second = new Block(middle, full.end, full.count - half);
        full.end = middle;
        full.count = half;
        write(full);
        write(second);
        known.add(second);
        forget();
    }

    /** Writes the current block. Must be called before the batch is committed. */
    void flush() {
        Block current = block;
        if (!dirty || current == null) {
            return;
        }
        dirty = false;
        if (current.count == 0 && current.start.length > 0) {
            txn.delete(Tables.COUNT, row(current.start));
            known.remove(current);
            forget();
        } else {
            write(current);
        }
    }

    private void write(Block one) {
        txn.put(Tables.COUNT, row(one.start), Keys.ofLong(one.count));
    }

    /** Drops the current block and the cursor after block boundaries change, because the cursor may be stale. */
    private void forget() {
        block = null;
        dirty = false;
        close();
    }

    /** Closes the cursor. */
    void close() {
        if (rows != null) {
            rows.close();
            rows = null;
        }
    }
}
