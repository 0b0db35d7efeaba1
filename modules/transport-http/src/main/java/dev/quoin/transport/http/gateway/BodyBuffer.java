package dev.quoin.transport.http.gateway;

import dev.quoin.api.support.ResourceQueue;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.net.loop.DeadlineWheel;
import dev.quoin.net.loop.LoopQueue;
import dev.quoin.net.protocol.HeldMemory;
import dev.quoin.transport.http.wire.Exchange;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpUtil;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects the body of a unary request. If memory is low, a large body waits for a permit for its remaining bytes, and
 * its connection is not read meanwhile. Owned by the connection's event loop.
 *
 * <p>Large bodies take 25% of the budget without permits, and 50% with them, so the rest stays free for small requests.
 * A client that stops sending loses its permit, and may then be refused.
 */
final class BodyBuffer implements ResourceQueue.Waiter {
    /** A larger body is parsed incrementally instead of being decoded into one string. */
    private static final int SMALL = 8 << 10;

    /** The size of one socket read. A pause cannot hold back less, so a body of up to this size never waits. */
    private static final int READ_BYTES = 32 << 10;

    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The bytes that must arrive between two checks for the body to keep its permit. */
    private static final int MIN_PROGRESS = 16 << 10;

    private final Exchange exchange;
    private final Channel channel;
    private final LoopQueue loop;
    private final HeldMemory.Share held;
    private final ResourceQueue permits;
    private final int maxBytes;
    private final Runnable refuse;

    /** Off-heap, so that clients cannot cause garbage collection load with large bodies. */
    private @Nullable ByteBuf body;

    /** The bytes that arrived despite the pause. The queue accounts for one read. Null unless the body is waiting. */
    private @Nullable ByteBuf early;

    private @Nullable Permit permit;
    private DeadlineWheel.@Nullable Entry nextCheck;
    private int size;
    private boolean hasAsked;
    private volatile boolean released;

    /** Creates an empty body. If memory runs out, {@code refuse} must end the call and release this body. */
    BodyBuffer(CallHead head, ResourceQueue permits, int maxBytes, Runnable refuse) {
        this.refuse = refuse;
        exchange = head.exchange();
        channel = exchange.connection().channel();
        loop = exchange.connection().loop();
        held = head.held();
        this.permits = permits;
        this.maxBytes = maxBytes;
    }

    int size() {
        return size;
    }

    void add(ByteBuf bytes) {
        if (!tryAdd(bytes)) {
            refuse.run();
        }
    }

    private boolean tryAdd(ByteBuf bytes) {
        if (!hasAsked && held.isBudgetLow() && !askIfLarge()) {
            return false;
        }
        size += bytes.readableBytes();
        if (early == null) {
            append(bytes);
            return held.holdOrRelease(size);
        }
        early.writeBytes(bytes);
        // The throttle for large requests resumes reading before it passes bytes on, so pause after every part.
        channel.config().setAutoRead(false);
        return held.holdOrRelease(size - Math.min(early.readableBytes(), READ_BYTES));
    }

    private void append(ByteBuf bytes) {
        if (body == null) {
            body = channel.alloc().directBuffer(bytes.readableBytes());
        }
        body.writeBytes(bytes);
    }

    /** Returns false if too many bodies are waiting. */
    private boolean askIfLarge() {
        long declared = HttpUtil.getContentLength(exchange.request(), 0L);
        if (Math.max(declared, size) <= READ_BYTES || !exchange.hasOwnSocket()) {
            return true;
        }
        hasAsked = true;
        early = Unpooled.buffer();
        return permits.acquire(channel, (declared > size ? declared : maxBytes) - size, READ_BYTES, this);
    }

    @Override
    public boolean isCancelled() {
        return released;
    }

    @Override
    public void granted(Permit granted) {
        loop.execute(() -> {
            if (released) {
                granted.close();
            } else {
                permit = granted;
                endWait();
                if (held.hold(size)) {
                    keepWhileSending(granted);
                } else {
                    refuse.run();
                }
            }
        });
    }

    @Override
    public void dropped() {}

    private void endWait() {
        if (early != null) {
            append(early);
            early = null;
            channel.config().setAutoRead(true);
        }
    }

    private void keepWhileSending(Permit granted) {
        int before = size;
        nextCheck = loop.deadlines().add(System.nanoTime() + CHECK_NANOS, () -> {
            // While the throttle has paused reading, the delay is not the client's.
            if (size - before >= MIN_PROGRESS || !channel.config().isAutoRead()) {
                keepWhileSending(granted);
            } else {
                granted.close();
            }
        });
    }

    /** Returns the complete body, which is valid until {@link #release}. */
    Reader text() {
        endWait();
        if (body == null) {
            return Reader.nullReader();
        }
        return size <= SMALL
                ? new StringReader(body.toString(StandardCharsets.UTF_8))
                : new InputStreamReader(new ByteBufInputStream(body), StandardCharsets.UTF_8);
    }

    /** Frees the body and its permit. Further calls have no effect. */
    void release() {
        released = true;
        // The connection resumes reading by itself when it has responded to an incomplete request.
        early = null;
        if (body != null) {
            body.release();
            body = null;
        }
        if (nextCheck != null) {
            nextCheck.cancel();
            nextCheck = null;
        }
        if (permit != null) {
            permit.close();
        }
    }
}
