package dev.quoin.net.listen;

import dev.quoin.net.protocol.RemoteEnd;
import dev.quoin.net.tls.TlsFailure;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the hosts whose TLS handshakes have recently failed in this process, for the health checks. A connection
 * that closes or stays silent, as that of a port probe does, is not recorded. Thread-safe.
 */
public final class RefusedHandshakes {
    private static final int MAX_HOSTS = 64;
    private static final int MAX_REASON_LENGTH = 300;

    /** gRPC clients retry at least this often. */
    private static final long MAX_GAP_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** Guarded by itself, and ordered by the time of the last refusal. */
    private static final LinkedHashMap<List<String>, Series> RECENT = new LinkedHashMap<>();

    /**
     * The refusals of one host on one port.
     *
     * @param port {@code client}, {@code peer} or {@code metrics}
     * @param reason the reason for the last refusal
     * @param lastNanos the value of {@link System#nanoTime} at the last refusal
     */
    public record Series(String port, String host, String reason, long count, long lastNanos) {}

    private RefusedHandshakes() {}

    /** Records the failure of a connection, if TLS has rejected it. */
    static void failed(String port, Channel channel, Throwable cause) {
        String reason = TlsFailure.reason(cause);
        // A member that looks for etcd tries other protocols on its peers' ports.
        boolean isPeerProbe = port.equals("peer") && TlsFailure.NOT_TLS.equals(reason);
        if (reason != null && !isPeerProbe && !(cause instanceof SslHandshakeTimeoutException)) {
            refused(port, channel, reason);
        }
    }

    static void refused(String port, Channel channel, String reason) {
        String host = channel.remoteAddress() instanceof InetSocketAddress remote
                ? RemoteEnd.host(remote.getAddress())
                : RemoteEnd.address(channel);
        String shown = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
        long now = System.nanoTime();
        synchronized (RECENT) {
            Series before = RECENT.remove(List.of(port, host));
            long count = before == null || now - before.lastNanos > MAX_GAP_NANOS ? 1 : before.count + 1;
            RECENT.put(List.of(port, host), new Series(port, host, shown, count, now));
            if (RECENT.size() > MAX_HOSTS) {
                RECENT.pollFirstEntry();
            }
        }
    }

    /** Returns the series whose last refusal is at most 2 minutes old. */
    public static List<Series> recent() {
        long now = System.nanoTime();
        synchronized (RECENT) {
            return RECENT.values().stream()
                    .filter(series -> now - series.lastNanos <= MAX_GAP_NANOS)
                    .toList();
        }
    }
}
