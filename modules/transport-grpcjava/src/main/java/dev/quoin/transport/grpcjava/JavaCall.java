package dev.quoin.transport.grpcjava;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a grpc-java call for the core. Any thread may send on a grpc-java call, because grpc-java passes the output to
 * the event loop. However, only one thread at a time may use the call. The event loop may end a call while another
 * thread is responding, so sending and closing are synchronized.
 */
final class JavaCall implements Call {
    private final ServerCall<ByteBuffer, List<ByteBuffer>> call;
    private final CallTracer course = CallTracer.current();
    private final EventLoop loop = Loops.current();
    private final Head head;
    private @Nullable Future<?> alarm;
    private boolean begun;
    private volatile boolean ended;
    private volatile boolean cancelled;
    private volatile boolean full;

    JavaCall(String method, ServerCall<ByteBuffer, List<ByteBuffer>> call, Metadata headers) {
        this.call = call;
        head = new Head(method, call, headers, course.timeout());
    }

    // ---- queries for handlers

    @Override
    public String method() {
        return head.method();
    }

    @Override
    public @Nullable String header(String name) {
        return head.header(name);
    }

    @Override
    public String remoteAddress() {
        return head.client().address();
    }

    @Override
    public Identity identity() {
        return head.identity();
    }

    @Override
    public long deadlineNanos() {
        return head.deadline();
    }

    @Override
    public Executor loop() {
        return loop;
    }

    @Override
    public ByteBuffer allocate(int size) {
        return ByteBuffer.allocate(size);
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    // ---- operations for handlers

    @Override
    public void send(ByteBuffer message) {
        send(List.of(message));
    }

    @Override
    public synchronized void send(List<ByteBuffer> parts) {
        if (ended || cancelled) {
            return;
        }
        if (!begun) {
            begun = true;
            call.sendHeaders(new Metadata());
        }
        call.sendMessage(parts);
    }

    @Override
    public synchronized void close(StatusCode code, String message) {
        if (!ended && !cancelled) {
            ended = true;
            finish(code, message);
        }
    }

    @Override
    public boolean isReady() {
        if (cancelled || call.isReady()) {
            return !cancelled;
        }
        full = true;
        // Check again, because the call may have become ready before the flag was set.
        return call.isReady();
    }

    /**
     * Returns and clears the {@code full} flag. The flag is true if the handler is waiting for the call to become
     * ready.
     */
    boolean wasFull() {
        boolean was = full;
        full = false;
        return was;
    }

    /**
     * Asks grpc-java for more messages. On the event loop, this method defers the request. If it did not, grpc-java
     * would deliver the messages before this method returned.
     */
    @Override
    public void request(int messages) {
        if (loop.inEventLoop()) {
            loop.execute(() -> call.request(messages));
        } else {
            call.request(messages);
        }
    }

    // ---- termination from outside the handler; event loop only

    ConnectedClient client() {
        return head.client();
    }

    boolean isEnded() {
        return ended;
    }

    /** Ends the call at its deadline, unless it has ended. */
    void watchDeadline(Runnable onCancelled) {
        long deadline = head.deadline();
        if (deadline != Long.MAX_VALUE) {
            Runnable end = () -> endFromOutside(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded", onCancelled);
            alarm = loop.schedule(end, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    /** Ends a call that its handler has not ended, and notifies the handler. */
    void endFromOutside(StatusCode code, String message, Runnable onCancelled) {
        synchronized (this) {
            if (ended || cancelled) {
                return;
            }
            finish(code, message);
            onCancelled.run();
        }
    }

    private void finish(StatusCode code, String message) {
        call.close(Status.fromCodeValue(code.ordinal()).withDescription(message), new Metadata());
    }

    /** Called when grpc-java or the transport has ended the call. */
    synchronized void cancelled() {
        cancelled = true;
        over();
        Status why = course.end();
        if (why != null && why.getCode() == Status.Code.RESOURCE_EXHAUSTED && !ended) {
            // Send grpc-go's error text before grpc-java sends its own.
            finish(StatusCode.RESOURCE_EXHAUSTED, TooLarge.inWords(String.valueOf(why.getDescription())));
        }
    }

    /** Cancels the deadline timer after the call has ended. */
    void over() {
        if (alarm != null) {
            alarm.cancel(false);
        }
    }
}
