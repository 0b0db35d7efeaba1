package dev.quoin.transport.grpc.client;

import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.transport.grpc.http2.Http2Connection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A call with any number of messages, with flow control in both directions. */
final class StreamingCall extends GrpcCall {
    /** The number of unsent bytes at which the handler is asked to pause. */
    private static final long READY_BYTES = 65536;
    /** The same for a streamed range or a snapshot while memory is plentiful. Larger steps cost less CPU. */
    private static final long BULK_READY_BYTES = 2 << 20;

    /** With more holders of an event, their copies in the connections' queues would be too large together. */
    private static final int FEW_HOLDERS = 8;

    private final StreamHandler handler;
    private final boolean oneRequest;

    private final Backlog backlog = new Backlog(READY_BYTES);

    /** True if the call pauses while unread events are congested. Keep-alives must not, or leases would expire. */
    private final boolean isWatch;

    /** Null until the call has many unsent bytes, or has to wait for memory. */
    private volatile @Nullable UnreadBytes unread;

    /** Null until the call has sent a large event. Written by the sending thread. */
    private volatile @Nullable SharedEvents shared;

    private volatile ResponseMemory.@Nullable Share smallWaiter;
    private volatile boolean gone;

    // Event loop only.
    private @Nullable CallListener listener;
    private long wanted;
    private long responseBytes;
    private int received;
    private int owed;
    private boolean lastCame;
    private boolean halfCloseReported;
    private boolean ending;

    /** The bytes of a large message that are still to be sent. */
    private int unsentBytes;

    StreamingCall(
            CallOpener client,
            Http2Connection connection,
            int id,
            CallHead head,
            MethodKind kind,
            StreamHandler handler) {
        super(client, connection, id, head);
        this.handler = handler;
        this.oneRequest = kind == MethodKind.SERVER_STREAM || kind == MethodKind.UNARY;
        this.isWatch = ResponseMemory.pauses(head.path());
        setPaced(oneRequest || isWatch);
    }

    // ---- requests

    @Override
    protected void opened() {
        super.opened();
        lastCame = hasRemoteEnded();
        try {
            undisturbed(() -> listener = handler.open(this));
        } catch (RuntimeException | Error e) {
            handlerFailed(e);
        }
        settle();
    }

    @Override
    protected void received(ByteBuf data, boolean last) {
        owed += data.readableBytes();
        lastCame |= last;
        if (ending) {
            consumed(owed);
            owed = 0;
            return;
        }
        read(data);
        settle();
    }

    @Override
    public void request(int messages) {
        if (queue().isCurrent() && isDelivering()) {
            wanted += messages;
            return;
        }
        // Even on the loop, the listener must not run inside this method: its owner may still be creating it.
        queue().execute(() -> {
            wanted += messages;
            if (!isOver()) {
                read(Unpooled.EMPTY_BUFFER);
                settle();
            }
        });
    }

    @Override
    public boolean wantsMessage() {
        return wanted > 0 && !isOver();
    }

    @Override
    public void message(ByteBuffer message) {
        wanted--;
        if (oneRequest && received++ > 0) {
            endFromOutside(
                    StatusCode.INTERNAL,
                    "cardinality violation: received multiple request messages for non-client-streaming RPC");
            return;
        }
        notifyHandler(to -> to.onMessage(message));
    }

    /** Returns flow control credit for delivered messages, and reports a half-close to the handler. */
    private void settle() {
        if (isOver()) {
            return;
        }
        // If the handler has requested a message, also return flow control credit for the bytes of that message that
        // have already arrived. Without this credit, the call could deadlock: the client would wait for the window to
        // open, and the window would open only after the whole message had arrived.
        int waiting = wanted > 0 ? 0 : keptBytes();
        int done = owed - waiting;
        if (done > 0) {
            owed = waiting;
            consumed(done);
        }
        if (lastCame && !halfCloseReported) {
            halfClose();
        }
    }

