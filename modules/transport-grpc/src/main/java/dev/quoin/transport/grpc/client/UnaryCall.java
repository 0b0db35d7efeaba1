package dev.quoin.transport.grpc.client;

import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.transport.grpc.http2.Http2Connection;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request and one response. The call stores the response until the handler closes the call, and then
 * submits itself to the event loop as a task. A response from another thread therefore costs only one entry in the
 * loop's queue.
 */
final class UnaryCall extends GrpcCall implements Runnable {
    /**
     * A request of up to this size fits into the smallest stream window, even with padding, and so needs no grant from
     * {@link RequestMemory}.
     */
    private static final int SMALL_REQUEST = Http2Connection.NARROW_STREAM_WINDOW / 2;

    private final UnaryHandler handler;
    private Intake.@Nullable Transfer transfer;
    private boolean delivered;
    private boolean ended;
    /** Null until the call has many unsent bytes. */
    private @Nullable UnreadBytes unread;
    /** The size of a response that is one array on the heap, which stays allocated until its last byte is sent. */
    private int heapBytes;
    /** The bytes that the response holds, for other threads. */
    private volatile long unsent;

    // Written by the responding thread and read on the event loop. The loop's queue provides the happens-before edge.
    private @Nullable Object response;
    private StatusCode code = StatusCode.OK;
    private String text = "";
    private volatile boolean responded;
    /** Null unless the response is sent in chunks. */
    private volatile @Nullable ChunkedResponse chunks;

    UnaryCall(CallOpener client, Http2Connection connection, int id, CallHead head, UnaryHandler handler) {
        super(client, connection, id, head);
        this.handler = handler;
    }

    // ---- the request

    @Override
    protected void opened() {
        super.opened();
        if (hasRemoteEnded()) {
            requireRequest();
        }
    }

    @Override
    protected void received(ByteBuf data, boolean last) {
        read(data);
        if (isClosed()) {
            return;
        }
        if (delivered && keptBytes() > 0) {
            endFromOutside(
                    StatusCode.INTERNAL,
                    "cardinality violation: received multiple request messages for non-client-streaming RPC");
        } else if (delivered) {
            endTransfer();
        } else if (last) {
            requireRequest();
        } else if (expectedBytes() > SMALL_REQUEST) {
            if (transfer == null) {
                transfer = intake().begin(this, expectedBytes());
            }
            intake().progress(transfer, keptBytes());
        }
    }

    /**
     * Extends the stream window so that the client can send the whole request, even if the initial window is narrowed.
     */
    void granted(int size) {
        extendWindow(size);
    }

    private void endTransfer() {
        Intake.Transfer finished = transfer;
        if (finished != null) {
            transfer = null;
            intake().end(finished);
        }
    }

    @Override
    public @Nullable HeldRequest hold(ByteBuffer request) {
        return queue().isCurrent() ? intake().hold(request) : null;
    }

    @Override
    protected void ended() {
        super.ended();
        if (unread != null) {
            unread.close();
        }
        endTransfer();
    }

    private void requireRequest() {
        if (!delivered) {
            endFromOutside(
                    StatusCode.INTERNAL,
                    "cardinality violation: received no request message from non-client-streaming RPC");
        }
    }

    @Override
    public boolean wantsMessage() {
        return !delivered;
    }

    @Override
    public void message(ByteBuffer message) {
        delivered = true;
        try {
            handler.handle(this, message);
        } catch (RuntimeException | Error e) {
            handlerFailed(e);
        }
    }

    // ---- the response

    @Override
    public boolean sendInPieces(int size, CallListener listener) {
        if (!responded && response == null) {
            ChunkedResponse begun = new ChunkedResponse(this, size, listener);
            chunks = begun;
            queue().execute(begun::begin);
        }
        return true;
    }

    @Override
    public void send(ByteBuffer message) {
        keep(form(message));
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        keep(form(parts));
    }

    private void keep(Object message) {
        ChunkedResponse begun = chunks;
        if (responded || isCancelled()) {
            drop(message);
        } else if (begun != null) {
            begun.send(message);
        } else if (response != null) {
            drop(message);
            throw new IllegalStateException("a second response to " + method());
        } else {
            response = message;
        }
    }

    @Override
    public void close(StatusCode status, String message) {
        if (responded) {
            return;
        }
        takeBack();
        code = status;
        text = message;
        responded = true;
        if (queue().isCurrent() && chunks == null) {
            run();
        } else {
            queue().execute(this);
        }
    }

    /** Sends the response. Runs on the event loop. */
    @Override
    public void run() {
        Object message = response;
        response = null;
        ended = true;
        if (isClosed() || code != StatusCode.OK) {
            if (message != null) {
                drop(message);
            }
            message = null;
        }
        if (isClosed()) {
            return;
        }
        if (message != null) {
            heapBytes = message instanceof ByteBuffer plain ? plain.remaining() : 0;
            if (heapBytes == 0 && size(message) >= UnreadBytes.THRESHOLD) {
                // The handler has assembled this response because memory was plentiful.
                setPaced(true);
            }
            respond(message);
            chargeUnsent();
        }
        ChunkedResponse begun = chunks;
        if (begun != null && !begun.isComplete()) {
            // A status cannot follow a partly sent message.
            reset(Http2Error.INTERNAL_ERROR);
            return;
        }
        endWith(code, text);
    }

    /** Sends the headers and the message size. The chunks follow. */
    void beginChunks(int size) {
        setPaced(size >= UnreadBytes.THRESHOLD);
        beginResponse();
        beginMessage(size);
    }

    /** Charges the queued output to the budget for unread responses. */
    void chargeUnsent() {
        if (unread == null && pendingBytes() >= UnreadBytes.THRESHOLD) {
            unread = new UnreadBytes(
                    heapBytes > 0 ? service().events() : service().responses(), () -> unsent, this::evict, () -> {});
        }
        if (unread != null) {
            unsent = Math.max(heapBytes, pendingBytes());
            unread.update();
        }
    }

    // ---- lifecycle

    boolean isOver() {
        return isClosed() || ended;
    }

    @Override
    public boolean isReady() {
        ChunkedResponse begun = chunks;
        return !responded && !isCancelled() && (begun == null ? !chunks().isLow() : begun.isReady());
    }

    @Override
    boolean isInsideMessage() {
        ChunkedResponse begun = chunks;
        return begun != null && begun.isInsideMessage();
    }

    /** Never refuses a chunked response that has started. */
    @Override
    boolean mayBeRefused() {
        return chunks == null;
    }

    /** Does nothing: the single request message is delivered automatically. */
    @Override
    public void request(int messages) {}

    @Override
    void notifyCancelled() {
        ChunkedResponse begun = chunks;
        if (begun != null) {
            begun.cancelled();
        }
    }

    @Override
    boolean isEndedByHandler() {
        return ended;
    }

    @Override
    protected void drained() {
        if (unread != null) {
            unsent = Math.max(heapBytes, pendingBytes());
            unread.progress();
        }
        ChunkedResponse begun = chunks;
        if (begun != null) {
            begun.drainedTo(pendingBytes());
        }
    }
}
