package dev.quoin.transport.v2.api;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.support.AssemblyBudget;
import dev.quoin.api.support.InProcessCall;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.StatusCode;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** An in-process call made by this plugin. Its responses are queued for the calling thread. */
final class LocalCall extends InProcessCall {
    static final String TOO_LARGE =
            "etcdserver: too many requests: the response does not fit in --v2-max-large-responses";

    /** A buffer is charged twice, because its content is copied when it is parsed. */
    private static final int COPIES = 2;

    private final AssemblyBudget.Reservation memory;
    private final PageRequest request;
    private final @Nullable String token;
    private final BlockingQueue<Part> parts = new LinkedBlockingQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong admitted = new AtomicLong();
    private final AtomicReference<@Nullable Runnable> delivery = new AtomicReference<>();
    private volatile boolean ended;
    private volatile boolean cancelled;

    /** A message, or the final status. */
    private record Part(@Nullable ByteBuffer message, StatusCode code, String text) {}

    LocalCall(String method, PageRequest request, AssemblyBudget.Reservation memory, @Nullable String token) {
        super(method);
        this.request = request;
        this.memory = memory;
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
            return message;
        }
        if (part.code != StatusCode.OK) {
            throw new ApiException(part.code, part.text);
        }
        return null;
    }

    /** Releases the memory of a stream message that was not needed, and accepts the next message. */
    void forgetMessage(int bytes) {
        memory.release((long) COPIES * bytes);
        waiting.decrementAndGet();
    }

    @Override
    protected boolean admit(int bytes) {
        if (!cancelled && !memory.reserve((long) COPIES * bytes)) {
            close(StatusCode.RESOURCE_EXHAUSTED, TOO_LARGE);
            cancelled = true;
        }
        admitted.addAndGet(bytes);
        return !cancelled;
    }

    /** Releases the memory of the parts from which a response of this size was joined, and returns the rest. */
    long releaseParts(int size) {
        memory.release(COPIES * Math.max(0, admitted.get() - size));
        return COPIES * Math.min(admitted.get(), size);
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
        return !ended && !cancelled && waiting.get() == 0;
    }

    /** Sets the task that delivers a stream's only message. A stream that waits for a login would lose it earlier. */
    void whenRequested(Runnable task) {
        delivery.set(task);
    }

    @Override
    public void request(int messages) {
        Runnable task = delivery.getAndSet(null);
        if (task != null) {
            loop().execute(task);
        }
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }
}
