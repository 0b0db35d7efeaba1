package dev.quoin.tests.cluster.operations;

import dev.quoin.tests.harness.Poll;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards a machine's public port to its member's peer port. While it is blocked, the kernel refuses new dials. */
final class Firewall {
    private static final Duration BIND_TIMEOUT = Duration.ofSeconds(30);

    private final int target;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private ServerSocket listener;
    private CompletableFuture<Void> accepting;

    Firewall(int target) {
        this.target = target;
    }

    void open(int port) {
        if (listener != null) {
            return;
        }
        // A process that another thread is starting holds a copy of the closed socket until it has executed.
        ServerSocket opened = Poll.untilSuccess(
                "port " + port, BIND_TIMEOUT, () -> new ServerSocket(port, 64, InetAddress.getLoopbackAddress()));
        listener = opened;
        accepting = CompletableFuture.runAsync(() -> accept(opened), Thread::startVirtualThread);
    }

    void blockNew() {
        if (listener != null) {
            close(listener);
            // The port stays bound until its thread has left the accept call.
            accepting.join();
            listener = null;
        }
    }

    void blockAll() {
        blockNew();
        connections.forEach(Firewall::close);
    }

    private void accept(ServerSocket server) {
        try {
            while (true) {
                Socket from = server.accept();
                connections.add(from);
                Thread.startVirtualThread(() -> forward(from));
            }
        } catch (IOException e) {
            // The port is blocked.
        }
    }

    private void forward(Socket from) {
        try (from;
                Socket to = new Socket(InetAddress.getLoopbackAddress(), target)) {
            Thread.startVirtualThread(() -> copy(to, from));
            copy(from, to);
        } catch (IOException e) {
            // The member does not listen yet.
        } finally {
            connections.remove(from);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has closed, so close the other too.
        }
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
