package dev.quoin.node.check;

import dev.quoin.api.host.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures for how long conditions have held at every run of a check. A long gap between two runs counts only in part,
 * so that a pause of this process does not make a fault look old. Not thread-safe.
 */
final class Streaks<K> {
    private static final long MAX_STEP_NANOS = 2 * HealthChecks.INTERVAL_NANOS;

    private final Clock clock;
    private Map<K, Duration> ages = Map.of();
    private long lastNanos;

    Streaks(Clock clock) {
        this.clock = clock;
    }

    /** Records the conditions that hold now, and returns the age of each in the same order. */
    Map<K, Duration> update(Collection<K> holding) {
        long now = clock.nanoTime();
        long step = Math.min(now - lastNanos, MAX_STEP_NANOS);
        lastNanos = now;
        Map<K, Duration> next = new LinkedHashMap<>();
        for (K key : holding) {
            Duration before = ages.get(key);
            next.put(key, before == null ? Duration.ZERO : before.plusNanos(step));
        }
        ages = next;
        return next;
    }

    /** Records whether the only condition holds now, and returns its age if that is at least {@code minimum}. */
    Optional<Duration> lasted(K key, boolean holds, Duration minimum) {
        return Optional.ofNullable(update(holds ? List.of(key) : List.of()).get(key))
                .filter(age -> age.compareTo(minimum) >= 0);
    }
}
