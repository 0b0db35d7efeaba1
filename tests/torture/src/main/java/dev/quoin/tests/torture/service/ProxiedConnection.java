package dev.quoin.tests.torture.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * One connection through a {@link FailingProxy}. Each direction has a thread. A thread holds a stream's lock while it
 * writes a message, so an injected error never lands inside another message.
 */
final class ProxiedConnection {
    /** The codes of SSLRequest and GSSENCRequest. */
    private static final Set<Integer> ENCRYPTION_REQUESTS = Set.of(80_877_103, 80_877_104);

    /** Pgpool-II sends this when it loses the database. */
    private static final byte[] FATAL = error("SFATAL\0CXX000\0Munable to read data from DB node 0\0\0");

    private static final int CONNECT_TIMEOUT_MILLIS = 5000;

    private final Socket client;
    private final Socket server = new Socket();
    private final Failure failure;
    private final Consumer<String> failures;
    private final AtomicInteger messages = new AtomicInteger();

    /**
     * The way in which a connection ends.
     *
     * @param message the number of earlier messages, in both directions
     * @param forwards true to fail after that message, and false to fail before it
     * @param sendsError true to send the client an error before the connection closes
     */
    record Failure(int message, boolean forwards, boolean sendsError) {}

    ProxiedConnection(Socket client, Failure failure, Consumer<String> failures) {
        this.client = client;
        this.failure = failure;
        this.failures = failures;
    }

    /** Relays messages until the failure, or until one side closes the connection. */
    void relay(InetSocketAddress database) {
        try {
            server.connect(database, CONNECT_TIMEOUT_MILLIS);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Side clientSide = new Side(client);
            Side serverSide = new Side(server);
            Thread responses = Thread.startVirtualThread(() -> relayResponses(serverSide, clientSide));
            relayRequests(clientSide, serverSide);
            responses.join();
        } catch (IOException | InterruptedException e) {
            // The database is unreachable, or the proxy is closed.
        } finally {
            close();
        }
    }

    private void relayRequests(Side from, Side to) {
        try {
            byte[] startup = from.read(0);
            while (ENCRYPTION_REQUESTS.contains(ByteBuffer.wrap(startup).getInt(Integer.BYTES))) {
                from.write(new byte[] {'N'}, true);
                startup = from.read(0);
            }
            boolean open = pass(startup, "request", from, to, from);
            while (open) {
                open = pass(from.read(1), "request", from, to, from);
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
        try {
            // A close could reset the connection, and the database might then not execute the requests that it has got.
            to.write(new byte[0], true);
            server.shutdownOutput();
        } catch (IOException e) {
            close();
        }
    }

    private void relayResponses(Side from, Side to) {
        try {
            // After the failure, the responses are discarded until the database closes the connection.
            while (true) {
                var _ = pass(from.read(1), "response", from, to, to);
            }
        } catch (IOException e) {
            close();
        }
    }

    /** Forwards a message, unless the connection fails before it. Returns false once it has failed. */
    private boolean pass(byte[] message, String kind, Side from, Side to, Side clientSide) throws IOException {
        int remaining = failure.message - messages.getAndIncrement();
        if (remaining > 0) {
            to.write(message, from.isDrained());
        } else if (remaining == 0) {
            to.write(failure.forwards ? message : new byte[0], true);
            failures.accept((failure.sendsError ? "FATAL XX000" : "cut")
                    + (failure.forwards ? " after a " : " before a ")
                    + kind);
            clientSide.end(failure.sendsError ? FATAL : new byte[0]);
        }
        return remaining > 0;
    }

    void close() {
        for (Socket socket : List.of(client, server)) {
            try {
                socket.close();
            } catch (IOException e) {
                // The socket is discarded either way.
            }
        }
    }

    private static byte[] error(String fields) {
        return ByteBuffer.allocate(1 + Integer.BYTES + fields.length())
                .put((byte) 'E')
                .putInt(Integer.BYTES + fields.length())
                .put(fields.getBytes(US_ASCII))
                .array();
    }

    /** The streams of one socket. */
    private static final class Side {
        private final Socket socket;
        private final DataInputStream in;
        private final OutputStream out;

        Side(Socket socket) throws IOException {
            this.socket = socket;
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            out = new BufferedOutputStream(socket.getOutputStream());
        }

        /** Reads a whole message. Its length follows its type, which the messages that open a connection lack. */
        byte[] read(int typeBytes) throws IOException {
            byte[] type = in.readNBytes(typeBytes);
            int length = in.readInt();
            ByteBuffer message =
                    ByteBuffer.allocate(typeBytes + length).put(type).putInt(length);
            in.readFully(message.array(), message.position(), message.remaining());
            return message.array();
        }

        boolean isDrained() throws IOException {
            return in.available() == 0;
        }

        synchronized void write(byte[] bytes, boolean flush) throws IOException {
            if (!socket.isOutputShutdown()) {
                out.write(bytes);
                if (flush) {
                    out.flush();
                }
            }
        }

        /** Sends the last bytes. Later writes are discarded. */
        synchronized void end(byte[] last) throws IOException {
            write(last, true);
            socket.shutdownOutput();
        }
    }
}
