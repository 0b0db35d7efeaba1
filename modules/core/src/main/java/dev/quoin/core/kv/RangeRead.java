package dev.quoin.core.kv;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.rpc.RangeResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serves a range request from a view in steps, so that a long read can move to another thread. Stored records are
 * appended to the response without re-encoding. Used by one thread at a time. Does not close the view.
 */
public final class RangeRead implements AutoCloseable {
    /** The number of keys that a reader thread processes before it turns to another read. */
    public static final int SLICE_KEYS = 4096;

    /** The same in bytes. Small enough that a range notices in time that the transport is low on memory. */
    public static final long SLICE_BYTES = 1 << 20;

    private static final int HEADER = RangeResponse.HEADER_FIELD_NUMBER;
    private static final int KVS = RangeResponse.KVS_FIELD_NUMBER;
    private static final int MORE = RangeResponse.MORE_FIELD_NUMBER;
    private static final int COUNT = RangeResponse.COUNT_FIELD_NUMBER;
    /** Space for the other fields of a single-record response. */
    private static final int FRAME = 80;

    private static final long MAX_RESPONSE = Integer.MAX_VALUE - 1024;

    private final StoreView view;
    private final RangeQuery query;
    private final WireBuffer header;
    private final IntFunction<ByteBuffer> allocator;
    private final HeapBudget heap;
    private final long revision;
    private final KvRecord fields = new KvRecord();
    private @Nullable RangeRecords records;
    private @Nullable ResponseChunks out;
    private long count;
    private long examined;
    private boolean more;
    private boolean measuring;

    /** The total size of the records that {@link #measureRest} left out of the response. */
    private long measured;

    /**
     * Starts a read.
     *
     * @param header the response header
     * @param heap the budget for records that must be sorted before they are sent
     * @throws dev.quoin.core.response.RequestException if the revision is compacted or in the future
     */
    public RangeRead(
            StoreView view, RangeQuery query, WireBuffer header, IntFunction<ByteBuffer> allocator, HeapBudget heap) {
        this.view = view;
        this.query = query;
        this.header = header;
        this.allocator = allocator;
        this.heap = heap;
        this.revision = view.checkRevision(query.revision());
    }

    /**
     * Processes up to {@code keys} keys.
     *
     * @param bytes the step ends early once it has read this many bytes
     * @param counting whether the step may count many keys, which takes a few milliseconds
     * @return true if the read is complete and {@link #finish} may be called
     */
    public boolean step(int keys, long bytes, boolean counting) {
        if (query.range().single() && (!measuring || query.countOnly())) {
            readOne();
            return true;
        }
        if (query.countOnly()) {
            if (!counting) {
                return false;
            }
            count = view.count(query.range(), revision);
            return true;
        }
        RangeRecords source = records();
        RangeRecords.Step step = new RangeRecords.Step(slice(keys), sliceBytes(bytes), !counting);
        boolean isComplete = source.advance(step, this::append);
        examined += slice(keys) - step.keysLeft();
        if (!isComplete) {
            return false;
        }
        count = source.count();
        more = source.hasMore();
        if (measuring) {
            source.rewind();
            fields.forget();
        }
        return true;
    }

    /** Returns the number of keys that {@link #step} has visited since the last call of this method. */
    public long takeExamined() {
        long taken = examined;
        examined = 0;
        return taken;
    }

    private int slice(int keys) {
        int limit = view.tuning().sliceKeys();
        return limit < SLICE_KEYS ? Math.min(keys, limit) : keys;
    }

    private long sliceBytes(long bytes) {
        int limit = view.tuning().chunkBytes();
        return limit < SLICE_BYTES ? Math.min(bytes, limit) : bytes;
    }

    private RangeRecords records() {
        if (records == null) {
            records = query.needsSort()
                    ? new SortedRecords(view, query, revision, heap)
                    : new ScannedRecords(view, query, revision, query.maxRecords(), !query.keysOnly());
        }
        return records;
    }

