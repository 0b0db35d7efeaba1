package dev.quoin.transport.grpc.peer.etcd;

import io.netty.buffer.ByteBuf;

/**
 * The body of a refused request. A client that is still sending might miss the response. The server therefore reads the
 * body, up to a limit, before it sends the refusal.
 */
final class RefusedBody implements RequestBody {
    private static final long MAX_BYTES = 256 << 10;

    private final Responder responder;
    private long left = MAX_BYTES;

    /** Sends the response. Called once. */
    @FunctionalInterface
    interface Responder {
        /**
         * Sends the refusal.
         *
         * @param last whether to close the connection afterwards
         */
        void send(boolean last);
    }

    RefusedBody(Responder responder) {
        this.responder = responder;
    }

    @Override
    public void take(ByteBuf bytes) {
        boolean before = left >= 0;
        left -= bytes.readableBytes();
        if (before && left < 0) {
            responder.send(true);
        }
    }

    @Override
    public void end() {
        if (left >= 0) {
            responder.send(false);
        }
    }
}
