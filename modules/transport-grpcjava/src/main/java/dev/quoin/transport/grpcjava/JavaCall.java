package dev.quoin.transport.grpcjava;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.ApiMethod;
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
 *
 * <p>grpc-java copies each whole message into its buffers, and does not report how much of it the client has read. A
 * large message therefore counts against a budget until all of it has been written. The status waits for that too,
 * because a closed call cannot be reset to free its memory.
 */
final class JavaCall implements Call {
    /** A message of this size makes grpc-java's call unready, so {@link #drained} is certain to follow. */
    private static final int LARGE = 64 << 10;

    /** Responses up to this size may exceed the budget by 1/8, so that unread long ones do not keep them out. */
    private static final int SHORT = 512 << 10;

    private static final String TOO_MANY = "etcdserver: too many requests";

    private final ServerCall<ByteBuffer, List<ByteBuffer>> call;
    private final CallTracer course = CallTracer.current();
    private final EventLoop loop = Loops.current();
    private final Head head;
    private final Departures.@Nullable Exit exit;
    private final int streamId;
    private final boolean isUnary;
    private final boolean isWatch;
    private final ResponseMemory budget;
    private final ResponseMemory.Share memory;
    private volatile Runnable resume = () -> {};
    private volatile Runnable onRefused = () -> {};
    /** The bytes that the handler of a unary call has allocated. Written under the lock. */
    private volatile long allocated;
    /** The bytes of the large messages that grpc-java has not written yet. Written under the lock. */
    private volatile long unwritten;

    private @Nullable ResponseBuffers buffers;
    private @Nullable Runnable deferredStatus;
    private boolean isReset;
    private boolean unprocessed;
    private boolean isFinished;
    private @Nullable Future<?> alarm;
    private boolean begun;
    private volatile boolean ended;
    private volatile boolean cancelled;
    private volatile boolean full;

    JavaCall(ApiMethod method, ServerCall<ByteBuffer, List<ByteBuffer>> call, Metadata headers, ResponseMemory budget) {
        this.call = call;
        head = new Head(method.path(), call, headers, course.timeout());
        exit = head.client().exit();
        streamId = exit == null ? 0 : exit.openingStream();
        isUnary = method instanceof ApiMethod.Unary;
        isWatch = ResponseMemory.pauses(method.path());
        this.budget = budget;
        memory = budget.share(
                () -> Math.max(allocated, unwritten), () -> loop.execute(this::reset), () -> loop.execute(resume));
        memory.awaitsClient(false);
        if (method.path().equals("/etcdserverpb.KV/RangeStream")) {
            // The budget does not cover small messages, and the handler accounts only for its last one.
            call.setOnReadyThreshold(1);
        }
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
    public void preferOtherMembers() {
        if (!loop.inEventLoop()) {
            loop.execute(this::preferOtherMembers);
        } else if (exit != null) {
            exit.sendAway();
        }
    }

    @Override
    public synchronized void retryElsewhere() {
        preferOtherMembers();
        unprocessed = true;
    }

    @Override
    public Identity identity() {
        return head.identity();
    }

    @Override
    public Identity currentIdentity() {
        return head.currentIdentity();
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
    @SuppressWarnings("NonAtomicVolatileUpdate") // synchronized
    public synchronized ByteBuffer allocate(int size) {
        if (!isUnary || ended) {
            return ByteBuffer.allocate(size);
        }
        if (allocated + size >= LARGE && !cancelled && !fits(size)) {
            refuse();
        }
        allocated += size;
        memory.progress();
        if (allocated < LARGE) {
            return ByteBuffer.allocate(size);
        }
        if (buffers == null) {
            buffers = new ResponseBuffers();
        }
        return buffers.allocate(size);
    }

    private boolean fits(long more) {
        if (budget.used() + more > budget.limit() && allocated + more <= budget.limit()) {
            memory.touch();
            budget.evictStalled();
        }
        long reserve = allocated + more <= Math.min(SHORT, budget.limit() / 8) ? budget.limit() / 8 : 0;
        return budget.used() + more <= budget.limit() + reserve;
    }

    private void refuse() {
        if (unwritten > 0) {
            reset();
        } else {
            finish(StatusCode.RESOURCE_EXHAUSTED, TOO_MANY);
        }
        if (isUnary) {
            // A unary handler polls this flag, and should stop at once.
            cancelled = true;
        }
        loop.execute(onRefused);
        memory.close();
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
    @SuppressWarnings("NonAtomicVolatileUpdate") // synchronized
    public synchronized void send(List<ByteBuffer> parts) {
        if (ended || cancelled || isReset || isFinished) {
            return;
        }
        long size = 0;
        for (ByteBuffer part : parts) {
            size += part.remaining();
        }
        if (size >= LARGE) {
            // A unary response is never refused here, because it may report a write that was applied. Ranges are
            // refused while they allocate.
            if (!isUnary && size > 2 * budget.limit()) {
                refuse();
                return;
            }
            unwritten += size;
            memory.awaitsClient(true);
            memory.update();
        }
        begin();
        call.sendMessage(parts);
    }

    private void begin() {
        if (!begun) {
            begun = true;
            call.sendHeaders(new Metadata());
        }
    }

    @Override
    public synchronized void close(StatusCode code, String message) {
        if (buffers != null) {
            buffers.close();
            buffers = null;
        }
        allocated = 0;
        memory.update();
        if (!ended && !cancelled) {
            ended = true;
            if (unwritten > 0) {
                deferredStatus = () -> finish(code, message);
            } else {
                finish(code, message);
            }
        }
    }

    /** Called on the event loop when grpc-java may have written its queued output. */
    void drained() {
        if (unwritten == 0) {
            return;
        }
        synchronized (this) {
            if (call.isReady()) {
                unwritten = 0;
                memory.progress();
                if (deferredStatus != null && !cancelled) {
                    deferredStatus.run();
                }
                deferredStatus = null;
            }
        }
    }

    /** Resets the stream, which frees its queued output. grpc-java then reports the call as canceled. */
    private synchronized void reset() {
        if (!isReset && !isFinished && !cancelled) {
            isReset = true;
            begin();
            call.sendMessage(Messages.RESET);
        }
    }

    /**
     * Sets the tasks that run on the event loop for the budget.
     *
     * @param free runs when the call no longer has to wait
     * @param refused runs after a response has been refused
     */
    void onBudget(Runnable free, Runnable refused) {
        resume = free;
        onRefused = refused;
    }

    @Override
    public boolean isReady() {
        if (cancelled || hasSpace()) {
            return !cancelled;
        }
        full = true;
        // Check again, because the call may have become ready before the flag was set.
        return hasSpace();
    }

    /** Only watches and observers wait for the budget. If keep-alives did, leases would expire. */
    private boolean hasSpace() {
        return call.isReady() && (!isWatch || memory.mayGrow());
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
            if (unwritten > 0) {
                reset();
            } else {
                finish(code, message);
            }
        }
        // The handler may hold a lock of its own while it waits to send.
        onCancelled.run();
    }

    private void finish(StatusCode code, String message) {
        if (!isFinished && !isReset) {
            isFinished = true;
            if (unprocessed && !begun && code == StatusCode.UNAVAILABLE && exit != null && loop.inEventLoop()) {
                exit.refuse(streamId);
            }
            call.close(Status.fromCodeValue(code.ordinal()).withDescription(message), new Metadata());
        }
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

    /** Releases the budget and cancels the deadline timer after the call has ended. */
    void over() {
        memory.close();
        if (alarm != null) {
            alarm.cancel(false);
        }
    }
}
