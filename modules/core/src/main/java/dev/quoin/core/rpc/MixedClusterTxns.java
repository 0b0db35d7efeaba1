package dev.quoin.core.rpc;

import com.google.protobuf.ByteString;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.stream.Stream;

/**
 * Refuses the writing transactions that an etcd member could apply with another result than Quoin. The check precedes
 * the proposal, so it covers only the requests that this member receives. Thread-safe.
 */
final class MixedClusterTxns {
    private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[] {0});

    private MixedClusterTxns() {}

    /** Throws a {@link RequestException} if the transaction could make the members' data diverge. */
    static void check(PeerVersions peers, Access access, TxnRequest txn) {
        // These releases skip the top-level ranges on members that send no response. Those members then apply the
        // writes, even if the revision is compacted or in the future. A negative revision counts as compacted.
        if (peers.hasEtcdBefore("3.7.0")
                && operations(txn).anyMatch(op -> op.getRequestRange().getRevision() != 0)) {
            throw refusal("read at a revision while a member runs etcd 3.5 or 3.6");
        }
        // Whether etcd permits such a range depends on the shape of its tree of permissions.
        if (peers.mayHaveEtcd() && !access.isAdmin() && hasReversedRange(txn)) {
            throw refusal("have a range whose end is not above its key while a member runs etcd");
        }
    }

    private static RequestException refusal(String action) {
        return new RequestException(
                EtcdError.NOT_CAPABLE, EtcdError.NOT_CAPABLE.text() + ": a transaction that writes cannot " + action);
    }

    private static Stream<RequestOp> operations(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream());
    }

    private static boolean hasReversedRange(TxnRequest txn) {
        return txn.getCompareList().stream().anyMatch(compare -> isReversed(compare.getKey(), compare.getRangeEnd()))
                || operations(txn).anyMatch(MixedClusterTxns::hasReversedRange);
    }

    private static boolean hasReversedRange(RequestOp op) {
        return switch (op.getRequestCase()) {
            case REQUEST_RANGE ->
                isReversed(op.getRequestRange().getKey(), op.getRequestRange().getRangeEnd());
            case REQUEST_DELETE_RANGE ->
                isReversed(
                        op.getRequestDeleteRange().getKey(),
                        op.getRequestDeleteRange().getRangeEnd());
            case REQUEST_TXN -> hasReversedRange(op.getRequestTxn());
            case REQUEST_PUT, REQUEST_NOT_SET -> false;
        };
    }

    private static boolean isReversed(ByteString key, ByteString end) {
        return !end.isEmpty()
                && !end.equals(UNBOUNDED)
                && ByteString.unsignedLexicographicalComparator().compare(end, key) <= 0;
    }
}
