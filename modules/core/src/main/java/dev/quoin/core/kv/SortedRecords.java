package dev.quoin.core.kv;

import dev.quoin.core.kv.RowOrder.Row;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The records of a range in an order that no scan has. A pass over the range selects the next rows, as many as the
 * limit needs and the memory allows. Their values are looked up when they are sent. One pass is usually enough.
 */
final class SortedRecords implements RangeRecords {
    /** A range that needs more passes is refused, because their cost grows with the square of its size. */
    private static final int MAX_PASSES = 32;

    /**
     * Memory is reserved in these units. The first is free, so that small ranges are served while the budget is full.
     */
    private static final int UNIT_BYTES = 64 << 10;

    private static final int MIN_WINDOW_BYTES = 128 << 10;

    /** All writes wait for a transaction, so its sort may repeat only this much reading, and take two passes. */
    private static final long MAX_TXN_LOOKUP_BYTES = 256 << 20;

    private final StoreView view;
    private final RangeQuery query;
    private final long revision;
    private final HeapBudget.Reservation heap;
    private final RowOrder order;

    /** After a pass, the rows that follow the first {@link #takenBeforePass} ones, without a gap. */
    private final NavigableSet<Row> rows;

    private long rowBytes;
    private long allowedBytes = UNIT_BYTES;

    /** The size of the rows that {@link #trim} keeps. It grows with the range, which bounds the repeated passes. */
    private long windowBytes = MIN_WINDOW_BYTES;

    /**
     * The size of the rows that a pass may keep even if the budget is full, or 0 until the sort first gives up memory.
     * The response has begun by then, and must not fail because it gave up its memory. The read's permit covers these
     * rows.
     */
    private long guaranteedBytes;

    private long takenBeforePass;

    /** The input of the pass in progress, or null. */
    private @Nullable ScannedRecords pass;

    private long position;

    /** The lowest row that this pass has dropped. Keeping a higher one would leave a gap. */
    private @Nullable Row dropped;

    /** The number of records before the limit is applied, or -1 until the first pass has ended. */
    private long matching = -1;

    private long count;
    private long taken;
    private @Nullable Row last;
    private long takenAtMark = -1;
    private @Nullable Row lastAtMark;

    SortedRecords(StoreView view, RangeQuery query, long revision, HeapBudget budget) {
        this.view = view;
        this.query = query;
        this.revision = revision;
        this.heap = budget.newReservation();
        this.order = new RowOrder(view, query);
        this.rows = new TreeSet<>(order);
    }

    @Override
    public boolean advance(Step step, Consumer<ByteBuffer> sink) {
        while (matching < 0 || remaining() > 0) {
            if (step.isOver()) {
                return false;
            }
            if (hasNextRow()) {
                emit(step, sink);
            } else if (!select(step)) {
                return false;
            }
        }
        return true;
    }

    private boolean hasNextRow() {
        return pass == null && taken >= takenBeforePass && taken < takenBeforePass + rows.size();
    }

    private long remaining() {
        return Math.min(matching, query.maxRecords()) - taken;
    }

    /** Continues a pass or begins one, and returns true if it has ended. */
    private boolean select(Step step) {
        ScannedRecords input = pass;
        if (input == null) {
            input = new ScannedRecords(view, query, revision, query.limitBeforeSorting(), order.needsValues());
            pass = input;
            rows.clear();
            rowBytes = 0;
            position = 0;
            dropped = null;
            takenBeforePass = taken;
        }
        ScannedRecords source = input;
        if (!input.advance(step, record -> consider(record, source.fieldsOf(record), step))) {
            return false;
        }
        pass = null;
        matching = position;
        count = input.count();
        if (guaranteedBytes == 0 && remaining() > (view instanceof StoreTxn ? 2L : MAX_PASSES) * rows.size()) {
            throw tooLarge();
        }
        long remainingBytes = rowBytes / Math.max(1, rows.size()) * remaining();
        windowBytes = Math.max(windowBytes, Math.min(remainingBytes / MAX_PASSES, rowBytes / 2));
        return true;
    }

    private static RequestException tooLarge() {
        EtcdError error = EtcdError.REQUEST_TOO_MANY_REQUESTS;
        return new RequestException(
                error, error.text() + ": no memory to sort so many keys; set a lower limit, or sort by key");
    }

    private void consider(ByteBuffer record, KvRecord fields, Step step) {
        long before = order.lookedUpBytes();
        Row row = order.rowOf(record, fields, position++, dropped);
        if (row == null) {
            return;
        }
        keepIfNext(row);
        if (order.lookedUpBytes() > before) {
            step.spend(order.lookedUpBytes() - before);
        }
        if (view instanceof StoreTxn && order.lookedUpBytes() > MAX_TXN_LOOKUP_BYTES) {
            throw tooLarge();
        }
    }

    private void keepIfNext(Row row) {
        if ((last != null && order.compare(row, last) <= 0) || (dropped != null && order.compare(row, dropped) > 0)) {
            return;
        }
        rows.add(row);
        rowBytes += row.heapBytes();
        while (rows.size() > query.maxRecords() - taken || (rows.size() > 1 && !fits())) {
            dropped = rows.removeLast();
            rowBytes -= dropped.heapBytes();
        }
    }

    private boolean fits() {
        while (rowBytes > allowedBytes && heap.tryReserve(UNIT_BYTES)) {
            allowedBytes += UNIT_BYTES;
        }
        return rowBytes <= Math.max(allowedBytes, guaranteedBytes);
    }

    private void emit(Step step, Consumer<ByteBuffer> sink) {
        for (Row row : last == null ? rows : rows.tailSet(last, false)) {
            ByteBuffer record = query.keysOnly() || takenAtMark >= 0 ? row.record() : view.withValue(row.record());
            sink.accept(record);
            last = row;
            taken++;
            step.spend(record.remaining());
            if (step.isOver()) {
                return;
            }
        }
    }

    @Override
    public void mark() {
        takenAtMark = taken;
        lastAtMark = last;
    }

    @Override
    public void rewind() {
        taken = takenAtMark;
        last = lastAtMark;
        takenAtMark = -1;
    }

    @Override
    public long count() {
        return count;
    }

    @Override
    public boolean hasMore() {
        return matching > query.maxRecords();
    }

    @Override
    public void pause() {
        if (pass != null) {
            pass.pause();
        }
    }

    boolean hasSurplus() {
        return rowBytes > windowBytes;
    }

    long trimmedBytes() {
        return Math.min(rowBytes, windowBytes);
    }

    /** Keeps only the next rows, and returns the whole reservation. A later pass finds the other rows again. */
    void trim() {
        guaranteeWindow();
        if (!hasNextRow()) {
            release();
            return;
        }
        for (; takenBeforePass < taken; takenBeforePass++) {
            rowBytes -= rows.removeFirst().heapBytes();
        }
        while (hasSurplus()) {
            rowBytes -= rows.removeLast().heapBytes();
        }
        heap.close();
        allowedBytes = UNIT_BYTES;
    }

    private void guaranteeWindow() {
        // The first pass remains subject to the limit.
        guaranteedBytes = matching < 0 ? 0 : windowBytes;
    }

    @Override
    public void release() {
        guaranteeWindow();
        pause();
        pass = null;
        rows.clear();
        rowBytes = 0;
        heap.close();
        allowedBytes = UNIT_BYTES;
    }
}
