package dev.quoin.api.support;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a gRPC client away from this member for a moment. After GOAWAY, a client reconnects at once, and uses its other
 * endpoints until the server has sent SETTINGS on the new connection. A transport therefore delays one new connection
 * from each host whose connection it has drained. Probes and other new clients are not delayed. Thread-safe.
 */
public final class ReconnectPauses {
    /** Shorter than a Kubernetes probe's timeout of 1 s, in case a probe is taken for the returning client. */
    private static final long PAUSE_NANOS = 800_000_000L;

    /** Limits the rate of handshakes, because all members drain connections while the cluster has no majority. */
    private static final int MAX_PAUSES = 256;

    /** A watch keeps its drained connection open, so their number needs a limit. */
    private static final int MAX_DRAINING = 1024;

    private final Deque<Pause> pauses = new ArrayDeque<>();
    private int draining;

    private static final class Pause {
        final Object host;
        final long end;
        boolean isTaken;

        Pause(Object host, long end) {
            this.host = host;
            this.end = end;
        }
    }

    /**
     * Begins a pause, and returns true if the transport should now drain the client's connection. It must then call
     * {@link #drained} when that connection closes.
     */
    public synchronized boolean begin(@Nullable SocketAddress client, long nowNanos) {
        expire(nowNanos);
        if (!(client instanceof InetSocketAddress inet) || pauses.size() >= MAX_PAUSES || draining >= MAX_DRAINING) {
            return false;
        }
        pauses.add(new Pause(inet.getAddress(), nowNanos + PAUSE_NANOS));
        draining++;
        return true;
    }

    /** Records that a drained connection has closed. */
    public synchronized void drained() {
        draining--;
    }

    /** Returns the time for which a new connection must wait, which is usually 0. */
    public synchronized long delayNanos(@Nullable SocketAddress client, long nowNanos) {
        expire(nowNanos);
        for (Pause pause : pauses.reversed()) {
            if (!pause.isTaken && client instanceof InetSocketAddress inet && pause.host.equals(inet.getAddress())) {
                pause.isTaken = true;
                return pause.end - nowNanos;
            }
        }
        return 0;
    }

    private void expire(long nowNanos) {
        while (!pauses.isEmpty() && pauses.getFirst().end - nowNanos <= 0) {
            pauses.removeFirst();
        }
    }
}
