package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The single values in the meta table. Numbers have 8 bytes, big-endian. Early releases ignore any trailing bytes. */
enum StoreMeta {
    /** The version of the tables' format. */
    FORMAT("format"),
    /**
     * The format version to restore when an {@link UnfinishedRevision} ends. Present only while a revision is
     * unfinished.
     */
    FORMAT_BEFORE("format_before"),
    /** Present once the {@link BlockCounts} are known to be exact. */
    COUNTS_VERIFIED("counts_verified"),
    /** A revision that no row that causes {@link Orphans} exceeds, or 0 if there are none. Missing if unknown. */
    ORPHANS_UP_TO("orphans_up_to"),
    /** The revision of the compaction that removes the {@link Orphans}. Present until it has done so. */
    ORPHANS_DUE("orphans_due"),
    /** The term of the last applied entry. */
    TERM("term"),
    /**
     * The revision of the last change. {@link StoreSize} appends two numbers to this value. The first is the store's
     * size. The second is the revision up to which compaction had finished. Both numbers are written at the same time.
     */
    REVISION("revision"),
    /** Equal to {@link #REVISION} exactly if the {@link VersionIndex} is complete. */
    INDEXED("indexed"),
    /** The largest size before a compaction step, since the last defragmentation. */
    PEAK("peak"),
    /** The {@link Generations} of the history table. Missing if it has none. */
    GENERATIONS("generations"),
    /** The {@link RecoveryMark}. */
    RECOVERY("recovery"),
    /** The compacted revision. */
    COMPACTED("compacted"),
    /** The revision of the last finished compaction, whose obsolete versions have all been removed. */
    COMPACTED_DONE("compacted_done");

    @SuppressWarnings("ImmutableEnumChecker") // The array is never modified.
    private final byte[] key;

    StoreMeta(String name) {
        this.key = name.getBytes(US_ASCII);
    }

    @Nullable
    ByteBuffer get(ReadView view) {
        return view.get(Tables.META, key);
    }

    long read(ReadView view, long absent) {
        ByteBuffer value = get(view);
        return value == null ? absent : value.getLong(value.position());
    }

    void write(WriteTxn txn, long value) {
        txn.put(Tables.META, key, Keys.ofLong(value));
    }

    void write(WriteTxn txn, byte[] value) {
        txn.put(Tables.META, key, value);
    }

    void delete(WriteTxn txn) {
        txn.delete(Tables.META, key);
    }

    void write(WriteTxn txn, long value, long second, long third) {
        txn.put(
                Tables.META,
                key,
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(value)
                        .putLong(second)
                        .putLong(third)
                        .array());
    }
}
