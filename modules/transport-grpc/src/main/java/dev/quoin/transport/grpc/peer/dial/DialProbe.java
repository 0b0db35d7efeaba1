package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Hello;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tests a new connection with the handshake of an RPC, and closes it. The handshake of a message stream would replace
 * the member's working stream. Owned by the connection's event loop.
 */
final class DialProbe extends ClientStream {
    private final Channel connection;
    private final Consumer<Optional<String>> done;
    private boolean reported;

    /** Creates a probe that calls {@code done} once, with the failure if there is one. */
    DialProbe(PeerLink.Connection connection, Consumer<Optional<String>> done) {
        super(connection.url(), 0);
        this.connection = connection.channel();
        this.done = done;
    }

    void open(LinkContext shared, long member) {
        Hello hello = Hello.of(shared.identity().clusterId(), shared.identity().memberId(), member);
        open(connection, Grpc.CALL + "probe", hello, shared.settings().dialTimeout());
    }

    @Override
    void accepted(Channel stream, Http2Headers response) {
        report(Optional.empty());
    }

    @Override
    protected void message(ChannelHandlerContext context, byte[] unexpected) {
        // The probe sends no request.
    }

    @Override
    void ended(Grpc.Ending ending) {
        broke("refused: " + ending.message());
    }

    @Override
    void broke(String why) {
        report(Optional.of(why));
    }

    private void report(Optional<String> failure) {
        if (!reported) {
            reported = true;
            connection.close();
            done.accept(failure);
        }
    }
}
