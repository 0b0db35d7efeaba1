package dev.quoin.core.read;

import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.kv.ResponseChunks;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.rpc.RangeResponse;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A streamed range that must be sorted first. It holds a view until it ends. Used by one thread at a time. */
final class SortedRangeChunks implements PacedStream.ChunkSource {
    private final Store store;
    private final RangeQuery query;
    private final ResponseHeaders headers;
    private final Call call;
    private final HeapBudget heap;
    private final Runnable check;
    private @Nullable StoreView view;
    private @Nullable RangeRead read;
    private long lastChunkBytes;
    private boolean isSorted;

    SortedRangeChunks(
            Store store, RangeQuery query, ResponseHeaders headers, Call call, HeapBudget heap, Runnable check) {
        this.store = store;
        this.query = query;
        this.headers = headers;
        this.call = call;
        this.heap = heap;
        this.check = check;
    }

    @Override
    public boolean send(int chunkBytes) {
        if (view == null || read == null) {
            view = store.openView();
            check.run();
            view.holdForClient(store.clientViews());
            view.awaitClient();
            read = new RangeRead(view, query, new WireBuffer(0), ByteBuffer::allocate, heap);
            read.measureRest();
        }
        if (!isSorted) {
            isSorted = read.step(RangeRead.SLICE_KEYS, RangeRead.SLICE_BYTES, true);
            CostedCall.examined(call, read.takeExamined());
            return false;
        }
        KvRecord fields = new KvRecord();
        ResponseChunks out = new ResponseChunks(call::allocate, 64);
        boolean ended = read.readMeasured(
                RangeRead.SLICE_KEYS,
                Math.min(chunkBytes, ResponseChunks.LARGEST),
                record -> query.append(out, RangeResponse.KVS_FIELD_NUMBER, record, fields.read(record)));
        read.pause();
        lastChunkBytes = out.size();
        if (ended) {
            RangeChunks.emit(
                    call, read.tail().message(RangeResponse.HEADER_FIELD_NUMBER, headers.encode(view.revision())), out);
        } else if (out.size() > 0) {
            RangeChunks.emit(call, new WireBuffer(0), out);
        }
        return ended;
    }

    @Override
    public long lastChunkBytes() {
        return lastChunkBytes;
    }

    @Override
    public boolean isCostlyToPause() {
        return read != null && read.hasSurplus();
    }

    @Override
    public long trimmedBytes() {
        return read == null ? 0 : read.trimmedBytes();
    }

    @Override
    public void trim() {
        if (read != null) {
            read.trim();
        }
    }

    @Override
    public void setQueued(boolean queued) {
        if (view != null) {
            view.setQueued(queued);
        }
    }

    @Override
    public void shrink() {
        if (read != null) {
            read.close();
        }
    }

    @Override
    public void close() {
        shrink();
        if (view != null) {
            view.close();
        }
    }
}