    /** Estimates the heap for sorting a range in one pass. Counts the keys, so it must not run on an event loop. */
    public static long sortBytes(StoreView view, RangeQuery query) {
        if (!query.needsSort()) {
            return 0;
        }
        // The revision need not exist, because a transaction may not choose this range.
        long revision = query.revision() <= 0
                ? view.revision()
                : Math.min(Math.max(query.revision(), view.compacted()), view.revision());
        long rows = query.maxRecords() <= SLICE_KEYS / 2
                ? query.maxRecords()
                : Math.min(query.maxRecords(), view.count(query.range(), revision));
        return rows
                * (RowOrder.ROW_BYTES + 2 * RowOrder.VALUE_BYTES + query.range().from().length);
    }

    /**
     * Checks the size of a response.
     *
     * @throws IllegalArgumentException if the response exceeds the maximum message size; the exception carries the
     *     error to send to the client
     */
    public static void requireWithinMessageLimit(long size) {
        if (size > MAX_RESPONSE) {
            throw CallResponses.refusal(
                    StatusCode.RESOURCE_EXHAUSTED,
                    "grpc: trying to send message larger than max (" + size + " vs. " + Integer.MAX_VALUE + ")");
        }
    }

    private void readOne() {
        examined++;
        ByteBuffer found = view.at(query.range().from(), revision);
        if (found != null) {
            count = 1;
            if (!query.countOnly() && query.bounds().admit(found, fields)) {
                append(found);
            }
        }
    }

    private void append(ByteBuffer record) {
        if (measuring) {
            measured += query.size(KVS, fields.read(record));
            return;
        }
        ResponseChunks target = out(record.remaining());
        query.append(target, KVS, record, query.keysOnly() ? fields.read(record) : fields);
    }

    private ResponseChunks out(int firstRecord) {
        if (out == null) {
            out = new ResponseChunks(
                    allocator, firstRecord + FRAME, view.tuning().chunkBytes(ResponseChunks.LARGEST));
            ByteBuffer encoded = ByteBuffer.allocate(header.size());
            header.writeTo(encoded);
            out.message(HEADER, encoded.flip());
        }
        return out;
    }

    /**
     * Stops appending records to the response. Later steps only add up the sizes of the remaining records. Used when
     * the response is too large to buffer. Call this method between steps.
     */
    public void measureRest() {
        if (!measuring) {
            measuring = true;
            records().mark();
        }
    }

    /**
     * Reads some of the records that were only measured, after {@link #step} has returned true.
     *
     * @return true if none remain
     */
    public boolean readMeasured(int keys, long bytes, Consumer<ByteBuffer> sink) {
        return records().advance(new RangeRecords.Step(slice(keys), sliceBytes(bytes), false), sink);
    }

    /** Closes the cursors until the next step. */
    public void pause() {
        records().pause();
    }

    /** Returns true if {@link #trim} would drop rows that took a sort to find. */
    public boolean hasSurplus() {
        return records instanceof SortedRecords sorted && sorted.hasSurplus();
    }

    /** Returns an upper bound for the heap that remains after {@link #trim}. */
    public long trimmedBytes() {
        return records instanceof SortedRecords sorted ? sorted.trimmedBytes() : 0;
    }

    /** Keeps only the next rows of a sort, and no longer charges them to its budget. */
    public void trim() {
        if (records instanceof SortedRecords sorted) {
            sorted.trim();
        }
    }

    /** Returns the size of the response so far, including the measured records. */
    public long size() {
        return measured + (out == null ? 0 : out.size());
    }

    /**
     * Returns the first part of the response. The whole response consists of this part, the measured records, and the
     * {@link #tail}.
     */
    public List<ByteBuffer> head() {
        return out(0).finish();
    }

    /** Returns the size of the records that were only measured. */
    public long measured() {
        return measured;
    }

    /** Returns the fields that follow the last record. */
    public WireBuffer tail() {
        return new WireBuffer(24).bool(MORE, more).varint(COUNT, count);
    }

    /** Returns the parts of the response, after {@link #step} has returned true. */
    public List<ByteBuffer> finish() {
        ResponseChunks whole = out(0);
        whole.varint(MORE, more ? 1 : 0);
        whole.varint(COUNT, count);
        return whole.finish();
    }

    /** Frees the cursors and the memory. {@link #readMeasured} takes them again. */
    @Override
    public void close() {
        if (records != null) {
            records.release();
        }
    }
}
