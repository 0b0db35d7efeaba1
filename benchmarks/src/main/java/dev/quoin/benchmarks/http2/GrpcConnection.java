package dev.quoin.benchmarks.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection and its calls, confined to one event loop. Frames written during a channel read are flushed
 * when the read completes. If you call {@link #start} outside a channel read, call {@link #flush} afterward.
 */
public final class GrpcConnection extends ByteToMessageDecoder {
    /** The receive window per stream. Auto-tuning gRPC clients reach about this size on a fast network. */
    private static final int STREAM_WINDOW = 1 << 20;

    private static final int CONNECTION_WINDOW = 16 << 20;
    private static final int DEFAULT_WINDOW = 65_535;

    private final DefaultHttp2FrameReader reader = new DefaultHttp2FrameReader(new ResponseHeadersDecoder());
    private final ResponseFrames frames = new ResponseFrames(this);
    private final Calls calls;
    private final CompletableFuture<GrpcConnection> ready;

    private @Nullable ChannelHandlerContext context;
    private @Nullable FrameOutput out;
    private int unacknowledged;
    private boolean open = true;

    /**
     * Creates the handler for a channel that is about to connect.
     *
     * @param ready completed when the server's settings arrive, or exceptionally if the connection fails first
     */
    GrpcConnection(String authority, String token, CompletableFuture<GrpcConnection> ready) {
        calls = new Calls(authority, token);
        this.ready = ready;
    }

    /** Returns true if new calls may be started. */
    public boolean isOpen() {
        return open;
    }

    /** Returns the event loop on which all other methods must be called. */
    public EventExecutor executor() {
        return context().executor();
    }

    /** Starts a call, or queues it if the server's concurrent stream limit is reached. */
    public void start(GrpcCall call) {
        calls.start(call, output());
    }

    /** Sends the next request of a streaming call. Its previous request must have been sent completely. */
    public void sendMore(GrpcCall call) {
        calls.more(call, output());
    }

    /** Cancels a call. It receives no further callbacks. */
    public void cancel(GrpcCall call) {
        calls.cancel(call, output());
    }

    /** Sends the buffered frames. */
    public void flush() {
        output().flush();
    }

    /** Closes the connection and fails its open calls. */
    public void close() {
        context().close();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        out = new FrameOutput(ctx);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        output().preface(STREAM_WINDOW);
        output().windowUpdate(0, CONNECTION_WINDOW - DEFAULT_WINDOW);
        flush();
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> unused) throws Exception {
        reader.readFrame(ctx, in, frames);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        flush();
        super.channelReadComplete(ctx);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        fail("connection closed by the server");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail("connection failed: " + (cause.getMessage() == null ? cause : cause.getMessage()));
        ctx.close();
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        open = false;
        reader.close();
        output().discard();
    }

    private void fail(String why) {
        open = false;
        ready.completeExceptionally(new IOException(why));
        calls.endAll(GrpcStatus.unavailable(why));
    }

    void settings(Http2Settings settings) throws Http2Exception {
        output().settingsAck();
        calls.apply(settings, output());
        ready.complete(this);
    }

    void ping(long data) {
        output().pingAck(data);
    }

    void goAway() {
        open = false;
    }

    void windowUpdate(int stream, int bytes) {
        calls.widen(stream, bytes, output());
    }

    void data(int stream, ByteBuf data, int padding) {
        unacknowledged += data.readableBytes() + padding;
        if (unacknowledged >= CONNECTION_WINDOW / 2) {
            output().windowUpdate(0, unacknowledged);
            unacknowledged = 0;
        }
        int grant = calls.received(stream, data, padding, STREAM_WINDOW / 2);
        if (grant > 0) {
            output().windowUpdate(stream, grant);
        }
    }

    void ended(int stream, GrpcStatus status) {
        calls.end(stream, status, output());
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context, "not connected");
    }

    private FrameOutput output() {
        return Objects.requireNonNull(out, "not connected");
    }
}
