package dev.quoin.tests.robustness.matrix;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;

/**
 * A proxy for one loopback connection. It passes on only the beginning of the server's output, and then stops reading.
 * This makes any client stall in the same way.
 */
final class Tap implements AutoCloseable {
    private static final int PASSED_BYTES = 96 << 10;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final int PAUSE_MILLIS = 20;

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Socket server = new Socket();
    private final CompletableFuture<Void> requested = new CompletableFuture<>();
    private final CompletableFuture<Void> stalled = new CompletableFuture<>();

    Tap(int serverPort) throws IOException {
        server.setReceiveBufferSize(BUFFER_BYTES);
        server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort));
        Thread.startVirtualThread(this::serve);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Completes when the proxy has stopped reading. */
    CompletableFuture<Void> stalled() {
        return stalled;
    }

    /** Completes when the client has sent its request, as far as a pause in its output shows that. */
    CompletableFuture<Void> requested() {
        return requested;
    }

    private void passRequest(Socket client) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int read = 0; read >= 0; ) {
            try {
                read = client.getInputStream().read(buffer);
                server.getOutputStream().write(buffer, 0, Math.max(0, read));
                client.setSoTimeout(requested.isDone() ? 0 : PAUSE_MILLIS);
            } catch (SocketTimeoutException e) {
                requested.complete(null);
                client.setSoTimeout(0);
            }
        }
    }

    private void serve() {
        try (Socket client = listener.accept()) {
            InputStream responses = server.getInputStream();
            OutputStream toClient = client.getOutputStream();
            Thread.startVirtualThread(() -> passBeginning(responses, toClient));
            passRequest(client);
        } catch (IOException e) {
            // The proxy was closed, or one side has disconnected.
            stalled.complete(null);
        }
    }

    private void passBeginning(InputStream from, OutputStream to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            for (int passed = 0, read = 0; passed < PASSED_BYTES && read >= 0; read = from.read(buffer)) {
                to.write(buffer, 0, read);
                passed += read;
            }
            stalled.complete(null);
        } catch (IOException e) {
            stalled.complete(null);
        }
    }

    /** Disconnects from the server. */
    @Override
    public void close() throws IOException {
        listener.close();
        server.close();
    }
}
