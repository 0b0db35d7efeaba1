package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.peer.Completion;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Hello;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends one snapshot to a Quoin member on a gRPC stream: the message, then the data. */
public final class GrpcSnapshotSender extends SnapshotSender {
    private final LinkContext shared;
    private final RemotePeer peer;
    private final EventLoop loop;
    private final byte[] message;

    private final CompletableFuture<Channel> accepted = new CompletableFuture<>();

    public GrpcSnapshotSender(
            LinkContext shared,
            RemotePeer peer,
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
        long limit = shared.settings().dialTimeout().toMillis();
        Dialled dialled = connect(
                peer.urls(),
                peer.lastOpenedUrl(),
                peer::connect,
                shared.settings().dialTimeout());
        Channel connection = dialled.connection();
        try {
            Hello hello =
                    Hello.of(shared.identity().clusterId(), shared.identity().memberId(), peer.id());
            loop.execute(() -> new Stream(dialled.url())
                    .open(connection, Grpc.SNAPSHOT, hello, shared.settings().dialTimeout()));
            Channel stream = accepted.get(2 * limit, TimeUnit.MILLISECONDS);
            part(stream, ByteBuffer.wrap(message));
            copy(open, stream);
            stream.writeAndFlush(new DefaultHttp2DataFrame(true));
            awaitResponse();
        } finally {
            connection.close();
        }
    }

    private void copy(ReadableByteChannel open, Channel stream)
            throws IOException, InterruptedException, TimeoutException {
        ByteBuffer buffer = ByteBuffer.allocate(PART_BYTES);
        while (open.read(buffer.clear()) >= 0) {
            part(stream, buffer.flip());
        }
    }

    private void part(Channel stream, ByteBuffer part) throws IOException, InterruptedException, TimeoutException {
        write(stream, () -> new DefaultHttp2DataFrame(Grpc.frame(stream.alloc(), part)));
    }

    private final class Stream extends ClientStream {
        Stream(URI url) {
            super(url, 0);
        }

        @Override
        void accepted(Channel stream, Http2Headers response) {
            accepted.complete(stream);
        }

        @Override
        protected void message(ChannelHandlerContext context, byte[] unexpected) {
            // The stream's final status is the only response.
        }

        @Override
        void ended(Grpc.Ending ending) {
            accepted.completeExceptionally(new IOException(ending.message()));
            complete(ending.code() == 0, ending.message());
        }

        @Override
        void broke(String why) {
            ended(new Grpc.Ending(Grpc.Ending.INTERNAL, why, ""));
        }
    }
}
