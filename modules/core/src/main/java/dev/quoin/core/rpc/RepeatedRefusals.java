package dev.quoin.core.rpc;

import dev.quoin.api.host.Clock;
import dev.quoin.core.caller.Hosts;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Limits how often a member sends the same attempt elsewhere. etcd's Go client retries a watch, and the login before
 * it, without end and without telling the application. An attempt that succeeds on another member does not return, so
 * only a client that keeps reaching this member gets a final error. Thread-safe.
 */
final class RepeatedRefusals {
    private static final int MAX_ATTEMPTS = 4096;

    /** Each refusal drains its connection. Concurrent calls on one connection count once. */
    private static final int MAX_CONNECTIONS = 3;

    /** Applies if a transport cannot drain the connection. */
    private static final int MAX_REFUSALS = 64;

    /** Keeps unrelated attempts from adding up. It is far longer than the Go client's pause between retries. */
    private static final long EXPIRY_NANOS = 30_000_000_000L;

    private final Clock clock;
    private final SequencedMap<Attempt, Count> counts = new LinkedHashMap<>();

    private record Attempt(String host, int fingerprint) {}

    private record Count(String address, int connections, int refusals, long at) {}

    RepeatedRefusals(Clock clock) {
        this.clock = clock;
    }

    /** Records a refusal, and returns true if it must be final. */
    synchronized boolean isLast(String address, int fingerprint) {
        long now = clock.nanoTime();
        while (!counts.isEmpty()
                && (counts.size() >= MAX_ATTEMPTS || now - counts.firstEntry().getValue().at > EXPIRY_NANOS)) {
            counts.pollFirstEntry();
        }
        Attempt attempt = attempt(address, fingerprint);
        Count old = counts.getOrDefault(attempt, new Count(address, 1, 0, now));
        Count count =
                new Count(address, old.connections + (old.address.equals(address) ? 0 : 1), old.refusals + 1, now);
        counts.putLast(attempt, count);
        return count.connections >= MAX_CONNECTIONS || count.refusals >= MAX_REFUSALS;
    }

    synchronized void forget(String address, int fingerprint) {
        counts.remove(attempt(address, fingerprint));
    }

    private static Attempt attempt(String address, int fingerprint) {
        return new Attempt(Hosts.of(address), fingerprint);
    }
}
