package dev.quoin.core.rpc;

import dev.quoin.api.host.Clock;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Recognizes a client that has no other member for its watch. Its library repeats the same request on the same
 * connection without a pause, and without telling the application. Thread-safe.
 */
final class RefusedStreams {
    private static final int MAX_WATCHES = 4096;

    /** etcd's Go client waits at most 100 ms between attempts. */
    private static final long MAX_GAP_NANOS = 250_000_000L;

    private static final long PERSISTENT_NANOS = 3_000_000_000L;

    private final Clock clock;
    private final SequencedMap<Watch, Series> refusals = new LinkedHashMap<>();

    private record Watch(String address, int requestHash) {}

    private record Series(long first, long last) {}

    RefusedStreams(Clock clock) {
        this.clock = clock;
    }

    /** Records a refusal, and returns true if the request has been refused again and again for some seconds. */
    synchronized boolean keepsReturning(String address, ByteBuffer request) {
        Watch watch = new Watch(address, request.hashCode());
        long now = clock.nanoTime();
        Series known = refusals.get(watch);
        long first = known == null || now - known.last > MAX_GAP_NANOS ? now : known.first;
        refusals.putLast(watch, new Series(first, now));
        if (refusals.size() > MAX_WATCHES) {
            refusals.pollFirstEntry();
        }
        return now - first >= PERSISTENT_NANOS;
    }
}
