package dev.quoin.core.read;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.Wire;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.rpc.ResponseOp;
import dev.quoin.protocol.rpc.TxnResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams the response of a read-only transaction. A first pass computes the size of each range, and a second pass
 * reads the records again from the same view, as fast as the client consumes them. This object closes the view. Used by
 * one thread at a time.
 */
final class MeasuredTxn implements PacedStream.ChunkSource {
    private static final int RANGE = ResponseOp.RESPONSE_RANGE_FIELD_NUMBER;
    private static final int RESPONSES = TxnResponse.RESPONSES_FIELD_NUMBER;

    private final Call call;
    private final StoreView view;
    private final HeapBudget heap;
    private final List<RangeQuery> queries;
    private final Deque<MeasuredRange> parts = new ArrayDeque<>();
    /** The bytes that precede the next range; null while a range is being sent. */
    private @Nullable WireBuffer before;

    private @Nullable RangeRead measuring;
    private long lastChunkBytes;
    private long size;

    /**
     * Creates the response.
     *
     * @param head the response's fields that precede the ranges
     * @param heap the budget for records that must be sorted
     */
    MeasuredTxn(Call call, StoreView view, WireBuffer head, List<RangeQuery> queries, HeapBudget heap) {
        this.call = call;
        this.view = view;
        this.before = head;
        this.queries = queries;
        this.heap = heap;
        this.size = head.size();
    }

    /** Runs one slice of the first pass, and returns true once {@link #size} is known. */
    boolean measure() {
        if (parts.size() == queries.size()) {
            return true;
        }
        RangeQuery query = queries.get(parts.size());
        RangeRead read = measuring;
        if (read == null) {
            read = new RangeRead(
                    view,
                    query,
                    TxnExecution.innerHeader(view.revision()),
                    mayBuffer() ? call::allocate : ByteBuffer::allocate,
                    heap);
            measuring = read;
        }
        if (!mayBuffer()) {
            read.measureRest();
        }

        boolean isComplete = read.step(RangeRead.SLICE_KEYS, RangeRead.SLICE_BYTES, true);
        CostedCall.examined(call, read.takeExamined());
        RangeRead.requireWithinMessageLimit(size + read.size());
        if (isComplete) {
            MeasuredRange range = new MeasuredRange(call, query, view, read);
            measuring = null;
            parts.add(range);
            if (queries.stream().filter(RangeQuery::needsSort).count() > 1) {
                // The slots cover one sort at a time, so each is repeated when its turn comes.
                range.shrink();
            }
            size += Wire.lengthFieldSize(RESPONSES, Wire.lengthFieldSize(RANGE, range.size()));
        }
        return false;
    }

    /** Returns true if the records may go straight into the transport's memory, like those of a plain range. */
    private boolean mayBuffer() {
        return queries.size() == 1 && call.isReady();
    }

    /** Sends the response as one message if all of it is in memory, and returns true in that case. */
    boolean sendWhole() {
        if (parts.size() != 1 || before == null || !parts.getFirst().isBuffered()) {
            return false;
        }
        parts.getFirst().sendWhole(frame(before, parts.getFirst()));
        return true;
    }

    private static ByteBuffer frame(WireBuffer before, MeasuredRange part) {
        return before.begin(RESPONSES, Wire.lengthFieldSize(RANGE, part.size()))
                .begin(RANGE, part.size())
                .wrap();
    }

    /** Returns the size of the whole response in bytes. */
    int size() {
        return Math.toIntExact(size);
    }

    @Override
    public boolean send(int chunkBytes) {
        if (queries.isEmpty() && before != null) {
            call.send(before.wrap());
        }
        while (!parts.isEmpty() && call.isReady()) {
            MeasuredRange part = parts.getFirst();
            if (before != null) {
                call.send(frame(before, part));
                before = null;
            }
            boolean isSent = part.send(chunkBytes);
            lastChunkBytes = part.lastChunkBytes();
            if (!isSent) {
                return false;
            }
            parts.removeFirst();
            before = new WireBuffer(0);
        }
        return parts.isEmpty();
    }

    @Override
    public void setQueued(boolean queued) {
        view.setQueued(queued);
    }

    @Override
    public long lastChunkBytes() {
        return lastChunkBytes;
    }

    @Override
    public boolean isCostlyToPause() {
        return parts.stream().anyMatch(MeasuredRange::isCostlyToPause);
    }

    @Override
    public long trimmedBytes() {
        return parts.stream().mapToLong(MeasuredRange::trimmedBytes).sum();
    }

    @Override
    public void trim() {
        parts.forEach(MeasuredRange::trim);
    }

    @Override
    public void shrink() {
        parts.forEach(MeasuredRange::shrink);
    }

    @Override
    public void close() {
        shrink();
        if (measuring != null) {
            measuring.close();
        }
        // Close the call even if the client has cancelled, to count it in the metrics and free its buffers.
        call.close(StatusCode.CANCELLED, "");
        view.close();
    }
}
