package dev.quoin.core.rpc;

import dev.quoin.api.host.Clock;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Recognizes a client that has no other member for its watch. Its library reopens the refused stream on the same
 * connection without a pause, and without telling the application. Thread-safe.
 */
final class RefusedStreams {
    private static final int MAX_CONNECTIONS = 4096;

    /** etcd's Go client waits at most 100 ms between attempts. */
    private static final long MAX_GAP_NANOS = 500_000_000L;

    private static final long PERSISTENT_NANOS = 3_000_000_000L;

    private final Clock clock;
    private final SequencedMap<String, Series> byAddress = new LinkedHashMap<>();

    private record Series(long first, long last) {}

    RefusedStreams(Clock clock) {
        this.clock = clock;
    }

    /** Records a refusal, and returns true if the connection has been refused again and again for some seconds. */
    synchronized boolean keepsReturning(String address) {
        long now = clock.nanoTime();
        Series known = byAddress.get(address);
        long first = known == null || now - known.last > MAX_GAP_NANOS ? now : known.first;
        byAddress.putLast(address, new Series(first, now));
        if (byAddress.size() > MAX_CONNECTIONS) {
            byAddress.pollFirstEntry();
        }
        return now - first >= PERSISTENT_NANOS;
    }
}
