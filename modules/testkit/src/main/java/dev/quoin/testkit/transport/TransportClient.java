package dev.quoin.testkit.transport;

import dev.quoin.api.transport.MethodKind;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client that opens one connection to the transport under test. The client is built on an independent implementation
 * of the protocol, if such an implementation exists. Thread-safe.
 */
public interface TransportClient extends AutoCloseable {
    /**
     * Starts a call.
     *
     * @param method the full method name
     * @param headers the headers, by lower-case name
     * @param deadline the client's timeout, or null
     */
    ClientCall call(String method, MethodKind kind, Map<String, String> headers, @Nullable Duration deadline);

    /** Closes the connection immediately. */
    @Override
    void close();

    /** The client's side of a call. */
    interface ClientCall {
        /** Sends a message. */
        void send(byte[] message);

        /** Signals that no more messages will be sent. */
        void halfClose();

        /** Cancels the call. */
        void cancel();

        /** Requests one message and waits for it. Returns null if the call ends instead. */
        byte @Nullable [] read() throws InterruptedException;

        /** Waits for the call to end and returns its outcome. */
        Outcome outcome() throws InterruptedException;
    }

    /** Creates clients. */
    interface Factory {
        /** Returns a client that connects to this address on first use. */
        TransportClient connect(InetSocketAddress address);
    }
}
