package dev.quoin.consensus.raft.runtime;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A map of each follower's match index. An instance is created in almost every round but is rarely read, so the map
 * entries are built only on access.
 */
final class MatchIndexes extends AbstractMap<Long, Long> {
    private final long ownId;
    private final long[] pairs;

    /**
     * Creates the view.
     *
     * @param pairs alternating member IDs and indexes, including the leader; must not be modified afterwards
     */
    MatchIndexes(long ownId, long[] pairs) {
        this.ownId = ownId;
        this.pairs = pairs;
    }

    /** Returns true if the given member IDs and indexes equal those from which this map was created. */
    boolean isOf(long[] others) {
        return Arrays.equals(pairs, others);
    }

    @Override
    public Set<Map.Entry<Long, Long>> entrySet() {
        Map<Long, Long> indexes = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i] != ownId) {
                indexes.put(pairs[i], pairs[i + 1]);
            }
        }
        return indexes.entrySet();
    }
}
