package dev.quoin.transport.grpc.client;

import dev.quoin.api.transport.CallListener;

/**
 * A unary response that is sent in chunks, at the pace of the client. The responding thread supplies the chunks;
 * everything else runs on the event loop.
 */
final class ChunkedResponse {
    /** About the amount that a reader thread produces in one step. */
    private static final long READY_BYTES = 512 << 10;

    private final UnaryCall call;
    private final int size;
    private final CallListener listener;
    private final Backlog backlog = new Backlog(READY_BYTES);
    private long toCome;
    private boolean begun;

    ChunkedResponse(UnaryCall call, int size, CallListener listener) {
        this.call = call;
        this.size = size;
        this.listener = listener;
        toCome = size;
    }

    /** Sends the headers and the message prefix. */
    void begin() {
        if (!call.isOver()) {
            begun = true;
            call.beginChunks(size);
            backlog.add(MessageMemory.PREFIX);
            backlog.queued(MessageMemory.PREFIX, MessageMemory.PREFIX);
        }
    }

    /** Queues a chunk. Called on the responding thread. */
    void send(Object chunk) {
        int bytes = MessageStream.size(chunk);
        backlog.add(bytes);
        call.queue().execute(() -> {
            if (call.isOver()) {
                MessageStream.drop(chunk);
                return;
            }
            toCome -= bytes;
            call.sendPart(chunk);
            call.chargeUnsent();
            backlog.queued(bytes, bytes);
        });
    }

    /**
     * Returns true if another chunk may be sent. Even if memory is low, each response may have one chunk in flight;
     * otherwise no response would ever finish.
     */
    boolean isReady() {
        return backlog.isEmpty() || backlog.isShort() && call.service().allowsReadAhead();
    }

    boolean isComplete() {
        return toCome == 0;
    }

    boolean isInsideMessage() {
        return begun && toCome > 0;
    }

    void drainedTo(long pending) {
        if (backlog.drainedTo(pending) || backlog.isEmpty()) {
            // Defer the callback, because this may run while another chunk is being sent.
            call.queue().execute(this::ready);
        }
    }

    private void ready() {
        if (!call.isOver() && !call.isCancelled()) {
            listener.onReady();
        }
    }

    void cancelled() {
        listener.onCancel();
    }
}
