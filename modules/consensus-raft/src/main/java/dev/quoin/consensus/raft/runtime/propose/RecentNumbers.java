package dev.quoin.consensus.raft.runtime.propose;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Remembers the numbers of recently forwarded proposals, so that a duplicated message is not proposed twice. */
final class RecentNumbers {
    private static final int MAX = 4096;

    private final Set<Long> known = new HashSet<>();
    private final Deque<Long> order = new ArrayDeque<>();

    boolean isNew(long number) {
        if (!known.add(number)) {
            return false;
        }
        order.add(number);
        if (order.size() > MAX) {
            known.remove(order.remove());
        }
        return true;
    }
}