    private void halfClose() {
        if (keptBytes() == 0 && oneRequest && received == 0) {
            endFromOutside(
                    StatusCode.INTERNAL,
                    "cardinality violation: received no request message from non-client-streaming RPC");
        } else if (keptBytes() == 0) {
            halfCloseReported = true;
            notifyHandler(CallListener::onHalfClose);
        } else if (wanted > 0) {
            endFromOutside(StatusCode.INTERNAL, "unexpected EOF");
        }
    }

    // ---- responses

    @Override
    public void send(ByteBuffer message) {
        sendForm(form(message));
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        sendForm(form(parts));
    }

    @Override
    public boolean beginLargeMessage(int size) {
        if (queue().isCurrent()) {
            beginOnLoop(size);
        } else {
            queue().execute(() -> beginOnLoop(size));
        }
        return true;
    }

    private void beginOnLoop(int size) {
        if (!isOver()) {
            unsentBytes = size;
            backlog.add(MessageMemory.PREFIX);
            long before = pendingBytes();
            beginResponse();
            beginMessage(size);
            notifyReady(backlog.queued(MessageMemory.PREFIX, pendingBytes() - before));
        }
    }

    @Override
    boolean isInsideMessage() {
        return unsentBytes > 0;
    }

    private void sendForm(Object message) {
        if (isCancelled()) {
            drop(message);
            return;
        }
        SharedEvents.Message events = isWatch && SharedEvents.hasAny(message) ? shared().submit(message) : null;
        backlog.add(MessageMemory.PREFIX + size(message));
        boolean isCrowded = events != null && retain(events) > FEW_HOLDERS;
        // Charge the message before it reaches the loop, so that the sender sees congestion before its next stream.
        if (unread != null || backlog.bytes() >= UnreadBytes.THRESHOLD) {
            unread().update();
        }
        if (queue().isCurrent()) {
            sendOnLoop(message, events, isCrowded);
        } else {
            queue().execute(() -> sendOnLoop(message, events, isCrowded));
        }
    }

    private SharedEvents shared() {
        SharedEvents known = shared;
        if (known == null) {
            known = new SharedEvents();
            shared = known;
        }
        return known;
    }

    private int retain(SharedEvents.Message events) {
        int holders = 0;
        for (byte[] buffer : events.arrays) {
            holders = Math.max(holders, unread().retain(buffer));
        }
        return holders;
    }

    private long ownBytes() {
        SharedEvents events = shared;
        // Read in this order, so that a concurrent send is not counted as this call's own.
        long all = backlog.bytes();
        return events == null ? all : all - events.unsentBytes();
    }

    /** Returns true for a stream whose messages are off the heap. */
    private boolean isBulk() {
        return oneRequest && !isWatch;
    }

    private UnreadBytes unread() {
        synchronized (backlog) {
            UnreadBytes known = unread;
            if (known == null) {
                known = new UnreadBytes(
                        isBulk() ? service().responses() : service().events(),
                        this::ownBytes,
                        this::evict,
                        () -> notifyReady(true));
                unread = known;
                if (gone) {
                    known.close();
                }
            }
            return known;
        }
    }

    private void noteProgress() {
        UnreadBytes known = unread;
        SharedEvents events = shared;
        if (known != null && events != null) {
            events.drainedTo(pendingBytes(), known::release);
        }
        if (known != null) {
            known.progress();
        }
    }

    @Override
    protected void ended() {
        super.ended();
        gone = true;
        ResponseMemory.Share waiter = smallWaiter;
        if (waiter != null) {
            waiter.close();
        }
        UnreadBytes known = unread;
        if (known != null) {
            known.close();
        }
    }

