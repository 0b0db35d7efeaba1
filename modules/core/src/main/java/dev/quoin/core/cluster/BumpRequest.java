package dev.quoin.core.cluster;

import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.RevisionBump;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The log entry that raises the revision after a recovery. Every recovered member proposes one, and only the first has
 * an effect. It travels in an empty lease checkpoint, which no client can send, and which etcd applies without an
 * effect.
 *
 * @param recovery the ID in the proposer's {@link RecoveryMark}
 * @param previous the proposer's {@link RevisionBump}
 * @param revision the new revision
 */
public record BumpRequest(long recovery, long previous, long revision) {
    private static final Pattern TEXT = Pattern.compile("1 (-?[0-9]+) ([0-9]+) ([0-9]+)");

    /** Returns the request that a checkpoint carries, or null. */
    public static @Nullable BumpRequest in(LeaseCheckpointRequest carrier) {
        Matcher fields = TEXT.matcher(PrivateFields.text(carrier));
        return fields.matches()
                ? new BumpRequest(
                        Long.parseLong(fields.group(1)),
                        Long.parseLong(fields.group(2)),
                        Long.parseLong(fields.group(3)))
                : null;
    }

    /** Returns the checkpoint that carries this request. */
    public LeaseCheckpointRequest carrier() {
        return PrivateFields.text(
                        LeaseCheckpointRequest.newBuilder(), "1 " + recovery + " " + previous + " " + revision)
                .build();
    }

    /** Applies the request. The revision must not depend on the mark, which a member may lack. */
    public void apply(StoreTxn txn) {
        if (RevisionBump.read(txn.tables()) == previous && revision > txn.revision()) {
            txn.bump(revision);
            RecoveryMark.remove(txn.tables(), recovery);
        }
    }
}
