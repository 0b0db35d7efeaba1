package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.api.peer.Completion;
import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.dial.Dialler;
import dev.quoin.transport.grpc.peer.dial.LinkContext;
import dev.quoin.transport.grpc.peer.dial.SnapshotSender;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Sends one snapshot to an etcd member in a single request: the length-prefixed message, then the database file. */
public final class EtcdSnapshotSender extends SnapshotSender {
    private static final int MAX_RESPONSE = 64 << 10;

    private static final int NO_CONTENT = 204;

    private final LinkContext shared;
    private final EtcdPeer peer;
    private final EventLoop loop;
    private final byte[] message;

    public EtcdSnapshotSender(
            LinkContext shared,
            EtcdPeer peer,
            EventLoop loop,
            byte[] message,
            ReadableByteChannel source,
            Completion<Void> done) {
        super(source, done);
        this.shared = shared;
        this.peer = peer;
        this.loop = loop;
        this.message = message;
    }

    @Override
    protected void send(ReadableByteChannel open)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        // The first read may scan the whole store. Do it before dialing, because etcd closes a connection that is
        // silent for 5 s.
        ByteBuffer buffer = ByteBuffer.allocate(PART_BYTES);
        open.read(buffer);
        Dialled dialled = connect(
                peer.urls(),
                peer.url(),
                url -> shared.dialler().dial(url, loop, EtcdClient.HTTP, this::prepare),
                shared.settings().dialTimeout());
        Channel connection = dialled.connection();
        try {
            // The handler ends the transfer when its connection closes, so a failed attempt must not have one.
            connection.pipeline().addLast(new ResponseHandler());
            if (!connection.isActive()) {
                throw new IOException("the connection was lost");
            }
            connection.writeAndFlush(head(dialled.url()));
            write(
                    connection,
                    () -> new DefaultHttpContent(Unpooled.buffer(Long.BYTES + message.length)
                            .writeLong(message.length)
                            .writeBytes(message)));
            copy(open, buffer, connection);
            connection.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
            awaitResponse();
        } finally {
            connection.close();
        }
    }

    private HttpRequest head(URI url) {
        HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/raft/snapshot");
        EtcdGreeting.addRequestHeaders(head.headers(), shared.identity(), shared.ownUrls());
        head.headers().set(HttpHeaderNames.HOST, Dialler.authority(url));
        head.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_OCTET_STREAM);
        head.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        return head;
    }

    private void prepare(Channel connection) {
        connection.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(MAX_RESPONSE));
    }

    /** Sends the content of the buffer, and then the rest of the source. */
    private void copy(ReadableByteChannel open, ByteBuffer buffer, Channel connection)
            throws IOException, InterruptedException, TimeoutException {
        do {
            if (buffer.flip().hasRemaining()) {
                write(
                        connection,
                        () -> new DefaultHttpContent(
                                connection.alloc().buffer(buffer.remaining()).writeBytes(buffer)));
            } else {
                requireInProgress();
            }
        } while (open.read(buffer.clear()) >= 0);
    }

    /** Receives the response, which may arrive before the request is complete. */
    private final class ResponseHandler extends SimpleChannelInboundHandler<FullHttpResponse> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            boolean taken = response.status().code() == NO_CONTENT;
            String body = response.content().toString(StandardCharsets.UTF_8).strip();
            complete(taken, taken ? "" : response.status() + " " + body);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            complete(false, "the connection was lost");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            complete(false, TlsFailure.text(cause));
            context.close();
        }
    }
}
