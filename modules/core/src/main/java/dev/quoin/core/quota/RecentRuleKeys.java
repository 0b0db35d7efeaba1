package dev.quoin.core.quota;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.quoin.api.host.Clock;
import dev.quoin.core.store.KeyRange;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * The keys of the client limits that were written in the last 5 s. A deletion that a member had admitted before can
 * remove a new rule. The key then stays reserved, so that such deletions drain and the rule's next put survives.
 * Thread-safe.
 */
public final class RecentRuleKeys {
    private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Clock clock;

    /** The time of each key's last put, oldest first. */
    @GuardedBy("this")
    private final SequencedMap<ByteString, Long> writtenAt = new LinkedHashMap<>();

    /** Written under the lock. Lets deletions avoid the lock. */
    private volatile boolean isEmpty = true;

    RecentRuleKeys(Clock clock) {
        this.clock = clock;
    }

    synchronized void add(ByteString key) {
        writtenAt.putLast(key, clock.nanoTime());
        if (writtenAt.size() > StoredLimits.MAX_RULES) {
            writtenAt.pollFirstEntry();
        }
        isEmpty = false;
    }

    /** Ends the reservation of a rule that an operator has removed. */
    public synchronized void remove(ByteString key) {
        writtenAt.remove(key);
    }

    boolean isEmpty() {
        return isEmpty;
    }

    synchronized boolean anyIn(KeyRange range) {
        long now = clock.nanoTime();
        writtenAt.values().removeIf(time -> now - time > RETENTION_NANOS);
        isEmpty = writtenAt.isEmpty();
        return writtenAt.keySet().stream().anyMatch(key -> range.contains(key.toByteArray()));
    }
}
