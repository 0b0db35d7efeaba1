package dev.quoin.core.store;

import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads versions that arrive in any order into the key tables of a new store, without lookups. The first sort puts the
 * versions of each key together, newest first, which is the order of the head and history tables. A second sort orders
 * the small rows of the revision log and the lease index. Apart from the boundaries of the {@link BlockCounts}, the
 * rows are those that {@link KeyRows} would write. Used by one thread.
 */
public final class SortingLoader implements VersionSink, AutoCloseable {
    /** A sort key is a {@link HistoryKey}, the position in the revision, and a byte that marks a deletion. */
    private static final int SUFFIX_BYTES = Integer.BYTES + 1;

    /** Leaves room in each block, so that the first new keys do not split all blocks. */
    private static final int BLOCK_KEYS = BlockCounts.MAX_KEYS * 3 / 4;

    private final BulkLoad load;
    private final BulkLoad.Sorter versions;
    private final KvRecord fields = new KvRecord();
    private long size;
    private byte[] blockStart = Keys.EMPTY;
    private int blockKeys;

    /** The last version in the sort order. Its log row is not written yet, because it refers to the next one. */
    private @Nullable Version pending;

    /** A version; a deletion has no record bytes. */
    private record Version(byte[] key, long revision, int sub, int recordBytes, long number) {}

    /** Thrown if a revision changes a key twice. That is rare enough to be left to {@link RevisionLoader}. */
    public static final class RepeatedChangeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RepeatedChangeException(long revision) {
            super("revision " + revision + " changes a key twice");
        }
    }

    /** Starts to collect versions. The caller finishes and closes the load. */
    public SortingLoader(BulkLoad load) {
        this.load = load;
        this.versions = load.newSorter();
    }

    @Override
    public void set(long main, int sub, ByteBuffer record) {
        byte[] version = RevisionLoader.canonical(main, record, fields);
        add(fields.key(), main, sub, version);
    }

    @Override
    public void delete(long main, int sub, byte[] key) {
        add(key, main, sub, Keys.EMPTY);
    }

    private void add(byte[] key, long main, int sub, byte[] record) {
        KeyLength.require(key, main);
        byte[] historyKey = HistoryKey.of(key, main);
        ByteBuffer sortKey = ByteBuffer.allocate(historyKey.length + SUFFIX_BYTES);
        versions.add(
                sortKey.put(historyKey)
                        .putInt(sub)
                        .put((byte) (record.length == 0 ? 1 : 0))
                        .array(),
                record);
        size += StoreSize.of(key.length, record.length);
    }

    /**
     * Appends all rows to the load, and returns the size of the store.
     *
     * @param progress receives the record size of each version
     */
    public long write(IntConsumer progress) {
        try (BulkLoad.Sorter indexRows = load.newSorter()) {
            versions.drain((sortKey, record) -> {
                append(sortKey, record, indexRows);
                progress.accept(record.length);
            });
            logPending(null, indexRows);
            endBlock();
            indexRows.drain(
                    (key, value) -> load.append(Tables.ALL.get(key[0]), Arrays.copyOfRange(key, 1, key.length), value));
        }
        return size;
    }

    private void append(byte[] sortKey, byte[] record, BulkLoad.Sorter indexRows) {
        byte[] historyKey = Arrays.copyOf(sortKey, sortKey.length - SUFFIX_BYTES);
        byte[] key = HistoryKey.userKey(ByteBuffer.wrap(historyKey));
        fields.read(ByteBuffer.wrap(record));
        Version version = new Version(
                key,
                HistoryKey.revision(ByteBuffer.wrap(historyKey)),
                ByteBuffer.wrap(sortKey).getInt(historyKey.length),
                record.length,
                fields.version());
        boolean superseded = pending != null && Arrays.equals(pending.key, key);
        logPending(superseded ? version : null, indexRows);
        pending = version;
        if (superseded || record.length == 0) {
            load.append(Tables.HISTORY, historyKey, record);
            return;
        }
        load.append(Tables.HEAD, key, record);
        if (blockKeys == BLOCK_KEYS) {
            endBlock();
            blockStart = key;
        }
        blockKeys++;
        if (fields.lease() != 0) {
            indexRows.add(inTable(Tables.LEASE_KEY, LeaseKeys.row(fields.lease(), key)), Keys.EMPTY);
        }
    }

    private void logPending(@Nullable Version previous, BulkLoad.Sorter indexRows) {
        Version change = pending;
        if (change == null) {
            return;
        }
        if (previous != null && previous.revision == change.revision) {
            throw new RepeatedChangeException(change.revision);
        }
        boolean deletion = change.recordBytes == 0;
        byte[] row;
        if (previous != null && previous.recordBytes > 0) {
            row = LogRow.change(change.sub, deletion, previous.revision, previous.recordBytes);
        } else {
            row = deletion || change.number > 1 ? LogRow.change(change.sub, deletion, 0) : LogRow.creation(change.sub);
        }
        indexRows.add(inTable(Tables.LOG, LogRow.key(change.revision, change.key)), row);
    }

    private static byte[] inTable(Table table, byte[] key) {
        return ByteBuffer.allocate(1 + key.length)
                .put((byte) table.ordinal())
                .put(key)
                .array();
    }

    private void endBlock() {
        if (blockKeys > 0) {
            load.append(Tables.COUNT, BlockCounts.row(blockStart), Keys.ofLong(blockKeys));
            blockKeys = 0;
        }
    }

    @Override
    public void close() {
        versions.close();
    }
}
