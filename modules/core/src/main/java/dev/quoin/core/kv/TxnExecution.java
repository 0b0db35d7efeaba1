package dev.quoin.core.kv;

import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.ResponseOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes a checked transaction in three phases: evaluate all comparisons to choose the branches, check their
 * operations against the state, and apply them. A failed transaction therefore changes nothing. Used by one thread.
 */
public final class TxnExecution {
    private final StoreView view;
    private final @Nullable StoreTxn batch;
    private final @Nullable KeyWrites writes;
    private final TxnRequest request;
    private final ResponseLimit limit;
    private final PutCommand put = new PutCommand();
    private final Deque<Boolean> path = new ArrayDeque<>();
    private long examined;

    private TxnExecution(
            StoreView view,
            @Nullable StoreTxn batch,
            @Nullable KeyWrites writes,
            TxnRequest request,
            ResponseLimit limit) {
        this.limit = limit;
        this.view = view;
        this.batch = batch;
        this.writes = writes;
        this.request = request;
    }

    /** Prepares a transaction that may write. */
    public static TxnExecution in(StoreTxn batch, KeyWrites writes, TxnRequest request, ResponseLimit limit) {
        return new TxnExecution(batch, batch, writes, request, limit);
    }

    /** Prepares a read-only transaction. */
    public static TxnExecution reading(StoreView view, TxnRequest request, ResponseLimit limit) {
        return new TxnExecution(view, null, null, request, limit);
    }

    /**
     * The chosen branch of a read-only transaction.
     *
     * @param head the response's fields that precede the responses of the ranges
     */
    public record Reads(WireBuffer head, List<RangeQuery> ranges) {}

    /**
     * Evaluates the comparisons of a read-only transaction, and leaves its ranges to the caller.
     *
     * @throws RequestException if the revision of a range is unavailable
     */
    public static Reads reads(StoreView view, TxnRequest request, Headers header) {
        boolean succeeded = Comparisons.hold(view, request.getCompareList());
        List<RangeQuery> ranges = branch(request, succeeded).stream()
                .map(op -> RangeQuery.of(op.getRequestRange()))
                .toList();
        ranges.forEach(range -> checkRevision(view, range.revision()));
        return new Reads(head(header.encode(view.revision()), succeeded), ranges);
    }

    /** Returns true if every range at the top level of either branch can read its revision. Reads no keys. */
    public static boolean hasRevisions(StoreView view, TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .map(op -> op.getRequestRange().getRevision())
                .allMatch(revision -> revision == 0 || (revision >= view.compacted() && revision <= view.revision()));
    }

