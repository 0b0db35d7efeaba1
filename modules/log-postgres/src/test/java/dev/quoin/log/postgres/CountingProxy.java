package dev.quoin.log.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A proxy that counts round trips: the requests that follow a response on their connection. */
final class CountingProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicInteger roundTrips = new AtomicInteger();
    private final URI database;

    CountingProxy(String endpoint) throws IOException {
        database = URI.create("//" + endpoint);
        Thread.startVirtualThread(this::accept);
    }

    String endpoint() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    int roundTrips() {
        return roundTrips.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(database.getHost(), database.getPort());
                AtomicBoolean responded = new AtomicBoolean();
                Thread.startVirtualThread(() -> forward(server, client, () -> responded.set(true)));
                Thread.startVirtualThread(
                        () -> forward(client, server, () -> roundTrips.addAndGet(responded.getAndSet(false) ? 1 : 0)));
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    private static void forward(Socket from, Socket to, Runnable received) {
        byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int length = from.getInputStream().read(buffer);
                    length > 0;
                    length = from.getInputStream().read(buffer)) {
                received.run();
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
