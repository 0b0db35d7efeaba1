package dev.quoin.core.lease;

import dev.quoin.api.transport.Call;
import dev.quoin.core.kv.ResponseChunks;
import dev.quoin.core.read.PacedStream;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.LeaseKeys;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Streams the keys of a lease as fast as the client consumes them. The size of the response was measured in the same
 * view. This object closes the view. Used by one thread at a time.
 */
final class KeyPieces implements PacedStream.ChunkSource {
    private static final int CHUNK_BYTES = 128 << 10;

    private final Call call;
    private final StoreView view;
    private final long lease;
    private byte[] from = Keys.EMPTY;
    private long left;

    /** Creates the source of the keys, which have {@code bytes} bytes in the response. */
    KeyPieces(Call call, StoreView view, long lease, long bytes) {
        this.call = call;
        this.view = view;
        this.lease = lease;
        this.left = bytes;
    }

    @Override
    public boolean send(int chunkBytes) {
        while (left > 0 && call.isReady()) {
            List<byte[]> keys =
                    LeaseKeys.chunk(view.backend(), lease, from, view.tuning().chunkBytes(CHUNK_BYTES));
            ResponseChunks piece = new ResponseChunks(call::allocate, (int) Math.min(left, ResponseChunks.LARGEST));
            keys.forEach(key -> piece.message(LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, ByteBuffer.wrap(key)));
            from = Keys.after(keys.getLast());
            left -= piece.size();
            call.send(piece.finish());
        }
        return left == 0;
    }

    @Override
    public void close() {
        CallResponses.closeIfCancelled(call);
        view.close();
    }
}
