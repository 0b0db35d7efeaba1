package dev.quoin.core.corruption;

import java.time.Duration;

/**
 * Options for the corruption checks.
 *
 * @param atCompactions the interval at which the leader compares hashes at the last compaction; zero disables it
 * @param atPresent the interval at which the leader compares hashes at its current revision; zero disables it
 * @param initial whether a member compares its data with its peers' before it participates
 */
public record CorruptionOptions(Duration atCompactions, Duration atPresent, boolean initial) {
    /** The default options. */
    public static final CorruptionOptions DEFAULT = new CorruptionOptions(Duration.ofMinutes(1), Duration.ZERO);

    /** Creates options without the initial check. */
    public CorruptionOptions(Duration atCompactions, Duration atPresent) {
        this(atCompactions, atPresent, false);
    }
}
