package dev.quoin.tests.harness;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A bidirectional stream. It buffers a few responses, and applies backpressure to the server when the buffer is full.
 */
public final class ApiStream implements AutoCloseable {

    private static final int WINDOW = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ClientCall<Message, Message> call;

    /** Holds at most the requested number of messages, followed by the final status. */
    private final BlockingQueue<Object> arrived = new ArrayBlockingQueue<>(WINDOW + 1);

    ApiStream(ClientCall<Message, Message> call) {
        this.call = call;
        call.start(new Arrivals(), new Metadata());
        call.request(WINDOW);
    }

    /** Sends a request. */
    public void send(Message request) {
        call.sendMessage(request);
    }

    /** Signals that no more requests will be sent. */
    public void halfClose() {
        call.halfClose();
    }

    /**
     * Waits for the next response.
     *
     * @throws StatusRuntimeException if the stream has ended
     * @throws AssertionError on timeout
     */
    public <R extends Message> R next(Class<R> response) {
        return deliver(take(), response);
    }

    /**
     * Returns the next response, or empty if none arrives within the timeout.
     *
     * @throws StatusRuntimeException if the stream has ended
     */
    public <R extends Message> Optional<R> poll(Class<R> response, Duration timeout) throws InterruptedException {
        return Optional.ofNullable(arrived.poll(timeout.toNanos(), TimeUnit.NANOSECONDS))
                .map(next -> deliver(next, response));
    }

    private <R extends Message> R deliver(Object next, Class<R> response) {
        if (next instanceof Status status) {
            throw new StatusRuntimeException(status);
        }
        call.request(1);
        return response.cast(next);
    }

    /** Returns true if the stream has ended, and has no unread message. */
    public boolean hasEnded() {
        return arrived.peek() instanceof Status;
    }

    /** Waits for the stream to end, and fails if a message arrives first. */
    public Status awaitEnd() {
        Object next = take();
        if (next instanceof Status status) {
            return status;
        }
        throw new AssertionError("a message instead of the end of the stream: " + next);
    }

    private Object take() {
        try {
            Object next = arrived.poll(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (next == null) {
                throw new AssertionError("no message on the stream within " + TIMEOUT);
            }
            return next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting on the stream", e);
        }
    }

    @Override
    public void close() {
        call.cancel("closed by the test", null);
    }

    private final class Arrivals extends ClientCall.Listener<Message> {
        @Override
        public void onMessage(Message message) {
            arrived.add(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            arrived.offer(status);
        }
    }
}
