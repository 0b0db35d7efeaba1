package dev.quoin.core.store;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;

/** The format versions of the tables. A release refuses to open a store whose version it does not know. */
public final class StoreFormat {
    /** The format version of a new store. */
    static final long BASE = 2;

    /**
     * The format version of a store whose state machine rules are newer than the rules of the first Quoin release. The
     * tables are the same as in {@link #BASE}. The first release refuses to open a store with this format version, so
     * that release cannot apply entries under the old rules.
     */
    static final long WITH_RULES = 3;

    /**
     * The format version of a store whose revision log may have rows with an {@linkplain LogRow#earlierDeletion earlier
     * deletion}. It includes {@link #WITH_RULES}. Format 4 marks an {@link UnfinishedRevision}.
     */
    static final long WITH_EARLIER_DELETIONS = 5;

    /** The format version of a store whose history table has {@link Generations}. It includes the earlier ones. */
    static final long WITH_GENERATIONS = 6;

    /**
     * The format version while a store has a {@link RecoveryMark}. It includes the earlier ones. A release that does
     * not know the mark would serve repeated revisions, and would ignore the entry that raises them.
     */
    static final long WITH_RECOVERY_MARK = 7;

    private StoreFormat() {}

    /** Throws a {@link StorageException} if the tables have an unknown format. */
    static void requireKnown(ReadView view) {
        long format = StoreMeta.FORMAT.read(view, BASE);
        if (format != BASE
                && format != WITH_RULES
                && (format < WITH_EARLIER_DELETIONS || format > WITH_RECOVERY_MARK)) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    "the data has format " + format + ", but this version reads formats " + BASE + ", " + WITH_RULES
                            + ", " + WITH_EARLIER_DELETIONS + " to " + WITH_RECOVERY_MARK,
                    new ConfigException("the data needs another version of Quoin"));
        }
    }

    /** Marks the data so that only releases that know the newer state machine rules can open it. */
    public static void keepFromEarlierVersions(WriteTxn txn) {
        raise(txn, WITH_RULES);
    }

    /** Sets the format version, unless the store already has a later one. */
    static void raise(WriteTxn txn, long format) {
        StoreMeta.FORMAT.write(txn, Math.max(format, StoreMeta.FORMAT.read(txn, BASE)));
    }
}
