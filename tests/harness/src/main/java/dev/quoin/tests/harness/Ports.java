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
 * A node's two loopback ports.
 *
 * @param client the client port
 * @param peer the peer port
 */
public record Ports(int client, int peer) {
    private static final int FIRST_PORT = 10_000;
    /** The start of Linux's ephemeral port range. */
    private static final int EPHEMERAL_PORTS = 32_768;

    /**
     * The ports that this class has already handed out. Such a port stays unbound until its server starts, so a
     * successful bind alone does not prove that a port is available.
     */
    private static final Set<Integer> ASSIGNED = ConcurrentHashMap.newKeySet();

    /** Returns two distinct ports that are currently free. */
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

    /**
     * Binds a port below the ephemeral range. Outgoing connections use only ephemeral ports, so none of them can take
     * this port before the node starts.
     */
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
                // Try another port.
            }
        }
    }
}
