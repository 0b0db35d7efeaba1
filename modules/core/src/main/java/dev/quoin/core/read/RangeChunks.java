package dev.quoin.core.read;

import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.ResponseChunks;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.Wire;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RangeStreamResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Produces the chunks of a streamed range. The last chunk carries the header, {@code count} and {@code more}. Used by
 * one thread at a time.
 */
final class RangeChunks implements PacedStream.ChunkSource {
    /** The size of two buffers, minus the space that may be wasted if a record does not fit at the end of a buffer. */
    private static final long CHUNK_BYTES = 2 * ResponseChunks.LARGEST - (8 << 10);
    /**
     * The maximum number of chunks sent per call to {@link #send}. A connection writes about this much at once. Sending
     * fewer would be wasteful, because each call costs a new view, a new cursor and a thread switch.
     */
    private static final int BURST = 4;

    /** The size of the first buffer. It is small because most responses are small. */
    private static final int FIRST_BYTES = 4 << 10;

    private final Store store;
    private final RangeQuery query;
    private final ResponseHeaders headers;
    private final Call call;

    /** Checks the permissions, which may have changed while the stream waited for its first view. */
    private final Runnable check;

    private final KvRecord fields = new KvRecord();
    private byte[] from;
    private long headerRevision;
    private long revision;
    private long count;
    private long lastChunkBytes;
    private long sent;
    /** True if the current scan has sent records, and {@link #from} has not been advanced past them yet. */
    private boolean passing;

    RangeChunks(Store store, RangeQuery query, ResponseHeaders headers, Call call, Runnable check) {
        this.check = check;
        this.store = store;
        this.query = query;
        this.headers = headers;
        this.call = call;
        this.from = query.range().from();
        this.revision = query.revision();
    }

    @Override
    public boolean send(int chunkBytes) {
        try (StoreView view = store.openView()) {
            pin(view);
            if (query.countOnly()) {
                count = view.count(query.range(), revision);
                last(new ResponseChunks(call::allocate, 64));
                return true;
            }
            KeyRange unsent =
                    new KeyRange(from, query.range().to(), query.range().single());
            try (KeyScan scan =
                    query.keysOnly() ? view.outlines(unsent, revision, false, true) : view.sweep(unsent, revision)) {
                for (int chunks = 0; chunks == 0 || chunks < BURST && call.isReady(); chunks++) {
                    if (chunk(view, scan, Math.min(chunkBytes, CHUNK_BYTES))) {
                        return true;
                    }
                }
            }
        }
        fields.forget();
        return false;
    }

    @Override
    public long lastChunkBytes() {
        return lastChunkBytes;
    }

    @Override
    public boolean holdsView() {
        return false;
    }

    /**
     * Pins the revision when the first chunk is read. A later chunk fails if that revision has been compacted in the
     * meantime.
     */
    private void pin(StoreView view) {
        revision = view.checkRevision(revision);
        if (headerRevision == 0) {
            check.run();
            headerRevision = view.revision();
        }
    }

    private boolean chunk(StoreView view, KeyScan scan, long bytes) {
        int capacity = (int) Math.min(bytes + bytes / 2, ResponseChunks.LARGEST);
        ResponseChunks out = new ResponseChunks(call::allocate, sent == 0 ? FIRST_BYTES : capacity);
        long sentBefore = sent;
        boolean hasMore = hasEnough() || scan.nextRecords(record -> take(record, out, bytes));
        CostedCall.examined(call, sent - sentBefore);
        lastChunkBytes = out.size();
        if (hasMore) {
            pass(scan);
        }
        if (hasMore && !hasEnough()) {
            emit(call, new WireBuffer(0), out);
            return false;
        }
        count = sent + (hasMore ? rest(view) : 0);
        last(out);
        return true;
    }

    private boolean hasEnough() {
        return query.limit() > 0 && sent == query.limit();
    }

    /** Advances {@link #from} past the last record sent, on which the scan is still positioned. */
    private void pass(KeyScan scan) {
        if (passing) {
            from = Keys.after(fields.read(scan.record()).key());
            passing = false;
        }
    }

    private long rest(StoreView view) {
        if (query.range().single()) {
            return 0;
        }
        KeyRange rest = new KeyRange(from, query.range().to(), false);
        long known = view.knownCount(query.range(), revision);
        long keys = known < 0 ? view.count(rest, revision) : known - sent;
        view.rememberCount(rest, revision, keys);
        return keys;
    }

    /** Appends a record, and returns true if the chunk and the limit allow another. */
    private boolean take(ByteBuffer record, ResponseChunks out, long bytes) {
        sent++;
        passing = true;
        query.append(out, RangeResponse.KVS_FIELD_NUMBER, record, query.keysOnly() ? fields.read(record) : fields);
        return out.size() < bytes && !hasEnough();
    }

    private void last(ResponseChunks out) {
        boolean more = !query.countOnly() && sent < count;
        out.varint(RangeResponse.MORE_FIELD_NUMBER, more ? 1 : 0);
        out.varint(RangeResponse.COUNT_FIELD_NUMBER, count);
        emit(call, new WireBuffer(64).message(RangeResponse.HEADER_FIELD_NUMBER, headers.encode(headerRevision)), out);
    }

    static void emit(Call call, WireBuffer head, ResponseChunks out) {
        int length = Math.toIntExact(head.size() + out.size());
        int field = RangeStreamResponse.RANGE_RESPONSE_FIELD_NUMBER;
        ByteBuffer frame = call.allocate(Wire.lengthFieldSize(field, length) - length + head.size());
        Wire.putVarint(frame, Wire.tag(field, Wire.LENGTH));
        Wire.putVarint(frame, length);
        head.writeTo(frame);
        List<ByteBuffer> parts = new ArrayList<>();
        parts.add(frame.flip());
        parts.addAll(out.finish());
        call.send(parts);
    }
}
