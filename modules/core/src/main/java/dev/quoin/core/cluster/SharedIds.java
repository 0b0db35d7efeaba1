package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.membership.Attributes;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The history ID and the data directory IDs that a member has on record, and sends with its attributes. etcd stores
 * neither, so a store that was imported or received from etcd lacks the IDs that were published before. Without a
 * peer's ID, a member would accept that peer after a wipe.
 *
 * <p>The store keeps the latest list. A member sends a new one until that list asks for every ID that the member lacks,
 * and for none that it has. The invariants are:
 *
 * <ul>
 *   <li>A list never replaces a recorded directory ID, and counts only if its sender has the recorded ID.
 *   <li>A list repeats the open requests of the previous one, so the exchange ends.
 *   <li>Lists travel only in the log, so a process with another history cannot contribute an ID.
 * </ul>
 *
 * @param history the sender's history, or null if it has none yet
 * @param directoryIds the IDs by member ID; 0 asks for the ID
 */
public record SharedIds(@Nullable ClusterHistory history, Map<Long, Long> directoryIds) {
    private static final byte[] ROW = "shared_ids".getBytes(US_ASCII);
    private static final byte VERSION = 1;
    private static final byte NO_HISTORY = 0;
    private static final byte FOUNDED = 1;
    private static final byte RESTORED = 2;
    private static final int PAIR_BYTES = 2 * Long.BYTES;
    private static final int HEADER_BYTES = 2 + PAIR_BYTES;

    /** Returns the list that a member with this state sends. It includes the member's own ID. */
    static SharedIds of(MemberInfo self, ReadView view) {
        SharedIds list = of(view);
        list.directoryIds.put(self.id(), self.directoryId());
        return list;
    }

    private static SharedIds of(ReadView view) {
        SharedIds latest = latest(view);
        Map<Long, Long> ids = new LinkedHashMap<>();
        for (KnownMember member : KnownMember.all(view)) {
            long recorded = ClusterTable.directoryId(view, member.id());
            if (recorded != 0 || member.hasStarted() || (latest != null && latest.asksFor(member.id()))) {
                ids.put(member.id(), recorded);
            }
        }
        return new SharedIds(ClusterHistory.of(view), ids);
    }

    /** Returns true if a member with this state must send its list. */
    public static boolean isDue(ReadView view) {
        SharedIds latest = latest(view);
        if (latest == null) {
            // The store comes from etcd or an earlier release, which has dropped all requests.
            return true;
        }
        SharedIds own = of(view);
        return (isRestored(own.history) && !isRestored(latest.history))
                || own.directoryIds.keySet().stream().anyMatch(id -> own.asksFor(id) != latest.asksFor(id));
    }

    /** Returns true if the latest list asks for a current member's ID, as it does while a member runs etcd. */
    public static boolean hasOpenRequest(ReadView view) {
        SharedIds latest = latest(view);
        return latest != null && KnownMember.all(view).stream().anyMatch(member -> latest.asksFor(member.id()));
    }

    private boolean asksFor(long memberId) {
        Long id = directoryIds.get(memberId);
        return id != null && id == 0;
    }

    private static boolean isRestored(@Nullable ClusterHistory history) {
        return history != null && history.restored();
    }

    private static @Nullable SharedIds latest(ReadView view) {
        ByteBuffer row = view.get(Tables.META, ROW);
        return row == null ? null : decode(row.duplicate());
    }

    /** Records the IDs that the state lacks. A founded history never replaces a restored one. */
    void mergeInto(WriteTxn txn) {
        if (history != null && (history.restored() || !isRestored(ClusterHistory.of(txn)))) {
            history.write(txn);
        }
        directoryIds.forEach((member, id) -> {
            if (id != 0 && ClusterTable.member(txn, member) != null && ClusterTable.directoryId(txn, member) == 0) {
                ClusterTable.directoryId(txn, member, id);
            }
        });
        txn.put(Tables.META, ROW, encode());
    }

    /** Attaches this list to a member's attributes. */
    Attributes.Builder attachTo(Attributes.Builder attributes) {
        return PrivateFields.text(attributes, HexFormat.of().formatHex(encode()));
    }

    /** Returns the attached list, or null if there is none that this release can decode. */
    static @Nullable SharedIds in(Attributes attributes) {
        try {
            return decode(ByteBuffer.wrap(HexFormat.of().parseHex(PrivateFields.text(attributes))));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + PAIR_BYTES * directoryIds.size())
                .put(VERSION);
        if (history == null) {
            bytes.put(NO_HISTORY).putLong(0).putLong(0);
        } else {
            bytes.put(history.restored() ? RESTORED : FOUNDED)
                    .putLong(history.id())
                    .putLong(history.parent());
        }
        directoryIds.forEach((member, id) -> bytes.putLong(member).putLong(id));
        return bytes.array();
    }

    private static @Nullable SharedIds decode(ByteBuffer bytes) {
        int pairBytes = bytes.remaining() - HEADER_BYTES;
        if (pairBytes < 0 || pairBytes % PAIR_BYTES != 0 || bytes.get() != VERSION) {
            return null;
        }
        byte kind = bytes.get();
        if (kind < NO_HISTORY || kind > RESTORED) {
            return null;
        }
        ClusterHistory history = new ClusterHistory(bytes.getLong(), kind == RESTORED, bytes.getLong());
        Map<Long, Long> ids = new LinkedHashMap<>();
        while (bytes.hasRemaining()) {
            ids.put(bytes.getLong(), bytes.getLong());
        }
        return new SharedIds(kind == NO_HISTORY ? null : history, ids);
    }
}
