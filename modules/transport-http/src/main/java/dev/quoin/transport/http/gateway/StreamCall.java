package dev.quoin.transport.http.gateway;

import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A call with a stream of responses. Any thread may send responses or close the call, but only one at a time.
 * Everything else runs on the event loop.
 */
final class StreamCall extends HttpCall implements Runnable {
    private static final byte[] RESULT = "{\"result\":".getBytes(StandardCharsets.US_ASCII);

    private final StreamSink sink;
    private final Inbox inbox;
    private @Nullable CallListener listener;
    private final AtomicInteger requested = new AtomicInteger();
    private volatile boolean closed;
    private boolean running;
    private boolean over;
    /** The size of the partly received request. */
    private int incompleteBytes;

    StreamCall(CallHead head, StreamSink sink) {
        super(head);
        this.sink = sink;
        inbox = new Inbox(sink);
    }

    /** Hands the call to its handler. */
    void open(StreamHandler handler) {
        watchDeadline();
        try {
            listener = handler.open(this);
        } catch (RuntimeException | Error e) {
            handlerFailed(e);
        }
        run();
    }

    // ---- requests; on the event loop

    /** Queues a request from the client. */
    void received(byte[] request) {
        String wrong = head().checkSize(request.length);
        if (wrong != null) {
            endFromOutside(StatusCode.RESOURCE_EXHAUSTED, wrong);
        } else if (!over) {
            inbox.add(request);
            run();
        }
    }

    /** Charges an incomplete request and the queued requests to the budget, and ends the call if they exceed it. */
    void hold(int bytes) {
        incompleteBytes = bytes;
        if (!over && !head().held().holdOrRelease((long) bytes + inbox.bytes())) {
            endFromOutside(StatusCode.RESOURCE_EXHAUSTED, CallHead.TOO_MUCH_HELD);
        }
    }

    /** Called when the client has finished sending. */
    void halfClosed() {
        inbox.end();
        run();
    }

    /** Called if the connection is lost. */
    void broken() {
        if (!over) {
            leave();
        }
    }

    @Override
    void endFromOutside(StatusCode code, String message) {
        if (!over) {
            leave();
            endResponse(code, message);
        }
    }

    private void endResponse(StatusCode code, String message) {
        if (outbox().isInsideMessage()) {
            head().exchange().abort();
        } else {
            sink.end(code, message);
        }
    }

    /** Cancels the call, and notifies the handler unless it has already closed the call. */
    private void leave() {
        over = true;
        setCancelled();
        release();
        inbox.clear();
        CallListener told = listener;
        if (!closed && told != null) {
            told.onCancel();
        }
    }

    // ---- delivery of requests; on the event loop, and never reentered

    @Override
    public void run() {
        CallListener told = listener;
        if (running || told == null) {
            return;
        }
        running = true;
        try {
            deliver(told);
        } catch (RuntimeException | Error e) {
            handlerFailed(e);
        } finally {
            running = false;
        }
    }

    private void deliver(CallListener told) {
        if (closed) {
            // The status may wait behind unread responses for a long time, and requests must not pile up meanwhile.
            inbox.clear();
            hold(incompleteBytes);
        }
        while (!over && !closed && requested.get() > 0) {
            byte[] next = inbox.poll();
            if (next == null) {
                break;
            }
            requested.decrementAndGet();
            hold(incompleteBytes);
            told.onMessage(ByteBuffer.wrap(next));
        }
        if (!over && !closed && inbox.isEnding()) {
            told.onHalfClose();
        }
    }

    // ---- responses; on the event loop

    @Override
    public boolean needsLength() {
        return sink.needsLength();
    }

    @Override
    public void announce(long length) {
        sink.announce(RESULT.length + length + "}".length());
    }

    @Override
    public ChannelFuture write(ByteBuf json, boolean first, boolean last) {
        if (last) {
            json.writeByte('}');
        }
        return sink.send(first ? Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(RESULT), json) : json, first, last);
    }

    @Override
    public void finish(StatusCode code, String message) {
        over = true;
        release();
        inbox.clear();
        endResponse(code, message);
    }

    @Override
    public void ready() {
        CallListener told = listener;
        if (told != null && !closed) {
            told.onReady();
        }
    }

    // ---- API for handlers; any thread

    @Override
    public boolean beginLargeMessage(int size) {
        if (!closed && !isCancelled()) {
            outbox().begin(size);
        }
        return true;
    }

    @Override
    public boolean previewLargeMessage(int size) {
        boolean isNeeded = needsLength() && !closed && !isCancelled();
        if (isNeeded) {
            outbox().preview(size);
        }
        return isNeeded;
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        if (!closed && !isCancelled()) {
            outbox().add(parts);
            outbox().schedule();
        }
    }

    @Override
    public void close(StatusCode code, String message) {
        if (!closed) {
            closed = true;
            if (code == StatusCode.OK && outbox().isMessageIncomplete()) {
                outbox().end(StatusCode.INTERNAL, "the response is incomplete");
            } else {
                outbox().end(code, message);
            }
            outbox().schedule();
            queue().execute(this);
        }
    }

    @Override
    public boolean isReady() {
        return !closed && !isCancelled() && outbox().isReady();
    }

    @Override
    public void request(int messages) {
        requested.addAndGet(messages);
        queue().execute(this);
    }
}
