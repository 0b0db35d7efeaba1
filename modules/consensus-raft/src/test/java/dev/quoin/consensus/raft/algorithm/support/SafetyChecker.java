package dev.quoin.consensus.raft.algorithm.support;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the safety properties that a group must keep under any fault. */
final class SafetyChecker {
    private final Map<Long, RaftNode> leaders = new HashMap<>();
    private final Map<Long, Entry> applied = new HashMap<>();
    private final Map<Long, Long> asked = new HashMap<>();
    private long highest = 1;

    /** Checks that each term has at most one leader, and that a restarted member does not lead the same term again. */
    void role(RaftNode node) {
        if (node.role() == Role.LEADER) {
            RaftNode other = leaders.putIfAbsent(node.term(), node);
            if (other != null && other != node) {
                throw new AssertionError(
                        "term %d was won twice, by %d and by %d".formatted(node.term(), other.id(), node.id()));
            }
        }
    }

    /** Checks that all members apply the same entry at each index. */
    void applied(List<Entry> entries) {
        for (Entry entry : entries) {
            Entry other = applied.putIfAbsent(entry.index(), entry);
            if (other != null && (other.term() != entry.term() || other.data() != entry.data())) {
                throw new AssertionError("applied differently at one index: %s and %s".formatted(entry, other));
            }
            highest = Math.max(highest, entry.index());
        }
    }

    /** Records a read request, which must see every entry that any member has applied so far. */
    void onRead(long id) {
        asked.put(id, highest);
    }

    /** Checks the index of a confirmed read. */
    void readServed(ReadState read) {
        long needed = asked.get(read.requestId());
        if (read.index() < needed) {
            throw new AssertionError(
                    "read index %d is below the earlier applied index %d".formatted(read.index(), needed));
        }
    }

    long applied() {
        return applied.size();
    }
}
