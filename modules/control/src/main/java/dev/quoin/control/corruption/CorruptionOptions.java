package dev.quoin.control.corruption;

import java.time.Duration;

/**
 * Options for the corruption checks.
 *
 * @param atCompactions how often the leader compares the members' hashes for the last compaction; zero disables this
 *     check
 * @param atPresent how often the leader compares the members' hashes at its current revision; zero disables this check
 * @param initial whether a starting member compares its data with that of its peers before it rejoins the cluster
 */
public record CorruptionOptions(Duration atCompactions, Duration atPresent, boolean initial) {
    /** The default options. */
    public static final CorruptionOptions DEFAULT = new CorruptionOptions(Duration.ofMinutes(1), Duration.ofMinutes(5));

    /** Creates options without the initial check. */
    public CorruptionOptions(Duration atCompactions, Duration atPresent) {
        this(atCompactions, atPresent, false);
    }
}
