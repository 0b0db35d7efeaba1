package dev.quoin.consensus.raft.runtime.member;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The active configuration at each index to which the log may still be compacted. Owned by the raft thread. */
public final class ConfHistory {
    private final TreeMap<Long, ConfState> since = new TreeMap<>();

    public void put(long index, ConfState state) {
        since.put(index, state);
    }

    /** Returns the configuration at an applied index, or null if the history does not reach back that far. */
    public @Nullable ConfState at(long index) {
        Map.Entry<Long, ConfState> entry = since.floorEntry(index);
        return entry == null ? null : entry.getValue();
    }

    /** Discards the configurations that were active only before the given index. */
    public void forgetBefore(long index) {
        Long floor = since.floorKey(index);
        if (floor != null) {
            since.headMap(floor, false).clear();
        }
    }
}
