package dev.quoin.core.kv;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.rpc.RangeResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serves a range request from a view in steps, so that a long read can move to another thread. Stored records are
 * appended to the response without re-encoding. Used by one thread at a time. Does not close the view.
 */
public final class RangeRead implements AutoCloseable {
    private static final int HEADER = RangeResponse.HEADER_FIELD_NUMBER;
    private static final int KVS = RangeResponse.KVS_FIELD_NUMBER;
    private static final int MORE = RangeResponse.MORE_FIELD_NUMBER;
    private static final int COUNT = RangeResponse.COUNT_FIELD_NUMBER;
    /** Space for the other fields of a single-record response. */
    private static final int FRAME = 80;
    /**
     * The maximum number of keys that are counted one by one after the request's limit is reached. Any further keys are
     * counted in bulk, from the store's per-block key counts.
     */
    private static final int SCAN_TO_COUNT = 64;

    private static final long MAX_RESPONSE = Integer.MAX_VALUE - 1024;

    private final StoreView view;
    private final RangeQuery query;
    private final WireBuffer header;
    private final IntFunction<ByteBuffer> allocator;
    private final HeapBudget.Reservation heap;
    private final long revision;
    private final KvRecord fields = new KvRecord();
    private @Nullable KeyScan scan;
    private @Nullable ResponseChunks out;
    private @Nullable SortedRows rows;
    private long count;
    private long sent;
    private boolean more;
    private int uncounted;
    /** The keys after a page that has reached its limit, or null. */
    private @Nullable KeyRange rest;

    /**
     * The total size of the records that {@link #measureRest} left out of the response. {@code unreadFrom} is the key
     * of the first such record.
     */
    private long measured;

    private byte @Nullable [] unreadFrom;
    private boolean sweeping;
    /**
     * The number of keys that the current step may still process. The step also ends when the response size reaches
     * {@link #enoughBytes}.
     */
    private int keysLeft;

