package dev.quoin.transport.http.gateway;

import com.google.protobuf.Message;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import java.nio.ByteBuffer;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A call with a stream of responses. Any thread may send responses or close the call, but only one at a time.
 * Everything else runs on the event loop.
 */
final class StreamCall extends HttpCall implements Runnable {
    /** The number of bytes in flight at which the call stops being ready. */
    private static final long HIGH_BYTES = 256 << 10;

    private final StreamSink sink;
    private final Inbox inbox;
    private @Nullable CallListener listener;
    private final AtomicInteger requested = new AtomicInteger();
    private final ConcurrentLinkedQueue<Object> outbox = new ConcurrentLinkedQueue<>();
    private final AtomicLong underWay = new AtomicLong();
    private volatile boolean closed;
    private volatile boolean full;
    private boolean running;

    /**
     * True while a response is being converted to JSON. Later responses wait in the outbox, so that they are sent in
     * order.
     */
    private boolean converting;

    private boolean over;

    /** The final status, queued after the last response. */
    private record End(StatusCode code, String message) {}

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
    void received(Message request) {
        String wrong = head().checkSize(request.getSerializedSize());
        if (wrong != null) {
            endFromOutside(StatusCode.RESOURCE_EXHAUSTED, wrong);
        } else if (!over) {
            inbox.add(request.toByteArray());
            run();
        }
    }

    /**
     * Charges the buffered bytes of an incomplete request to the memory budget, and ends the call if they exceed it.
     */
    void hold(int bytes) {
        if (!over && !head().held().holdOrRelease(bytes)) {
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
            sink.end(code, message);
        }
    }

    /** Cancels the call, and notifies the handler unless it has already closed the call. */
    private void leave() {
        over = true;
        setCancelled();
        release();
        CallListener told = listener;
        if (!closed && told != null) {
            told.onCancel();
        }
    }

    // ---- handoff from other threads; all event loop work happens in run, which is never reentered

    @Override
    public void run() {
        CallListener told = listener;
        if (running || told == null) {
            return;
        }
        running = true;
        try {
            write();
            deliver(told);
            if (full && !over && underWay.get() < HIGH_BYTES / 2) {
                full = false;
                if (!closed) {
                    told.onReady();
                }
            }
            write();
        } catch (RuntimeException | Error e) {
            handlerFailed(e);
        } finally {
            running = false;
        }
    }

    private void deliver(CallListener told) {
        while (!over && !closed && requested.get() > 0) {
            byte[] next = inbox.poll();
            if (next == null) {
                break;
            }
            requested.decrementAndGet();
            told.onMessage(ByteBuffer.wrap(next));
        }
        if (!over && !closed && inbox.isEnding()) {
            told.onHalfClose();
        }
    }

    private void write() {
        while (!converting && !outbox.isEmpty()) {
            Object next = outbox.poll();
            if (over) {
                continue;
            }
            if (next instanceof End end) {
                over = true;
                release();
                sink.end(end.code(), end.message());
            } else if (next instanceof ByteBuffer message) {
                int size = message.remaining();
                converting = true;
                convert(message, json -> json, json -> converted(json, size));
            }
        }
    }

    private void converted(String json, int size) {
        converting = false;
        if (!over) {
            sink.send(json).addListener(left -> left(size));
        }
        run();
    }

    /** Called after a response has been written. */
    private void left(int size) {
        if (underWay.addAndGet(-size) < HIGH_BYTES / 2 && full) {
            queue().execute(this);
        }
    }

    // ---- API for handlers; any thread

    @Override
    public void send(ByteBuffer message) {
        if (closed || isCancelled()) {
            return;
        }
        if (underWay.addAndGet(message.remaining()) >= HIGH_BYTES) {
            full = true;
        }
        outbox.add(message);
        queue().execute(this);
    }

    @Override
    public void close(StatusCode code, String message) {
        if (!closed) {
            closed = true;
            outbox.add(new End(code, message));
            queue().execute(this);
        }
    }

    @Override
    public boolean isReady() {
        return !closed && !isCancelled() && !full;
    }

    @Override
    public void request(int messages) {
        requested.addAndGet(messages);
        queue().execute(this);
    }
}
