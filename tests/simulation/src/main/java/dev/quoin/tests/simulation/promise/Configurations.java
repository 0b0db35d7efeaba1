package dev.quoin.tests.simulation.promise;

import dev.quoin.api.consensus.Membership;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The voters of a cluster after each membership change that any member has applied. */
final class Configurations {

    private final NavigableMap<Long, List<Long>> voters = new TreeMap<>();

    /** @param isInitial true if no earlier configuration has ever formed a quorum */
    void record(long index, Membership membership, boolean isInitial) {
        if (membership.voters().isEmpty() || !voters.isEmpty() && index <= voters.lastKey()) {
            return;
        }
        if (isInitial) {
            voters.clear();
        }
        voters.put(index, membership.voters().stream().sorted().toList());
    }

    boolean isEmpty() {
        return voters.isEmpty();
    }

    /** Returns the configurations that a Raft leader can use: it is at most one change behind. */
    List<List<Long>> lastTwo() {
        return voters.descendingMap().values().stream().limit(2).toList();
    }

    /** Returns the configuration at an index, and all later ones. */
    Collection<List<Long>> since(long index) {
        Long first = voters.floorKey(index);
        return voters.tailMap(first == null ? 0 : first, true).values();
    }
}
