package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.rpc.Member;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a cluster's data. The cluster ID cannot identify the data, because it is derived from flags.
 *
 * <p>A founded cluster uses a member's data directory ID, which is random and already replicated. It therefore needs no
 * log entry and no new {@link StateRules rules}, and a cluster of an earlier release has an ID as soon as it is
 * upgraded. If members are added or removed during that upgrade, two members may choose different directory IDs, so the
 * ID of a founded cluster must never be a reason to reject a peer. Directory IDs distinguish such peers.
 *
 * @param id the history ID
 * @param restored true if the history began with a restore, which derives the same ID on every member
 * @param parent the ID of the history that was restored, or 0 if there is none or it is unknown
 */
public record ClusterHistory(long id, boolean restored, long parent) {
    private static final byte[] ROW = "history".getBytes(US_ASCII);
    private static final byte[] SOURCE_AWAITS_ROW = "source-awaits".getBytes(US_ASCII);

    /** Returns the history of a state, or null if it was not restored and has no data directory ID yet. */
    public static @Nullable ClusterHistory of(ReadView view) {
        ByteBuffer row = view.get(Tables.META, ROW);
        if (row != null) {
            return decode(row.duplicate());
        }
        for (Member member : ClusterTable.members(view)) {
            long directoryId = ClusterTable.directoryId(view, member.getID());
            if (directoryId != 0) {
                return new ClusterHistory(directoryId, false, 0);
            }
        }
        return null;
    }

    private static ClusterHistory decode(ByteBuffer row) {
        return switch (row.remaining()) {
            case Long.BYTES -> new ClusterHistory(row.getLong(), false, 0);
            case 2 * Long.BYTES -> new ClusterHistory(row.getLong(), true, row.getLong());
            default ->
                throw new StorageException(
                        StorageException.Kind.CORRUPT,
                        "the stored history has " + row.remaining() + " bytes, expected 8 or 16");
        };
    }

    /** Stores the current ID. Must precede every change of the data directory IDs, which could otherwise change it. */
    public static void pin(WriteTxn txn) {
        ClusterHistory history = of(txn);
        if (history != null) {
            history.write(txn);
        }
    }

    /** Returns true if a member belongs to a restored cluster, and has not yet published its attributes in it. */
    public static boolean awaits(ReadView view, long memberId) {
        ClusterHistory history = of(view);
        Member member = ClusterTable.member(view, memberId);
        // A restore sets the names of its members. A member that is added later has no name until it publishes one.
        return history != null
                && history.restored()
                && member != null
                && !member.getName().isEmpty()
                && member.getClientURLsCount() == 0;
    }

    /** Records that a member of the restored cluster had not started in the cluster that the snapshot came from. */
    public static void markSourceAwaitsMember(WriteTxn txn) {
        txn.put(Tables.META, SOURCE_AWAITS_ROW, new byte[] {1});
    }

    /** Returns true if {@link #markSourceAwaitsMember} was called for this state. */
    public static boolean sourceAwaitsMember(ReadView view) {
        return view.get(Tables.META, SOURCE_AWAITS_ROW) != null;
    }

    /** Durably makes this the history of a state that no member is using. */
    public void assignTo(StorageBackend state) {
        try (WriteTxn txn = state.begin()) {
            write(txn);
            txn.commit(state.appliedIndex());
        }
        state.sync();
    }

    void write(WriteTxn txn) {
        ByteBuffer row = ByteBuffer.allocate((restored ? 2 : 1) * Long.BYTES).putLong(id);
        if (restored) {
            row.putLong(parent);
        }
        txn.put(Tables.META, ROW, row.array());
    }
}
