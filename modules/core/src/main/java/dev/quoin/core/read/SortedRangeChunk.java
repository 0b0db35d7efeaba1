package dev.quoin.core.read;

import dev.quoin.api.transport.Call;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.Wire;
import dev.quoin.protocol.rpc.RangeStreamResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A streamed range that is not in key order. It must be read completely before it can be sorted, so it is sent as one
 * chunk.
 */
final class SortedRangeChunk implements PacedStream.ChunkSource {

    private final Store store;
    private final RangeQuery query;
    private final ResponseHeaders headers;
    private final Call call;
    private final HeapBudget heap;
    private final Runnable check;

    SortedRangeChunk(
            Store store, RangeQuery query, ResponseHeaders headers, Call call, HeapBudget heap, Runnable check) {
        this.check = check;
        this.heap = heap;
        this.store = store;
        this.query = query;
        this.headers = headers;
        this.call = call;
    }

    @Override
    public boolean send() {
        try (StoreView view = store.openView();
                RangeRead read = new RangeRead(view, query, headers.encode(view.revision()), call::allocate, heap)) {
            check.run();
            while (!read.step(RangeRead.SLICE_KEYS, RangeRead.SLICE_BYTES, true)) {
                if (call.isCancelled()) {
                    return true;
                }
                RangeRead.requireWithinMessageLimit(read.size());
            }
            emit(read.finish());
        }
        return true;
    }

    private void emit(List<ByteBuffer> response) {
        int length = response.stream().mapToInt(ByteBuffer::remaining).reduce(0, Math::addExact);
        int field = RangeStreamResponse.RANGE_RESPONSE_FIELD_NUMBER;
        ByteBuffer frame = call.allocate(Wire.lengthFieldSize(field, length) - length);
        Wire.putVarint(frame, Wire.tag(field, Wire.LENGTH));
        Wire.putVarint(frame, length);
        List<ByteBuffer> parts = new ArrayList<>();
        parts.add(frame.flip());
        parts.addAll(response);
        call.send(parts);
    }
}
