package dev.quoin.core.limit;

import com.google.protobuf.ByteString;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.response.Decoding;
import dev.quoin.protocol.election.ResignRequest;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognizes the requests that a client needs to release a key, a lease, a lock or a leadership. No rate rejects them,
 * and a block admits those of locks and elections. etcd's Go client does not repeat a rejected request and keeps
 * renewing its lease, so the key would stay and block other clients.
 *
 * <p>Go's {@code Election.Campaign} also leaves its key behind if the read or the watch of its predecessor fails.
 */
final class Releases {
    static final long NO_LEASE = 0;

    /** The length of a generated lease ID in hexadecimal. Its first 4 digits come from a member ID, and may be 0. */
    private static final int MIN_LEASE_DIGITS = 12;

    private static final int MAX_LEASE_DIGITS = 16;

    private Releases() {}

    /** Returns true if a unary request other than a transaction must not be rejected. */
    static boolean includes(EtcdMethods method, ByteBuffer request) {
        return switch (method) {
            case KV_DELETE_RANGE, LEASE_REVOKE, LOCK_UNLOCK, ELECTION_RESIGN -> true;
            case KV_RANGE -> readsPredecessor(Decoding.parse(() -> RangeRequest.parseFrom(request.duplicate())));
            default -> false;
        };
    }

    /** Returns true if a transaction deletes, and otherwise only reads single keys. */
    static boolean includes(TxnRequest txn) {
        List<RequestOp> operations = operations(txn);
        return operations.stream().anyMatch(RequestOp::hasRequestDeleteRange)
                && operations.stream()
                        .allMatch(op -> !op.hasRequestPut()
                                && op.getRequestRange().getRangeEnd().isEmpty());
    }

    /**
     * Returns the ID in the key if a request does nothing but delete one key {@code NAME/LEASE_ID}, and otherwise
     * {@link #NO_LEASE}.
     */
    static long leaseOfDeletedKey(EtcdMethods method, ByteBuffer request, int maxTxnOps) {
        ByteBuffer bytes = request.duplicate();
        return switch (method) {
            case KV_DELETE_RANGE -> leaseOf(Decoding.parse(() -> DeleteRangeRequest.parseFrom(bytes)));
            case LOCK_UNLOCK ->
                leaseOf(Decoding.parse(() -> UnlockRequest.parseFrom(bytes)).getKey());
            case ELECTION_RESIGN ->
                leaseOf(Decoding.parse(() -> ResignRequest.parseFrom(bytes))
                        .getLeader()
                        .getKey());
            case KV_TXN -> {
                TxnRequest txn = TxnDecoding.received(bytes, maxTxnOps).txn();
                yield txn == null ? NO_LEASE : leaseOf(txn);
            }
            default -> NO_LEASE;
        };
    }

    private static long leaseOf(TxnRequest txn) {
        boolean isResignation = txn.getSuccessCount() == 1
                && txn.getFailureCount() == 0
                && txn.getCompareList().stream()
                        .allMatch(compare -> compare.getRangeEnd().isEmpty());
        return isResignation ? leaseOf(txn.getSuccess(0).getRequestDeleteRange()) : NO_LEASE;
    }

    private static long leaseOf(DeleteRangeRequest deletion) {
        return deletion.getRangeEnd().isEmpty() ? leaseOf(deletion.getKey()) : NO_LEASE;
    }

    private static long leaseOf(ByteString key) {
        int digits = leaseDigits(key);
        return digits == 0
                ? NO_LEASE
                : HexFormat.fromHexDigitsToLong(
                        key.substring(key.size() - digits).toStringUtf8());
    }

    private static List<RequestOp> operations(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .flatMap(op -> op.hasRequestTxn() ? operations(op.getRequestTxn()).stream() : Stream.of(op))
                .toList();
    }

    private static boolean readsPredecessor(RangeRequest range) {
        return range.getLimit() == 1
                && range.getMaxCreateRevision() > 0
                && range.getSortTarget() == RangeRequest.SortTarget.CREATE
                && range.getSortOrder() == RangeRequest.SortOrder.DESCEND;
    }

    /** Returns true for a watch of one key {@code NAME/LEASE_ID} from a revision, as in a lock or an election. */
    static boolean watchesPredecessor(WatchCreateRequest watch) {
        return watch.getRangeEnd().isEmpty()
                && watch.getStartRevision() > 0
                && leaseDigits(watch.getKey()) >= MIN_LEASE_DIGITS;
    }

    /** Returns the length of a key's last segment if it can be a lease ID in hexadecimal, and otherwise 0. */
    private static int leaseDigits(ByteString key) {
        int start = key.size();
        while (start > 0 && HexFormat.isHexDigit(key.byteAt(start - 1))) {
            start--;
        }
        int digits = key.size() - start;
        return digits <= MAX_LEASE_DIGITS && start > 0 && key.byteAt(start - 1) == '/' ? digits : 0;
    }
}
