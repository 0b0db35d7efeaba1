package dev.quoin.transport.grpc.peer.etcd;

import io.netty.buffer.ByteBuf;

/**
 * The body of a refused request. It is read up to a limit, because a client that is still sending may not receive the
 * response.
 */
final class RefusedBody implements RequestBody {
    private static final long MOST = 256 << 10;

    private final Answer answer;
    private long left = MOST;

    /** Sends the response. Called once. */
    @FunctionalInterface
    interface Answer {
        /**
         * Sends the refusal.
         *
         * @param last whether to close the connection afterwards
         */
        void send(boolean last);
    }

    RefusedBody(Answer answer) {
        this.answer = answer;
    }

    @Override
    public void take(ByteBuf bytes) {
        boolean before = left >= 0;
        left -= bytes.readableBytes();
        if (before && left < 0) {
            answer.send(true);
        }
    }

    @Override
    public void end() {
        if (left >= 0) {
            answer.send(false);
        }
    }
}
