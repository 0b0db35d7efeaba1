package dev.quoin.ctl.client;

import com.google.protobuf.Message;
import dev.quoin.cli.text.Raw;
import dev.quoin.protocol.method.EtcdMethods;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Prints the TLS error of a channel that cannot connect, at most once. Calls wait for a connection, so they would only
 * time out or hang. Thread-safe.
 */
final class HandshakeWarning {
    /** Leaves time to reconnect, because a member accepts some certificates only at the second attempt. */
    private static final long DELAY_SECONDS = 4;

    private final ManagedChannel channel;
    private final List<String> endpoints;
    private final AtomicBoolean printed = new AtomicBoolean();

    HandshakeWarning(ManagedChannel channel, List<String> endpoints) {
        this.channel = channel;
        this.endpoints = endpoints;
    }

    /** Checks the channel periodically, for commands without a deadline. Cancel the result to stop. */
    Future<?> watch() {
        return Channels.repeat(this::printIfFailing, DELAY_SECONDS);
    }

    /** Reads the last connection error, which grpc-java reveals only to a call that does not wait. Never blocks. */
    void printIfFailing() {
        if (channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE) {
            return;
        }
        ClientCall<Message, Message> call =
                channel.newCall(Methods.descriptor(EtcdMethods.KV_RANGE), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        String reason = reason(status.getCause());
                        if (reason != null && !printed.getAndSet(true)) {
                            System.err.println("Warning: TLS handshake with " + String.join(" or ", endpoints)
                                    + " failed: " + reason);
                        }
                    }
                },
                new Metadata());
        call.cancel("no request follows", null);
    }

    private static @Nullable String reason(@Nullable Throwable failure) {
        String reason = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                String message = Raw.ofText(String.valueOf(cause.getMessage()));
                return message.contains("unknown authority") ? message + "; check --cacert" : message;
            }
            if (cause instanceof NotSslRecordException) {
                return "tls: first record does not look like a TLS handshake; check the scheme (http or https)";
            }
            if (reason == null && cause instanceof SSLException) {
                reason = Raw.ofText(String.valueOf(cause.getMessage()));
            }
        }
        return reason != null && reason.contains("Received fatal alert")
                ? reason + "; check --cert, --key and the member's log"
                : reason;
    }
}
