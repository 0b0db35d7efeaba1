package dev.quoin.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;

/**
 * Allocates free local ports. Ports must be known before a node starts, because members advertise their URLs to peers
 * and clients. Within this process, an allocated port is not handed out again until it is released.
 */
final class Ports {
    private static final Set<Integer> GIVEN = new HashSet<>();

    private Ports() {}

    /** Returns the given port, or allocates a free one if it is 0. */
    static synchronized int of(int wanted) {
        if (wanted != 0) {
            return wanted;
        }
        while (true) {
            try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                if (GIVEN.add(probe.getLocalPort())) {
                    return probe.getLocalPort();
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot allocate a free local port", e);
            }
        }
    }

    /** Makes the ports available for allocation again. */
    static synchronized void release(Set<Integer> ports) {
        GIVEN.removeAll(ports);
    }
}