    private void sendOnLoop(Object message, SharedEvents.@Nullable Message events, boolean isCrowded) {
        if (isOver()) {
            drop(message);
            return;
        }
        long before = pendingBytes();
        int size = MessageMemory.PREFIX + size(message);
        if (isInsideMessage()) {
            unsentBytes -= size(message);
            sendPart(message);
        } else {
            respond(message);
        }
        responseBytes += size;
        SharedEvents tracked = shared;
        if (tracked != null) {
            tracked.grown(pendingBytes() - before);
            if (events != null) {
                tracked.queued(events);
            }
        }
        if (isCrowded) {
            connection().writeInSmallSteps();
        }
        notifyReady(backlog.queued(size, pendingBytes() - before) || isBulk() && backlog.isEmpty());
        if (pendingBytes() == 0) {
            noteProgress();
        }
    }

    @Override
    protected void drained() {
        long chunksBefore = backlog.bytes() / ChunkPool.SIZE;
        boolean hasBecomeShort = backlog.drainedTo(pendingBytes());
        // A long response resumes after each chunk, or a slow client would look stalled to the handler.
        notifyReady(isBulk() ? backlog.isEmpty() || backlog.bytes() / ChunkPool.SIZE < chunksBefore : hasBecomeShort);
        noteProgress();
    }

    private void notifyReady(boolean again) {
        if (again) {
            // Defer the callback, because this may run inside the handler's own send.
            queue().execute(this::ready);
        }
    }

    private void ready() {
        if (!isOver() && isReady()) {
            notifyHandler(CallListener::onReady);
        }
    }

    @Override
    public boolean isReady() {
        return hasSpace()
                && !isCancelled()
                && !(isWatch && service().events().isCongested() && !unread().mayGrow())
                && !(isWatch
                        && service().small().isCongested()
                        && !smallWaiter().mayGrow());
    }

    private boolean hasSpace() {
        if (!isBulk()) {
            return backlog.isShort();
        }
        return backlog.isEmpty()
                || backlog.bytes() < BULK_READY_BYTES && service().allowsReadAhead();
    }

    /**
     * Returns the share with which this call waits for the budget of small responses. The connection holds the bytes.
     */
    private ResponseMemory.Share smallWaiter() {
        synchronized (backlog) {
            ResponseMemory.Share known = smallWaiter;
            if (known == null) {
                known = service().small().share(() -> 0, () -> {}, () -> notifyReady(true));
                smallWaiter = known;
                if (gone) {
                    known.close();
                }
            }
            return known;
        }
    }

    @Override
    public void close(StatusCode code, String message) {
        if (queue().isCurrent()) {
            closeOnLoop(code, message);
        } else {
            queue().execute(() -> closeOnLoop(code, message));
        }
    }

    private void closeOnLoop(StatusCode code, String message) {
        if (!isOver()) {
            ending = true;
            if (responseBytes < UnreadBytes.THRESHOLD) {
                // Only the number of calls bounds short responses.
                setPaced(false);
            }
            if (isInsideMessage()) {
                // A status cannot follow a partly sent message.
                reset(Http2Error.INTERNAL_ERROR);
            } else {
                endWith(code, message);
            }
        }
    }

    // ---- lifecycle

    private boolean isOver() {
        return ending || isClosed() || isCancelled();
    }

    /** Calls the handler. An exception ends the call, not the connection. */
    private void notifyHandler(Telling telling) {
        CallListener to = listener;
        if (to == null) {
            return;
        }
        try {
            telling.notifyHandler(to);
        } catch (RuntimeException | Error e) {
            handlerFailed(e);
        }
    }

    /**
     * Returns false for a call with a request stream, such as a watch. Refusing such a call would not help, because the
     * client would request the same data again.
     */
    @Override
    boolean mayBeRefused() {
        return oneRequest;
    }

    @Override
    void notifyCancelled() {
        notifyHandler(CallListener::onCancel);
    }

    @Override
    boolean isEndedByHandler() {
        return ending;
    }

    private interface Telling {
        void notifyHandler(CallListener listener);
    }
}
