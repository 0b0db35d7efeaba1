package dev.quoin.transport.http.gateway;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.net.loop.DeadlineWheel;
import dev.quoin.net.loop.LoopQueue;
import dev.quoin.transport.http.json.ResponseJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The base class of gateway calls: holds the caller, method and deadline. */
abstract class HttpCall implements Call {
    private static final Logger LOG = LoggerFactory.getLogger(HttpCall.class);

    /**
     * The size in bytes of the largest response that is converted to JSON on the event loop. A larger one would block
     * the loop for more than a few milliseconds.
     */
    private static final int MAX_CONVERTED_ON_LOOP = 64 << 10;

    private final CallHead head;
    private final LoopQueue loop;
    private DeadlineWheel.@Nullable Entry watched;
    private @Nullable Identity identity;
    private volatile boolean cancelled;

    HttpCall(CallHead head) {
        this.head = head;
        loop = head.exchange().connection().loop();
    }

    /** Ends the call for a reason outside its handler. Event loop only. */
    abstract void endFromOutside(StatusCode code, String message);

    final void watchDeadline() {
        if (head.deadlineNanos() != Long.MAX_VALUE) {
            watched = loop.deadlines()
                    .add(
                            head.deadlineNanos(),
                            () -> endFromOutside(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded"));
        }
    }

    /** Returns the request's memory to the budget for incomplete requests. */
    void dropRequest() {
        head.held().hold(0);
    }

    /** Returns the request's memory to the budget for incomplete requests, and cancels the deadline timer. */
    final void release() {
        dropRequest();
        if (watched != null) {
            watched.cancel();
        }
    }

    final void setCancelled() {
        cancelled = true;
    }

    /** Ends the call after its handler has thrown. */
    final void handlerFailed(Throwable cause) {
        LOG.error("the handler of {} failed", method(), cause);
        endFromOutside(StatusCode.INTERNAL, "internal error: " + cause);
    }

    final CallHead head() {
        return head;
    }

    final LoopQueue queue() {
        return loop;
    }

    /**
     * Converts a response to JSON, and passes the result to {@code then} on the event loop. A small response is
     * converted and passed on before this method returns. A large response is converted on a virtual thread. A call has
     * at most one such conversion in progress at a time.
     *
     * @param encode turns the JSON text into the form in which it is sent
     */
    final <T> void convert(ByteBuffer message, Function<String, T> encode, Consumer<T> then) {
        if (message.remaining() <= MAX_CONVERTED_ON_LOOP) {
            then.accept(encode.apply(json(message)));
            return;
        }
        Thread.ofVirtual().name("json").start(() -> {
            try {
                T encoded = encode.apply(json(message));
                loop.execute(() -> then.accept(encoded));
            } catch (RuntimeException | Error e) {
                loop.execute(() -> handlerFailed(e));
            }
        });
    }

    private String json(ByteBuffer message) {
        try {
            Message response =
                    head.method().response().getParserForType().parseFrom(CodedInputStream.newInstance(message));
            return ResponseJson.write(response);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public final String method() {
        return head.method().path();
    }

    @Override
    public final @Nullable String header(String name) {
        return head.header(name);
    }

    @Override
    public final String remoteAddress() {
        return head.exchange().connection().remoteAddress();
    }

    @Override
    public final Identity identity() {
        if (identity == null) {
            identity = head.identity();
        }
        return identity;
    }

    @Override
    public final long deadlineNanos() {
        return head.deadlineNanos();
    }

    @Override
    public final Executor loop() {
        return loop;
    }

    @Override
    public ByteBuffer allocate(int size) {
        return ByteBuffer.allocate(size);
    }

    @Override
    public final void send(List<ByteBuffer> parts) {
        ByteBuffer whole = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(whole::put);
        send(whole.flip());
    }

    @Override
    public final boolean isCancelled() {
        return cancelled;
    }
}
