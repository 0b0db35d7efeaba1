package dev.quoin.tests.torture.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * A PostgreSQL proxy that fails each connection at a random message. It knows the framing of the wire protocol, but no
 * statement, so it reaches every point of any client's conversation. It declines TLS. Thread-safe.
 */
public final class FailingProxy implements AutoCloseable {
    /** A member exchanges about this many messages before it can use a connection. */
    private static final int EARLY_MESSAGES = 200;

    /** This is many times the length of an append or a read, so each of their messages is equally likely to be hit. */
    private static final int MAX_MESSAGES = 800;

    private final ServerSocket listener;
    private final InetSocketAddress database;
    private final Consumer<String> failures;
    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();

    /**
     * Starts the proxy.
     *
     * @param random belongs to the proxy afterwards
     * @param failures receives a description of each failure, on any thread
     */
    public FailingProxy(
            InetSocketAddress address, InetSocketAddress database, SplittableRandom random, Consumer<String> failures) {
        this.database = database;
        this.failures = failures;
        try {
            listener = new ServerSocket();
            listener.bind(address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(() -> accept(random));
    }

    private void accept(SplittableRandom random) {
        try {
            while (true) {
                Socket client = listener.accept();
                ProxiedConnection connection = new ProxiedConnection(client, plan(random), failures);
                connections.add(connection);
                Thread.startVirtualThread(() -> {
                    connection.relay(database);
                    connections.remove(connection);
                });
            }
        } catch (IOException e) {
            // The proxy is closed.
            connections.forEach(ProxiedConnection::close);
        }
    }

    private static ProxiedConnection.Failure plan(SplittableRandom random) {
        int message = random.nextInt(random.nextInt(5) == 0 ? EARLY_MESSAGES : MAX_MESSAGES);
        return new ProxiedConnection.Failure(message, random.nextBoolean(), random.nextInt(3) > 0);
    }

    /** Stops listening, and closes all connections. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        connections.forEach(ProxiedConnection::close);
    }
}
