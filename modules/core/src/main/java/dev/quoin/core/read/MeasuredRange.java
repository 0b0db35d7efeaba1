package dev.quoin.core.read;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.kv.ResponseChunks;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.rpc.RangeResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Streams a range response that is only partly in memory. The total size of the response has already been measured.
 * This object first sends the beginning, which is in memory. It then reads the remaining records again from the same
 * view, as fast as the client consumes them. This object closes the view. Used by one thread at a time.
 */
final class MeasuredRange implements PacedStream.ChunkSource {
    /**
     * The target size of a chunk. It is smaller than the chunk's buffer, so that the last record rarely overflows into
     * another buffer.
     */
    static final int CHUNK_BYTES = ResponseChunks.LARGEST - (8 << 10);

    /** The maximum number of steps before the thread turns to another read. */
    private static final int BURST = 16;

    private final Call call;
    private final RangeQuery query;
    private final StoreView view;
    private final RangeRead read;
    private final KvRecord fields = new KvRecord();
    private final WireBuffer tail;
    private final int size;
    private @Nullable List<ByteBuffer> head;
    private @Nullable ResponseChunks chunk;
    private long lastChunkBytes;
    private long left;

    MeasuredRange(Call call, RangeQuery query, StoreView view, RangeRead read) {
        this.call = call;
        this.query = query;
        this.view = view;
        this.read = read;

        left = read.measured();
        tail = read.tail();
        head = read.head();
        size = Math.toIntExact(read.size() + tail.size());
    }

    /** Returns the size of the whole response in bytes. */
    int size() {
        return size;
    }

    boolean isBuffered() {
        return left == 0;
    }

    /** Ends the call with one message, which consists of a prefix and this buffered response. */
    void sendWhole(ByteBuffer prefix) {
        call.send(Stream.of(List.of(prefix), Objects.requireNonNull(head), List.of(tail.wrap()))
                .flatMap(List::stream)
                .toList());
        call.close(StatusCode.OK, "");
    }

    @Override
    public boolean send(int chunkBytes) {
        if (head != null) {
            call.send(head);
            head = null;
        }
        for (int steps = 0; steps < BURST && left > 0 && call.isReady(); steps++) {
            sendChunk(Math.min(chunkBytes, CHUNK_BYTES));
        }
        read.pause();
        fields.forget();
        if (left > 0) {
            return false;
        }
        read.close();
        if (tail.size() > 0) {
            call.send(tail.wrap());
        }
        return true;
    }

    private void sendChunk(int bytes) {
        boolean ended = read.readMeasured(RangeRead.SLICE_KEYS, bytes, record -> append(record, bytes));
        ResponseChunks filled = chunk;
        chunk = null;
        left -= filled == null ? 0 : filled.size();
        if (left < 0 || (ended && left > 0)) {
            throw new IllegalStateException("the records of a range differ from their measured size by " + left);
        }
        if (filled != null) {
            lastChunkBytes = filled.size();
            call.send(filled.finish());
        }
    }

    private void append(ByteBuffer record, int bytes) {
        if (chunk == null) {
            // Without values or with a filter, a step can yield far less than it reads.
            boolean isDense = !query.keysOnly() && query.bounds().isEverything();
            int capacity = bytes == CHUNK_BYTES ? ResponseChunks.LARGEST : ResponseChunks.capacityFor(bytes, record);
            chunk = new ResponseChunks(call::allocate, (int) Math.min(left, isDense ? capacity : 4096));
        }
        query.append(chunk, RangeResponse.KVS_FIELD_NUMBER, record, query.keysOnly() ? fields.read(record) : fields);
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
        return read.hasSurplus();
    }

    @Override
    public long trimmedBytes() {
        return read.trimmedBytes();
    }

    @Override
    public void trim() {
        read.trim();
    }

    @Override
    public void shrink() {
        read.close();
    }

    @Override
    public void close() {
        // Close the call even if the client has cancelled and will never see this status. Closing counts the call in
        // the metrics and frees its buffers.
        call.close(StatusCode.CANCELLED, "");
        read.close();
        view.close();
    }
}
