package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Hello;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Headers;
import java.net.URI;
import java.time.Duration;

/**
 * The HTTP/2 stream of a link. The link uses the stream until the stream ends or the connection switches to plain
 * framing.
 */
final class LinkStream extends ClientStream {
    private final PeerLink link;

    LinkStream(PeerLink link, URI url, int maxBytes) {
        super(url, maxBytes);
        this.link = link;
    }

    void open(Channel connection, Hello hello, Duration acceptWithin) {
        open(connection, Grpc.MESSAGES, hello, acceptWithin);
    }

    @Override
    void accepted(Channel stream, Http2Headers response) {
        link.accepted(Grpc.permitsCompression(response));
        if (Grpc.isPlain(response)) {
            // The switch to plain framing ends this stream, which is not a failure.
            end();
            link.leaveHttp2(url(), stream.parent());
        } else {
            link.opened(url(), stream);
        }
    }

    @Override
    protected void message(ChannelHandlerContext context, byte[] message) {
        // The peer sends no messages in this direction.
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            link.writable();
        }
    }

    @Override
    void ended(Grpc.Ending ending) {
        if (ending.reason().equals(Grpc.Ending.REMOVED)) {
            link.removed();
        }
        link.failed(url(), "refused: " + ending.message());
    }

    @Override
    void broke(String why) {
        link.failed(url(), why);
    }
}
