package dev.quoin.transport.v2.api;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.internal.InProcessCall;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.StatusCode;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** An in-process call made by this plugin. Its responses are queued for the calling thread. */
final class LocalCall extends InProcessCall {
    /** The number of queued messages at which backpressure applies. */
    private static final int MAX_WAITING = 64;

    private final PageRequest request;
    private final @Nullable String token;
    private final BlockingQueue<Part> parts = new LinkedBlockingQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile boolean ended;
    private volatile boolean cancelled;

    /** A message, or the final status. */
    private record Part(@Nullable ByteBuffer message, StatusCode code, String text) {}

    LocalCall(String method, PageRequest request, @Nullable String token) {
        super(method);
        this.request = request;
        this.token = token;
    }

    /**
     * Returns the next message, or null on timeout or after a successful end.
     *
     * @throws ApiException if the call failed
     */
    @Nullable
    ByteBuffer next(long timeoutMillis) throws InterruptedException {
        Part part = parts.poll(timeoutMillis, TimeUnit.MILLISECONDS);
        if (part == null) {
            return null;
        }
        ByteBuffer message = part.message;
        if (message != null) {
            waiting.decrementAndGet();
            return message;
        }
        if (part.code != StatusCode.OK) {
            throw new ApiException(part.code, part.text);
        }
        return null;
    }

    /** Cancels the call and wakes the waiting thread. */
    void cancel() {
        cancelled = true;
        parts.add(new Part(null, StatusCode.OK, ""));
    }

    @Override
    public @Nullable String header(String name) {
        return name.equals("token") ? token : null;
    }

    @Override
    public String remoteAddress() {
        return request.client().address();
    }

    @Override
    public Identity identity() {
        return token == null
                ? Identity.anonymous()
                : request.client().identity().get();
    }

    @Override
    public Executor loop() {
        return request.loop();
    }

    @Override
    public void send(ByteBuffer message) {
        if (!ended && !cancelled) {
            waiting.incrementAndGet();
            parts.add(new Part(message, StatusCode.OK, ""));
        }
    }

    @Override
    public void close(StatusCode code, String message) {
        if (!ended) {
            ended = true;
            parts.add(new Part(null, code, message));
        }
    }

    @Override
    public boolean isReady() {
        return !ended && !cancelled && waiting.get() < MAX_WAITING;
    }

    /** Does nothing: the single request message is delivered immediately. */
    @Override
    public void request(int messages) {}

    @Override
    public boolean isCancelled() {
        return cancelled;
    }
}
