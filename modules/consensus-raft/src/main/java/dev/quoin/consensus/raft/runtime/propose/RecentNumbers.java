package dev.quoin.consensus.raft.runtime.propose;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Accepts the number of a forwarded proposal at most once, so that a repeated message is not proposed twice. Each
 * sender counts up from a random start. A number that is older than its sender's remembered ones counts as a duplicate.
 */
final class RecentNumbers {
    private static final int MAX = 4096;

    private final Set<Long> known = new HashSet<>();
    private final Deque<Long> order = new ArrayDeque<>();

    /** The highest forgotten number for each value of the upper 32 bits. A restart of a peer adds about one entry. */
    private final Map<Long, Long> forgotten = new HashMap<>();

    boolean isNew(long number) {
        Long floor = forgotten.get(number >>> Integer.SIZE);
        if (floor != null && number <= floor || !known.add(number)) {
            return false;
        }
        order.add(number);
        if (order.size() > MAX) {
            Long oldest = order.remove();
            known.remove(oldest);
            forgotten.merge(oldest >>> Integer.SIZE, oldest, Math::max);
        }
        return true;
    }
}
