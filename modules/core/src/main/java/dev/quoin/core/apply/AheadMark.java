package dev.quoin.core.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.consensus.AheadOfLog;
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
final class AheadMark implements AheadOfLog {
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
        unwritten = ByteBuffer.allocate(BYTES)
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
