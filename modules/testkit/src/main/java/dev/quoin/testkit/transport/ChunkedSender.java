package dev.quoin.testkit.transport;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a response in chunks, at the pace of the client. If the transport does not support chunks, sends the whole
 * response at once.
 */
final class ChunkedSender implements CallListener {
    private static final int PIECE = 70_000;

    private final byte[] message;
    private int sent;
    private @Nullable Call call;

    ChunkedSender(byte[] message) {
        this.message = message;
    }

    void answer(Call asked) {
        call = asked;
        if (asked.sendInPieces(message.length, this)) {
            onReady();
        } else {
            asked.complete(ByteBuffer.wrap(message));
        }
    }

    @Override
    public void onReady() {
        Call to = call;
        while (to != null && to.isReady()) {
            int size = Math.min(PIECE, message.length - sent);
            to.send(TestApi.copy(to.allocate(size), ByteBuffer.wrap(message, sent, size)));
            sent += size;
            if (sent == message.length) {
                call = null;
                to.close(StatusCode.OK, "");
                return;
            }
        }
    }

    @Override
    public void onMessage(ByteBuffer request) {
        throw new IllegalStateException("a second request");
    }
}
