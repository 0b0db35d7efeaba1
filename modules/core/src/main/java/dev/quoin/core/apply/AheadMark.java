package dev.quoin.core.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.consensus.AheadOfLog;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Records in the store which entries were applied before they were durable in the local log. The row has no effect once
 * a later entry is applied, so it is never removed. No hash covers it. Owned by the apply thread.
 */
public final class AheadMark implements AheadOfLog {
    private static final byte[] ROW = "ahead_of_log".getBytes(UTF_8);
    private static final byte VERSION = 1;
    private static final int BYTES = 1 + 2 * Long.BYTES;

    private final Store store;
    private byte @Nullable [] unwritten;

    AheadMark(Store store) {
        this.store = store;
    }

    @Override
    public void announce(long durableIndex, long lastIndex) {
        unwritten = encode(durableIndex, lastIndex);
    }

    /**
     * Commits a change to a stopped member's store as if it were the entry after the end of the log. The engine then
     * restarts its log after that index, so every member that joins gets the change in a snapshot.
     */
    public static void commitAfterLog(WriteTxn txn, long lastLogIndex) {
        txn.put(Tables.META, ROW, encode(lastLogIndex, lastLogIndex + 1));
        txn.commit(lastLogIndex + 1);
    }

    private static byte[] encode(long durableIndex, long lastIndex) {
        return ByteBuffer.allocate(BYTES)
                .put(VERSION)
                .putLong(durableIndex)
                .putLong(lastIndex)
                .array();
    }

    /** Writes the latest announcement. Must precede the transaction's entries, because it may be committed in parts. */
    void writeTo(StoreTxn txn) {
        if (unwritten != null) {
            txn.tables().put(Tables.META, ROW, unwritten);
            unwritten = null;
        }
    }

    @Override
    public OptionalLong termIfAheadOf(long lastLogIndex) {
        try (StoreView view = store.openView()) {
            ByteBuffer row = view.backend().get(Tables.META, ROW);
            if (row == null || row.remaining() != BYTES || row.get(row.position()) != VERSION) {
                return OptionalLong.empty();
            }
            long durableIndex = row.getLong(row.position() + 1);
            long lastIndex = row.getLong(row.position() + 1 + Long.BYTES);
            return lastLogIndex >= durableIndex && store.backend().appliedIndex() <= lastIndex
                    ? OptionalLong.of(view.term())
                    : OptionalLong.empty();
        }
    }
}