    private long enoughBytes;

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
        this.heap = heap.newReservation();
        this.revision = view.checkRevision(query.revision());
    }

    /**
     * Processes up to {@code keys} keys.
     *
     * @param bytes the step ends early once it has added this many bytes to the response
     * @param counting whether the step may count many keys, which takes a few milliseconds
     * @return true if the read is complete and {@link #finish} may be called
     */
    public boolean step(int keys, long bytes, boolean counting) {
        if (query.range().single()) {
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
        keysLeft = keys;
        enoughBytes = size() + bytes;
        if (wantsAnother() && !scan().nextRecords(this::appendNext)) {
            return true;
        }
        return countKnownRest() || scanRemaining(counting);
    }

    /** Completes a full page without further reads if the previous page of the list has counted the keys. */
    private boolean countKnownRest() {
        if (rest != null || !query.isPlain() || wantsAnother()) {
            return false;
        }
        rest = new KeyRange(
                Keys.after(KvRecord.keyOf(scan().record())), query.range().to(), false);
        long known = query.revision() > 0 ? view.knownCount(query.range(), revision) : -1;
        if (known <= sent) {
            return false;
        }
        count = known;
        more = true;
        view.rememberCount(rest, revision, count - sent);
        return true;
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

    /** Scans the records that are only counted, or that are collected for filtering and sorting. */
    private boolean scanRemaining(boolean counting) {
        for (; hasBudget(); keysLeft--) {
            if (uncounted == SCAN_TO_COUNT) {
                return counting && countRest();
            }
            if (!scan().next()) {
                return true;
            }
            count++;
            if (query.isPlain()) {
                uncounted += more ? 1 : 0;
                more = true;
            } else {
                collect(scan().record());
            }
        }
        return false;
    }

    private boolean hasBudget() {
        return keysLeft > 0 && size() < enoughBytes;
    }

    /** Returns true if the next record of the scan can be appended to the response directly. */
    private boolean wantsAnother() {
        return query.isPlain() && (query.limit() <= 0 || sent < query.limit());
    }

    private boolean appendNext(ByteBuffer record) {
        keysLeft--;
        count++;
        append(record);
        return hasBudget() && wantsAnother();
    }

    private boolean countRest() {
        byte[] last = fields.read(scan().record()).key();
        count += view.count(new KeyRange(Keys.after(last), query.range().to(), false), revision);
        view.rememberCount(Objects.requireNonNull(rest), revision, count - sent);
        return true;
    }

    private void readOne() {
        ByteBuffer found = view.at(query.range().from(), revision);
        if (found != null) {
            count = 1;
            takeOne(found);
        }
    }

    private void takeOne(ByteBuffer record) {
        if (query.countOnly()) {
            return;
        }
        if (query.isPlain()) {
            append(record);
        } else {
            collect(record);
        }
    }

    private KeyScan scan() {
        if (scan == null) {
            scan = view.scan(query.range(), revision);
        }
        return scan;
    }

    private void collect(ByteBuffer record) {
        if (rows != null && rows.added() >= query.limitBeforeSorting()) {
            return;
        }
        fields.read(record);
        if (query.bounds().admit(fields.modRevision(), fields.createRevision())) {
            if (rows == null) {
                rows = new SortedRows(query.sortTarget(), query.sortOrder(), query.limit(), heap);
            }
            rows.add(record, fields);
        }
    }

    private void append(ByteBuffer record) {
        sent++;
        if (unreadFrom != null) {
            measured += query.size(KVS, record, query.keysOnly() ? fields.read(record) : fields);
            return;
        }
        ResponseChunks target = out(record.remaining());
        query.append(target, KVS, record, query.keysOnly() ? fields.read(record) : fields);
    }

    private ResponseChunks out(int firstRecord) {
        if (out == null) {
            out = new ResponseChunks(allocator, firstRecord + FRAME);
            ByteBuffer encoded = ByteBuffer.allocate(header.size());
            header.writeTo(encoded);
            out.message(HEADER, encoded.flip());
        }
        return out;
    }

    /**
     * Stops appending records to the response. Later steps only add up the sizes of the remaining records. Used when
     * the response is too large to buffer. Call this method between steps. It has no effect if the records need
     * filtering or sorting, or if the response already has all its records.
     */
    public void measureRest() {
        if (unreadFrom == null && sent > 0 && wantsAnother()) {
            unreadFrom = sweepOn();
        }
    }

    /** Only adds up the sizes of all records, including sorted ones. Call this method before the first step. */
    public void measureAll() {
        unreadFrom = query.range().from();
    }

    /** Bypasses the backend's cache for the rest of a long range. Call between steps. */
    public void sweepRest() {
        if (!sweeping && sent > 0 && wantsAnother()) {
            sweepOn();
        }
    }

    private byte[] sweepOn() {
        KeyScan before = scan();
        byte[] from = Keys.after(KvRecord.keyOf(before.record()));
        before.close();
        scan = scanFrom(from);
        sweeping = true;
        return from;
    }

    /** Scans the range again from a key, without filling the backend's cache. */
    public KeyScan scanFrom(byte[] key) {
        return view.sweep(new KeyRange(key, query.range().to(), false), revision);
    }

    /**
     * Returns the key of the first record that was measured but not appended, or null if there is no such record. The
     * records from that key on must be read again.
     */
    public byte @Nullable [] unreadFrom() {
        return unreadFrom;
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
        appendSorted();
        ResponseChunks whole = out(0);
        whole.varint(MORE, more ? 1 : 0);
        whole.varint(COUNT, count);
        return whole.finish();
    }

    /** Appends the records that were collected for sorting. Call once, instead of {@link #finish}. */
    public void appendSorted() {
        if (rows == null) {
            return;
        }
        for (ByteBuffer record : rows.sorted()) {
            if (query.limit() > 0 && sent == query.limit()) {
                more = true;
                return;
            }
            append(record);
        }
    }

    @Override
    public void close() {
        heap.close();
        if (scan != null) {
            scan.close();
            scan = null;
        }
    }
}