    /**
     * Runs the first two phases, which change nothing.
     *
     * @throws RequestException the error with which the transaction would fail on this view
     */
    public static void dryRun(StoreView view, Leases leases, TxnRequest txn) {
        for (RequestOp op : branch(txn, Comparisons.hold(view, txn.getCompareList()))) {
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> checkRevision(view, op.getRequestRange().getRevision());
                case REQUEST_PUT -> KeyWrites.check(leases, view, new PutCommand().of(op.getRequestPut()));
                case REQUEST_TXN -> dryRun(view, leases, op.getRequestTxn());
                default -> {
                    // Deleting cannot fail.
                }
            }
        }
    }

    private static WireBuffer head(WireBuffer header, boolean succeeded) {
        return new WireBuffer(header.size() + 4)
                .message(TxnResponse.HEADER_FIELD_NUMBER, header)
                .bool(TxnResponse.SUCCEEDED_FIELD_NUMBER, succeeded);
    }

    /** Returns true if a transaction contains only ranges, so that a view can serve it. */
    public static boolean isReadOnly(TxnRequest txn) {
        return txn.getSuccessList().stream().allMatch(RequestOp::hasRequestRange)
                && txn.getFailureList().stream().allMatch(RequestOp::hasRequestRange);
    }

    /** Returns true if a read-only transaction names single keys only, so that its work does not grow with the data. */
    public static boolean readsSingleKeys(TxnRequest txn) {
        return txn.getCompareList().stream()
                        .allMatch(compare -> compare.getRangeEnd().isEmpty())
                && txn.getSuccessList().stream()
                        .allMatch(op -> op.getRequestRange().getRangeEnd().isEmpty())
                && txn.getFailureList().stream()
                        .allMatch(op -> op.getRequestRange().getRangeEnd().isEmpty());
    }

    /**
     * Returns true if a read-only transaction accepts the member's local, possibly stale state. Only a range can ask
     * for that, so a transaction with only comparisons is linearizable, unlike in etcd.
     */
    public static boolean isSerializable(TxnRequest txn) {
        return txn.getSuccessCount() + txn.getFailureCount() > 0
                && txn.getSuccessList().stream()
                        .allMatch(op -> op.getRequestRange().getSerializable())
                && txn.getFailureList().stream()
                        .allMatch(op -> op.getRequestRange().getSerializable());
    }

    /**
     * Executes the transaction.
     *
     * @param header encodes the response header for the revision after the transaction
     * @return the encoded response, which is incomplete if the limit {@linkplain ResponseLimit#omitsRecords omits
     *     records}
     * @throws RequestException if an operation in a chosen branch is invalid; the state is then unchanged
     */
    public byte[] run(Headers header) {
        decide(request);
        Deque<Boolean> checked = new ArrayDeque<>(path);
        check(request, checked);
        Level level = execute(request);
        return level.encode(header.encode(view.revision())).toByteArray();
    }

    /** Records the outcome of each level's comparisons, in execution order. */
    private void decide(TxnRequest txn) {
        boolean succeeded = Comparisons.hold(view, txn.getCompareList());
        path.add(succeeded);
        for (RequestOp op : branch(txn, succeeded)) {
            if (op.hasRequestTxn()) {
                decide(op.getRequestTxn());
            }
        }
    }

    private void check(TxnRequest txn, Deque<Boolean> outcomes) {
        for (RequestOp op : branch(txn, outcomes.remove())) {
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> checkRevision(view, op.getRequestRange().getRevision());
                case REQUEST_PUT -> checkPut(op.getRequestPut());
                case REQUEST_TXN -> check(op.getRequestTxn(), outcomes);
                default -> {
                    // Deleting cannot fail.
                }
            }
        }
    }

    private void checkPut(PutRequest request) {
        if (PutCommand.dependsOnState(request)) {
            writes().check(view, put.of(request));
        }
    }

    private static void checkRevision(StoreView view, long revision) {
        // Unlike a standalone range, a range in a transaction does not treat a negative revision as the current one.
        if (revision != 0 && revision < view.compacted()) {
            throw new RequestException(EtcdError.COMPACTED);
        }
        view.checkRevision(revision);
    }

    private Level execute(TxnRequest txn) {
        Level level = new Level(path.remove());
        for (RequestOp op : branch(txn, level.succeeded)) {
            level.responses.message(TxnResponse.RESPONSES_FIELD_NUMBER, executeOp(op));
        }
        return level;
    }

    private ResponseParts executeOp(RequestOp op) {
        return switch (op.getRequestCase()) {
            case REQUEST_RANGE -> op(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER, range(op));
            case REQUEST_PUT -> op(ResponseOp.RESPONSE_PUT_FIELD_NUMBER, put(op.getRequestPut()));
            case REQUEST_DELETE_RANGE ->
                op(ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER, delete(op.getRequestDeleteRange()));
            case REQUEST_TXN -> {
                Level nested = execute(op.getRequestTxn());
                yield op(ResponseOp.RESPONSE_TXN_FIELD_NUMBER, nested.encode(new WireBuffer(0)));
            }
            case REQUEST_NOT_SET -> throw new IllegalStateException("a checked transaction has an empty operation");
        };
    }

    private static ResponseParts op(int field, ResponseParts response) {
        return new ResponseParts().message(field, response);
    }

    /** Executes a range. It changes nothing, so it is skipped if the response will not be sent. */
    private ResponseParts range(RequestOp op) {
        ResponseParts response = new ResponseParts();
        if (limit.omitsRecords()) {
            return response;
        }
        RangeQuery query = RangeQuery.of(op.getRequestRange());
        try (RangeRead read = new RangeRead(view, query, innerHeader(view.revision()), this::allocate, limit.heap())) {
            while (!read.step(RangeRead.SLICE_KEYS / 4, RangeRead.SLICE_BYTES / 4, true)) {
                if (limit.isTrial()) {
                    limit.exceeded();
                    return response;
                }
            }
            examined += read.takeExamined();
            read.finish().forEach(response::append);
        } catch (RequestException e) {
            // The revision was checked before the first write, so only the memory limit can fail a range here.
            limit.exceeded();
        }
        return response;
    }

    /** Returns the number of keys that the completed ranges have visited. */
    public long examinedKeys() {
        return examined;
    }

    private ByteBuffer allocate(int size) {
        limit.reserve(size);
        return ByteBuffer.allocate(size);
    }

    private ResponseParts put(PutRequest request) {
        PutCommand command = put.of(request);
        byte[] previous = writes().put(batch(), command);
        return new ResponseParts()
                .append(KeyWrites.putResponse(innerHeader(view.revision()), command, previous, limit));
    }

    private ResponseParts delete(DeleteRangeRequest deletion) {
        KeyRange range = KeyRange.of(
                deletion.getKey().toByteArray(), deletion.getRangeEnd().toByteArray());
        return writes().deleteRange(batch(), range, deletion.getPrevKv(), TxnExecution::innerHeader, limit);
    }

    private StoreTxn batch() {
        return Objects.requireNonNull(batch, "write in a read-only transaction");
    }

    private KeyWrites writes() {
        return Objects.requireNonNull(writes, "write in a read-only transaction");
    }

    /**
     * Encodes the response header for one operation of a transaction. The header contains only the revision. The
     * response of a nested transaction has an empty header instead.
     */
    public static WireBuffer innerHeader(long revision) {
        return new WireBuffer(16).varint(ResponseHeader.REVISION_FIELD_NUMBER, revision);
    }

    private static List<RequestOp> branch(TxnRequest txn, boolean succeeded) {
        return succeeded ? txn.getSuccessList() : txn.getFailureList();
    }

    /** Writes a response's header. */
    @FunctionalInterface
    public interface Headers {
        /** Encodes the header for a revision. */
        WireBuffer encode(long revision);
    }

    private static final class Level {
        private final boolean succeeded;
        private final ResponseParts responses = new ResponseParts();

        Level(boolean succeeded) {
            this.succeeded = succeeded;
        }

        ResponseParts encode(WireBuffer header) {
            return new ResponseParts().append(head(header, succeeded)).append(responses);
        }
    }
}
