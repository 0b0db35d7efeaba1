package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.rpc.Member;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored repairs, by the ID of the replacement. A row stays until its replacement is removed, so there is at most
 * one row for each member. At most one repair is active.
 *
 * <p>etcd members and earlier versions of Quoin apply the same membership changes, but do not keep these rows. The
 * result of a log entry must therefore never depend on them, or the members would diverge.
 */
public final class RepairTable {
    private static final String PREFIX = "repair/";
    private static final String PREFIX_END = "repair0";

    private RepairTable() {}

    /** Returns the repair that is in progress, or null. */
    public static @Nullable Repair active(ReadView view) {
        return all(view).stream()
                .filter(repair -> isActive(view, repair))
                .findFirst()
                .orElse(null);
    }

    /** Returns the repair that created a member, or null if the member is a founder or an operator added it. */
    public static @Nullable Repair of(ReadView view, long memberId) {
        ByteBuffer row = view.get(Tables.META, key(memberId));
        return row == null ? null : decode(row);
    }

    /** Returns true if a repair has created or is replacing a member. No other process may take such an ID. */
    public static boolean involves(ReadView view, long memberId) {
        return all(view).stream().anyMatch(repair -> repair.newId() == memberId || repair.oldId() == memberId);
    }

    /** Derives the answer from the membership, because a row may come from a member that did not maintain it. */
    private static boolean isActive(ReadView view, Repair repair) {
        Member replacement = ClusterTable.member(view, repair.newId());
        if (replacement != null) {
            return replacement.getIsLearner()
                    && (repair.voter() || !KnownMember.of(replacement).hasStarted());
        }
        return !ClusterTable.removed(view).contains(repair.newId())
                && (repair.oldRemoved() || ClusterTable.member(view, repair.oldId()) != null);
    }

    /** Updates the rows after a membership change has been applied to the transaction. */
    static void applied(WriteTxn txn, MemberChange change) {
        switch (change.kind()) {
            case UPDATE -> begin(txn, Repair.of(change));
            case REMOVE -> removed(txn, change.memberId(), Repair.of(change));
            case ADD_VOTER, ADD_LEARNER -> added(txn, ClusterTable.member(txn, change.memberId()));
        }
    }

    /** Records a repair, unless another member is being repaired. A repair of a replacement takes over. */
    private static void begin(WriteTxn txn, @Nullable Repair repair) {
        Repair running = active(txn);
        if (repair != null && (running == null || running.newId() == repair.oldId())) {
            txn.delete(Tables.META, key(repair.oldId()));
            put(txn, repair);
        }
    }

    /** Advances the repair that proposed the removal. An operator's removal cancels the member's repair instead. */
    private static void removed(WriteTxn txn, long id, @Nullable Repair proposer) {
        for (Repair repair : all(txn)) {
            if (proposer != null && proposer.newId() == repair.newId()) {
                put(txn, repair.afterRemoval());
            } else if (repair.oldId() == id || repair.newId() == id) {
                txn.delete(Tables.META, key(repair.newId()));
            }
        }
    }

    /**
     * Cancels a repair whose peer URL an operator has given to another member. If an operator promotes the old member
     * instead, the repair continues, because its removal may already be proposed.
     */
    private static void added(WriteTxn txn, @Nullable Member member) {
        if (member == null) {
            return;
        }
        for (Repair repair : all(txn)) {
            if (member.getID() == repair.oldId()) {
                put(txn, repair.asVoter());
            } else if (member.getID() != repair.newId()
                    && !Collections.disjoint(member.getPeerURLsList(), repair.peerUrls())
                    && ClusterTable.member(txn, repair.newId()) == null) {
                txn.delete(Tables.META, key(repair.newId()));
            }
        }
    }

    /** Returns the active repair and the repairs that created the current members. */
    public static List<Repair> all(ReadView view) {
        List<Repair> repairs = new ArrayList<>();
        try (Cursor rows = view.cursor(Tables.META, PREFIX.getBytes(UTF_8), PREFIX_END.getBytes(UTF_8))) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                Repair repair = decode(rows.value());
                if (repair != null) {
                    repairs.add(repair);
                }
            }
        }
        return repairs;
    }

    private static @Nullable Repair decode(ByteBuffer row) {
        return Repair.decode(UTF_8.decode(row.duplicate()).toString());
    }

    private static void put(WriteTxn txn, Repair repair) {
        txn.put(Tables.META, key(repair.newId()), repair.encode().getBytes(UTF_8));
    }

    private static byte[] key(long newId) {
        return (PREFIX + HexFormat.of().toHexDigits(newId)).getBytes(UTF_8);
    }
}
