package dev.quoin.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The two ports of a node on the loopback.
 *
 * @param client where clients are served
 * @param peer where members talk to each other
 */
public record Ports(int client, int peer) {
    private static final int FIRST_PORT = 10_000;
    /** From here on Linux chooses ports for outgoing connections. */
    private static final int EPHEMERAL_PORTS = 32_768;

    /** A port stays unbound until its server starts, so a successful bind does not prove that it is unassigned. */
    private static final Set<Integer> ASSIGNED = ConcurrentHashMap.newKeySet();

    /** Two ports that nobody listens on at this moment. Both are held until both are known, so that they differ. */
    public static Ports free() {
        try (ServerSocket first = bind();
                ServerSocket second = bind()) {
            return new Ports(first.getLocalPort(), second.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String clientEndpoint() {
        return "127.0.0.1:" + client;
    }

    public String clientUrl() {
        return "http://" + clientEndpoint();
    }

    public String peerUrl() {
        return "http://127.0.0.1:" + peer;
    }

    /** Takes a port that the system gives to no outgoing connection, so that it is still free when a node wants it. */
    private static ServerSocket bind() throws IOException {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(FIRST_PORT, EPHEMERAL_PORTS);
            if (ASSIGNED.size() > (EPHEMERAL_PORTS - FIRST_PORT) / 2) {
                ASSIGNED.clear();
            }
            if (!ASSIGNED.add(port)) {
                continue;
            }
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (BindException taken) {
                // Another one will do.
            }
        }
    }
}
