package dev.quoin.transport.grpc.client;

import dev.quoin.transport.grpc.http2.Http2Connection;
import dev.quoin.transport.grpc.http2.Http2Stream;
import io.netty.buffer.ByteBuf;

/** A call that is refused on the basis of its headers alone. */
final class RefusedCall extends Http2Stream {
    private final byte[] response;

    RefusedCall(Http2Connection connection, int id, byte[] response) {
        super(connection, id);
        this.response = response;
    }

    @Override
    protected void opened() {
        sendTrailers(response);
    }

    @Override
    protected void received(ByteBuf data, boolean last) {}

    @Override
    protected void aborted() {}

    @Override
    protected void drained() {}

    @Override
    protected void ended() {}
}
