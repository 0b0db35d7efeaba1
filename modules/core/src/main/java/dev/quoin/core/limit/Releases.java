package dev.quoin.core.limit;

import com.google.protobuf.ByteString;
import dev.quoin.core.response.Decoding;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognizes the requests that a client needs to release a key, a lease, a lock or a leadership. Only a block rejects
 * them. etcd's Go client does not repeat a rejected request and keeps renewing its lease, so the key would stay and
 * block other clients.
 *
 * <p>Go's {@code Election.Campaign} also leaves its key behind if the read or the watch of its predecessor fails.
 */
final class Releases {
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
        ByteString key = watch.getKey();
        int start = key.size();
        while (start > 0 && HexFormat.isHexDigit(key.byteAt(start - 1))) {
            start--;
        }
        int digits = key.size() - start;
        return watch.getRangeEnd().isEmpty()
                && watch.getStartRevision() > 0
                && digits >= MIN_LEASE_DIGITS
                && digits <= MAX_LEASE_DIGITS
                && start > 0
                && key.byteAt(start - 1) == '/';
    }
}
