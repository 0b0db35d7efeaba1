package dev.quoin.transport.grpcjava;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Captures the call information that grpc-java reports only to tracers. The tracer also removes the timeout from the
 * headers. If grpc-java saw the timeout, it would reset the stream at the deadline, but the client must receive a
 * status instead.
 */
final class CallTracer extends ServerStreamTracer {
    private static final Context.Key<CallTracer> KEY = Context.key("quoin-course");
    private static final Metadata.Key<String> TIMEOUT =
            Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);

    private final @Nullable String timeout;
    private volatile @Nullable Status end;

    private CallTracer(@Nullable String timeout) {
        this.timeout = timeout;
    }

    static final class Watcher extends Factory {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            String timeout = headers.get(TIMEOUT);
            headers.discardAll(TIMEOUT);
            return new CallTracer(timeout);
        }
    }

    /** Returns the tracer of the call that is being opened. */
    static CallTracer current() {
        return KEY.get();
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(KEY, this);
    }

    @Override
    public void streamClosed(Status status) {
        end = status;
    }

    /** Returns the value of the timeout header, or null if there is none. */
    @Nullable
    String timeout() {
        return timeout;
    }

    /** Returns the final status, or null while the call is active. */
    @Nullable
    Status end() {
        return end;
    }
}
