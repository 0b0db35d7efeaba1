package dev.quoin.transport.grpc.client;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.net.loop.DeadlineWheel;
import dev.quoin.net.loop.LoopQueue;
import dev.quoin.transport.grpc.client.MessageReader.MalformedRequest;
import dev.quoin.transport.grpc.http2.Http2Connection;
import dev.quoin.transport.grpc.http2.RequestHeaders;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base class of calls. It holds the caller, the method and the deadline. It also ends the call when something other
 * than the handler terminates it.
 */
abstract class GrpcCall extends MessageStream implements Call, MessageReader.Sink {
    private static final long STUCK_SECONDS = 2;
    private static final Logger LOG = LoggerFactory.getLogger(GrpcCall.class);

    private final CallOpener client;
    private final String path;
    private final RequestHeaders headers;
    private final long deadline;
    private final MessageReader reader;
    private DeadlineWheel.@Nullable Entry watched;
    private @Nullable Identity identity;
    private boolean headersSent;
    private boolean delivering;
    private boolean unprocessed;
    private int held;
    private volatile boolean cancelled;

    GrpcCall(CallOpener client, Http2Connection connection, int id, CallHead head) {
        super(connection, id);
        this.client = client;
        this.path = head.path();
        this.headers = head.headers();
        this.deadline = head.deadlineNanos();
        this.reader = new MessageReader(client.service().limits().maxMessageBytes(), head.gzip());
    }

    // ---- API for handlers

    @Override
    public final String method() {
        return path;
    }

    @Override
    public final @Nullable String header(String name) {
        CharSequence value = headers.value(name);
        return value == null ? null : value.toString();
    }

    @Override
    public final String remoteAddress() {
        return client.remoteAddress();
    }

    @Override
    public final void preferOtherMembers() {
        // GOAWAY must precede the call's status, or the client could retry on this connection.
        if (queue().isCurrent()) {
            client.sendAway(connection());
        } else {
            queue().execute(this::preferOtherMembers);
        }
    }

    @Override
    public final void retryElsewhere() {
        preferOtherMembers();
        unprocessed = true;
    }

    @Override
    public final Identity identity() {
        if (identity == null) {
            identity = client.identify(headers);
        }
        return identity;
    }

    @Override
    public final Identity currentIdentity() {
        return client.identify(headers);
    }

    @Override
    public final long deadlineNanos() {
        return deadline;
    }

    @Override
    public final Executor loop() {
        return connection().loop();
    }

    @Override
    public final ByteBuffer allocate(int size) {
        ChunkPool chunks = chunks();
        if (chunks.isExhausted(size) && mayBeRefused()) {
            queue().execute(this::refuse);
        }
        return lend(chunks, size);
    }

    @Override
    public final boolean isCancelled() {
        return cancelled;
    }

    private void refuse() {
        service().responses().evictStalled();
        if (!isEndedByHandler()) {
            endFromOutside(StatusCode.RESOURCE_EXHAUSTED, Overload.LARGE_RESPONSES.report());
        }
    }

    /** Resets the call because other clients need its memory. May be called on any thread. */
    final void evict() {
        queue().execute(() -> {
            if (isClosed()) {
                return;
            }
            LOG.warn(
                    "resetting a call of {}: it does not read the response to {}, and other clients need the memory",
                    remoteAddress(),
                    path);
            // Unlike CANCEL, this code makes etcd's client resume its watches.
            reset(Http2Error.INTERNAL_ERROR);
            aborted();
            // The socket's queue holds chunks that only closing frees. Spare a connection that is reading other calls.
            Http2Connection owner = connection();
            long sent = owner.sentBytes();
            Runnable closeIfStuck = () -> {
                if (owner.isSocketFull() && owner.sentBytes() == sent) {
                    owner.abort();
                }
            };
            owner.channel().eventLoop().schedule(closeIfStuck, STUCK_SECONDS, TimeUnit.SECONDS);
        });
    }

    final CallService service() {
        return client.service();
    }

    /** Returns true if this call may be ended when response memory is exhausted. */
    abstract boolean mayBeRefused();

    /** Returns true if a message has been only partly sent. Event loop only. */
    boolean isInsideMessage() {
        return false;
    }

    final ChunkPool chunks() {
        return client.service().chunks();
    }

    // ---- for subclasses; event loop only

    final LoopQueue queue() {
        return connection().loop();
    }

    /** Ends the call after its handler has thrown. */
    final void handlerFailed(Throwable cause) {
        LOG.error("the handler of {} failed", path, cause);
        endFromOutside(StatusCode.INTERNAL, "internal error: " + cause);
    }

    /** Notifies the handler that its call was canceled. */
    abstract void notifyCancelled();

    /** Returns true if the handler has already ended the call, and so gets no more callbacks. */
    abstract boolean isEndedByHandler();

    /** Ends a call that its handler has not ended. */
    final void endFromOutside(StatusCode code, String message) {
        if (isClosed() || cancelled) {
            return;
        }
        boolean notifyHandler = !isEndedByHandler();
        cancelled = true;
        if (pendingBytes() > 0 || !notifyHandler || isInsideMessage()) {
            // A status cannot follow a partly sent message.
            reset(Http2Error.CANCEL);
        } else {
            endWith(code, message);
        }
        if (notifyHandler) {
            notifyCancelled();
        }
    }

    final void endWith(StatusCode code, String message) {
        if (unprocessed && !headersSent && code == StatusCode.UNAVAILABLE) {
            reset(Http2Error.REFUSED_STREAM);
            return;
        }
        sendTrailers(headersSent ? Responses.trailers(code, message) : Responses.trailersOnly(code, message));
    }

    final void respond(Object message) {
        beginResponse();
        sendMessage(message);
    }

    final void beginResponse() {
        if (!headersSent) {
            headersSent = true;
            sendHeaders(Responses.HEADERS);
        }
    }

    // ---- stream events

    @Override
    protected void opened() {
        if (deadline != Long.MAX_VALUE) {
            watched = queue().deadlines()
                    .add(deadline, () -> endFromOutside(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded"));
        }
    }

    /** Delivers the requested messages from the buffered bytes and this data. */
    final void read(ByteBuf data) {
        delivering = true;
        try {
            reader.read(data, allocator(), this);
        } catch (MalformedRequest e) {
            endFromOutside(e.code(), String.valueOf(e.getMessage()));
        } finally {
            delivering = false;
        }
        if (isClosed()) {
            reader.release();
        }
        if (!holdKept()) {
            endFromOutside(StatusCode.RESOURCE_EXHAUSTED, Overload.REQUESTS.report());
        }
    }

    private boolean holdKept() {
        int kept = reader.keptBytes();
        if (kept == held) {
            return true;
        }
        int more = kept - held;
        held = kept;
        return connection().hold(more) || more < 0;
    }

    final int keptBytes() {
        return reader.keptBytes();
    }

    final int expectedBytes() {
        return reader.expectedBytes();
    }

    final Intake intake() {
        return client.intake(connection());
    }

    final boolean isDelivering() {
        return delivering;
    }

    /** Runs handler code, and suspends message delivery until that code returns. */
    final void undisturbed(Runnable handlerCode) {
        delivering = true;
        try {
            handlerCode.run();
        } finally {
            delivering = false;
        }
    }

    @Override
    protected final void aborted() {
        if (!cancelled) {
            cancelled = true;
            if (!isEndedByHandler()) {
                notifyCancelled();
            }
        }
    }

    @Override
    protected void ended() {
        if (watched != null) {
            watched.cancel();
        }
        if (!delivering) {
            reader.release();
            holdKept();
        }
    }
}
