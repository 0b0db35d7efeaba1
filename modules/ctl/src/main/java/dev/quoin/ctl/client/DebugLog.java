package dev.quoin.ctl.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Logs requests and connection states to standard error for {@code --debug}. Messages and headers are never logged,
 * because they contain passwords, tokens and values.
 */
final class DebugLog implements ClientInterceptor {

    /** Logs the state of a channel and every later change, until the channel is closed. */
    static void follow(ManagedChannel channel, List<String> endpoints) {
        ConnectivityState state = channel.getState(false);
        if (state != ConnectivityState.SHUTDOWN) {
            log("connection to " + String.join(",", endpoints) + ": " + state);
            channel.notifyWhenStateChanged(state, () -> follow(channel, endpoints));
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                long started = System.nanoTime();
                log(method.getFullMethodName() + " started");
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                Object address = getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
                                log(method.getFullMethodName() + " ended with " + status.getCode() + " after "
                                        + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started) + " ms"
                                        + (address == null ? "" : " at " + address));
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private static void log(String line) {
        System.err.println("debug: " + line);
    }
}
