package dev.quoin.training;

import com.google.protobuf.ByteString;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http2.Http2DataFrame;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Collects the first response message of a call. */
final class GrpcResponseHandler extends SimpleChannelInboundHandler<Http2DataFrame> {
    /** The size of gRPC's message prefix: a compression flag and the length. */
    private static final int PREFIX_BYTES = 5;

    private final boolean unary;
    private final CompletableFuture<Optional<ByteString>> message = new CompletableFuture<>();
    private ByteString received = ByteString.EMPTY;

    GrpcResponseHandler(boolean unary) {
        this.unary = unary;
    }

    /** Returns a future that completes when the stream ends. Its value is empty if the call was rejected. */
    Future<Optional<ByteString>> message() {
        return message;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Http2DataFrame data) {
        received = received.concat(ByteString.copyFrom(data.content().nioBuffer()));
        if (!unary && isWhole()) {
            var _ = context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        message.complete(isWhole() ? Optional.of(received.substring(PREFIX_BYTES)) : Optional.empty());
    }

    private boolean isWhole() {
        return received.size() >= PREFIX_BYTES
                && received.size() - PREFIX_BYTES
                        >= received.asReadOnlyByteBuffer().slice().getInt(1);
    }

    /** Closes a broken connection so that Netty does not log a stack trace. The next call reports the failure. */
    static final class CloseOnError extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }
    }
}
