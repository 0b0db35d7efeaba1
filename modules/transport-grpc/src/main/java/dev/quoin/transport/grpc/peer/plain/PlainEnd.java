package dev.quoin.transport.grpc.peer.plain;

import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.MessageAssembler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection that switches from HTTP/2 to plain framing. The connection then carries the bytes of one gRPC
 * stream without HTTP/2 frames. Pings and their acknowledgments are empty messages with special flags. Owned by the
 * connection's event loop.
 */
public abstract class PlainEnd extends ChannelDuplexHandler implements MessageAssembler.Sink {
    /** Flag values that take the place of gRPC's compression flag. */
    protected static final int PING = 2;

    protected static final int PING_ACK = 3;

    private static final int CHECKS_PER_TIMEOUT = 3;

    private final MessageAssembler assembler;
    private final long idleNanos;
    private long heard = System.nanoTime();
    private @Nullable Future<?> next;
    private boolean alone;
    private boolean over;

    /**
     * Creates one end of a connection.
     *
     * @param maxBytes the maximum message size
     * @param idle the time without input after which the connection is closed
     */
    protected PlainEnd(int maxBytes, Duration idle) {
        this.assembler = new MessageAssembler(maxBytes);
        this.idleNanos = idle.toNanos();
    }

    /** Called after the HTTP/2 handlers are removed. From then on, writes are sent unframed. */
    protected abstract void begun(ChannelHandlerContext context);

    /** Called right after {@link #begun}, and then periodically, a few times within each idle timeout. */
    protected abstract void tick(ChannelHandlerContext context);

    /** Called once, when the connection has ended. */
    protected abstract void lost(String why);

    /**
     * Takes over a connection from HTTP/2. From now on, the HTTP/2 handlers receive no input, and anything that they
     * write is dropped. Their earlier writes are still sent.
     */
    public final void takeOver(Channel connection) {
        ChannelPipeline pipeline = connection.pipeline();
        ChannelHandlerContext first = pipeline.context(IdleStateHandler.class);
        if (first == null) {
            end("the connection was lost");
            return;
        }
        pipeline.addBefore(first.name(), "plain", this);
        ChannelHandlerContext context = pipeline.context(this);
        context.flush();
        connection.closeFuture().addListener(closed -> end("the connection was lost"));
        // Defer the removal, because the HTTP/2 handlers are still running further up the call stack.
        connection.eventLoop().execute(() -> leaveHttp2(context));
    }

    private void leaveHttp2(ChannelHandlerContext context) {
        if (over || context.isRemoved()) {
            return;
        }
        // Tell the HTTP/2 handlers that the connection has closed, although it stays open. This also ends any other
        // HTTP/2 streams on the connection.
        context.fireChannelInactive();
        ChannelPipeline pipeline = context.pipeline();
        while (pipeline.last() != this) {
            pipeline.removeLast();
        }
        alone = true;
        begun(context);
        checkIdle(context);
    }

    private void checkIdle(ChannelHandlerContext context) {
        long silent = System.nanoTime() - heard;
        if (silent >= idleNanos) {
            end("no data received for " + TimeUnit.NANOSECONDS.toMillis(idleNanos) + " ms");
            // Close the socket directly, because the TLS handler's close would wait for the peer.
            context.channel().unsafe().close(context.newPromise());
            return;
        }
        tick(context);
        long pause = Math.min(idleNanos / CHECKS_PER_TIMEOUT, idleNanos - silent);
        next = context.executor().schedule(() -> checkIdle(context), pause, TimeUnit.NANOSECONDS);
    }

    /** Returns an empty message with a flag. */
    protected static ByteBuf empty(ChannelHandlerContext context, int flag) {
        return context.alloc().directBuffer(Grpc.PREFIX_BYTES).writeByte(flag).writeInt(0);
    }

    @Override
    public final void channelRead(ChannelHandlerContext context, Object message) {
        heard = System.nanoTime();
        try {
            if (!over) {
                read((ByteBuf) message);
            }
        } catch (IOException e) {
            end(String.valueOf(e.getMessage()));
            context.close();
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    /** Accepts compressed messages from now on. */
    public final void acceptCompressed() {
        assembler.acceptCompressed();
    }

    @Override
    public final void handlerRemoved(ChannelHandlerContext context) {
        assembler.close();
    }

    /** Decodes received bytes. */
    protected void read(ByteBuf bytes) throws IOException {
        assembler.add(bytes, this);
    }

    private void end(String why) {
        if (over) {
            return;
        }
        over = true;
        if (next != null) {
            next.cancel(false);
        }
        lost(why);
    }

    @Override
    public final void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (alone) {
            context.write(message, promise);
        } else {
            ReferenceCountUtil.release(message);
            promise.trySuccess();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end(TlsFailure.text(cause));
        context.close();
    }
}
