package dev.quoin.api.support;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.UnaryHandler;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A unary call whose handler runs on an event loop, while the thread of a {@link SocketConnection} waits for it. */
final class BlockingCall extends InProcessCall {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A buffer is charged twice, because the protocol copies its content when it parses it. */
    private static final int COPIES = 2;

    private final UnaryHandler handler;
    private final String remoteAddress;
    private final Identity identity;
    private final @Nullable String token;
    private final Executor loop;
    private final AssemblyBudget.Reservation memory;
    private final long deadline = System.nanoTime() + TIMEOUT_NANOS;
    private final CompletableFuture<Status> ended = new CompletableFuture<>();
    private volatile ByteBuffer response = ByteBuffer.allocate(0);
    private volatile boolean cancelled;

    private record Status(StatusCode code, String message) {}

    BlockingCall(
            ApiMethod.Unary method,
            String remoteAddress,
            Identity identity,
            @Nullable String token,
            Executor loop,
            AssemblyBudget.Reservation memory) {
        super(method.path());
        this.handler = method.handler();
        this.remoteAddress = remoteAddress;
        this.identity = identity;
        this.token = token;
        this.loop = loop;
        this.memory = memory;
    }

    ByteBuffer run(byte[] request) throws CallException, InterruptedIOException {
        loop.execute(() -> handle(request));
        try {
            Status status = ended.get(TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
            if (status.code != StatusCode.OK) {
                throw new CallException(status.code, status.message);
            }
            return response;
        } catch (TimeoutException | ExecutionException e) {
            cancelled = true;
            throw new CallException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
        } catch (InterruptedException e) {
            cancelled = true;
            throw new InterruptedIOException("the connection was closed");
        }
    }

    private void handle(byte[] request) {
        try {
            if (!cancelled) {
                handler.handle(this, ByteBuffer.wrap(request));
            }
        } catch (RuntimeException e) {
            System.getLogger(SocketTransport.class.getName()).log(System.Logger.Level.ERROR, method() + " failed", e);
            close(StatusCode.INTERNAL, "internal error");
        }
    }

    @Override
    protected boolean admit(int bytes) {
        if (!cancelled && !memory.reserve((long) COPIES * bytes)) {
            close(StatusCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests");
            cancelled = true;
        }
        return !cancelled;
    }

    @Override
    public @Nullable String header(String name) {
        return name.equals("token") ? token : null;
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public long deadlineNanos() {
        return deadline;
    }

    @Override
    public Executor loop() {
        return loop;
    }

    @Override
    public void send(ByteBuffer message) {
        if (isReady()) {
            response = message;
        }
    }

    @Override
    public void close(StatusCode code, String message) {
        ended.complete(new Status(code, message));
    }

    @Override
    public boolean isReady() {
        return !cancelled && !ended.isDone();
    }

    @Override
    public void request(int messages) {}

    @Override
    public boolean isCancelled() {
        return cancelled;
    }
}
