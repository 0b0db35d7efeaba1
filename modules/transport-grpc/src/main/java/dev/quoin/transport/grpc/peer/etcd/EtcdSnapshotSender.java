package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.dial.Dialler;
import dev.quoin.transport.grpc.peer.dial.LinkContext;
import io.netty.buffer.ByteBuf;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends one snapshot to an etcd member in a single request: the length-prefixed message, then the database file. Runs
 * on a dedicated thread, with backpressure from the receiver.
 */
public final class EtcdSnapshotSender implements Runnable {
    private static final int PART_BYTES = 128 << 10;
    private static final int PARTS_UNDER_WAY = 8;
    private static final int MAX_RESPONSE = 64 << 10;
    /** A receiver that accepts no data for this long is considered dead. */
    private static final long STALL_SECONDS = 30;
    /** The response timeout. The receiver makes the whole snapshot durable before it responds. */
    private static final long RESPONSE_TIMEOUT_SECONDS = 600;

    private static final int NO_CONTENT = 204;

    private final LinkContext shared;
    private final EtcdPeer peer;
    private final EventLoop loop;
    private final byte[] message;
    private final ReadableByteChannel source;
    private final Completion<Void> done;
    private final Semaphore permits = new Semaphore(PARTS_UNDER_WAY);
    private final CompletableFuture<String> response = new CompletableFuture<>();

    public EtcdSnapshotSender(
            LinkContext shared,
            EtcdPeer peer,
            EventLoop loop,
            byte[] message,
            ReadableByteChannel source,
            Completion<Void> done) {
        this.shared = shared;
        this.peer = peer;
        this.loop = loop;
        this.message = message;
        this.source = source;
        this.done = done;
    }

    @Override
    @SuppressWarnings("NullAway") // A Completion<Void> takes null.
    public void run() {
        try (ReadableByteChannel open = source) {
            send(open);
            done.done(null);
        } catch (IOException | RuntimeException e) {
            failed(Reason.IO, TlsFailure.text(e));
        } catch (TimeoutException e) {
            failed(Reason.TIMEOUT, "the snapshot receiver has stalled");
        } catch (ExecutionException e) {
            failed(Reason.IO, TlsFailure.text(e.getCause()));
        } catch (InterruptedException e) {
            failed(Reason.STOPPED, "the transport is closed");
        }
    }

    private void failed(Reason reason, String why) {
        done.failed(new ClusterException(reason, why));
    }

    private void send(ReadableByteChannel open)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        // The first read may scan the whole store. Do it before dialing, because etcd closes a connection that is
        // silent for 5 s.
        ByteBuffer buffer = ByteBuffer.allocate(PART_BYTES);
        open.read(buffer);
        URI url = peer.url();
        var dialled = shared.dialler().dial(url, loop, EtcdClient.HTTP, this::prepare);
        if (!dialled.await(2 * shared.settings().dialTimeout().toMillis())) {
            throw new IOException("cannot reach " + url + " in time");
        }
        Channel connection = dialled.get();
        try {
            connection.writeAndFlush(head(url));
            part(
                    connection,
                    Unpooled.buffer(Long.BYTES + message.length)
                            .writeLong(message.length)
                            .writeBytes(message));
            copy(open, buffer, connection);
            connection.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
            String refusal = response.get(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (!refusal.isEmpty()) {
                throw new IOException(refusal);
            }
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
        connection
                .pipeline()
                .addLast(new HttpClientCodec(), new HttpObjectAggregator(MAX_RESPONSE), new ResponseHandler());
    }

    /** Sends the content of the buffer, and then the rest of the source. */
    private void copy(ReadableByteChannel open, ByteBuffer buffer, Channel connection)
            throws IOException, InterruptedException, TimeoutException {
        do {
            part(connection, connection.alloc().buffer(buffer.position()).writeBytes(buffer.flip()));
        } while (open.read(buffer.clear()) >= 0);
    }

    private void part(Channel connection, ByteBuf part) throws IOException, InterruptedException, TimeoutException {
        if (!permits.tryAcquire(STALL_SECONDS, TimeUnit.SECONDS)) {
            part.release();
            throw new TimeoutException();
        }
        // A permit is also released when the request ends, so check for that case.
        if (response.isDone()) {
            part.release();
            throw new IOException("the other member ended the snapshot: " + response.join());
        }
        if (part.isReadable()) {
            connection.writeAndFlush(new DefaultHttpContent(part)).addListener(written -> permits.release());
        } else {
            part.release();
            permits.release();
        }
    }

    /** Receives the response, which may arrive before the request is complete. */
    private final class ResponseHandler extends SimpleChannelInboundHandler<FullHttpResponse> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            boolean taken = response.status().code() == NO_CONTENT;
            end(
                    taken
                            ? ""
                            : response.status() + " "
                                    + response.content()
                                            .toString(StandardCharsets.UTF_8)
                                            .strip());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end("the connection was lost");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(TlsFailure.text(cause));
            context.close();
        }

        private void end(String refusal) {
            if (response.complete(refusal)) {
                permits.release();
            }
        }
    }
}
