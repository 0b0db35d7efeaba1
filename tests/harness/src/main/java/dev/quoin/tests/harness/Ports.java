package dev.quoin.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Deque;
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

    private static final int MAX_RESERVATIONS = 1000;

    /**
     * The UDP sockets that reserve the most recently assigned port numbers. A TCP port is unbound before its server
     * starts and during restarts, so a successful bind does not prove that it is available. A UDP socket with the same
     * number is visible to every test process, and does not affect the server.
     */
    private static final Deque<DatagramSocket> RESERVATIONS = new ArrayDeque<>();

    /** Returns two distinct ports that are currently free. */
    public static Ports free() {
        return new Ports(reserve(), reserve());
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
     * Reserves a port below the ephemeral range. Outgoing connections use only ephemeral ports, so none of them can
     * take this port before the node starts.
     */
    private static synchronized int reserve() {
        while (true) {
            if (RESERVATIONS.size() == MAX_RESERVATIONS) {
                RESERVATIONS.remove().close();
            }
            int port = ThreadLocalRandom.current().nextInt(FIRST_PORT, EPHEMERAL_PORTS);
            try {
                RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (BindException taken) {
                // Try another port.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
