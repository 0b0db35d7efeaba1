package dev.quoin.control.leadership;

import dev.quoin.control.view.ClusterView;
import dev.quoin.control.view.Health;
import dev.quoin.control.view.MemberState;
import dev.quoin.control.view.Space;
import java.util.Comparator;
import java.util.List;

/** Chooses the next leader, for every transfer that no operator has requested. A pure function. */
public final class Successor {
    private Successor() {}

    /** The reason for a transfer. It determines which voters are better than the current leader. */
    public enum Cause {
        /** The leader makes no progress. Any candidate will do, because its report may be old, and it can decline. */
        STALL,
        /** The leader stops. Any connected voter is better than an election timeout. */
        SHUTDOWN,
        /** The leader's volume is full. The successor must have ample space, and must not be stalled. */
        FULL_VOLUME,
        /** The leader works. The successor must be fit, and have a higher priority. */
        PRIORITY
    }

    /**
     * Returns the best candidate, or 0 if the leader should stay.
     *
     * @param ownPriority the leader's configured priority
     * @param candidates voter IDs; the first of equally good candidates wins
     */
    public static long choose(ClusterView view, Cause cause, int ownPriority, List<Long> candidates) {
        Comparator<Long> rank = Comparator.<Long, Boolean>comparing(
                        id -> !view.health(id).stalled())
                .thenComparing(id -> view.health(id).space() != Space.FULL)
                .thenComparing(id -> view.status().commitIndex() - view.matchIndex(id) <= Health.MAX_BACKLOG)
                .thenComparingInt(id -> view.health(id).priority())
                .thenComparing(id -> view.health(id).space() == Space.AMPLE)
                .thenComparingLong(view::matchIndex)
                .thenComparingLong(id -> view.member(id).connectedNanos());
        return candidates.stream()
                .filter(id -> id != view.ownId() && isEligible(view.member(id), cause, ownPriority))
                .reduce((best, next) -> rank.compare(next, best) > 0 ? next : best)
                .orElse(0L);
    }

    private static boolean isEligible(MemberState member, Cause cause, int ownPriority) {
        Health health = member.health();
        return switch (cause) {
            case STALL -> true;
            case SHUTDOWN -> member.isConnected();
            case FULL_VOLUME -> health.space() == Space.AMPLE && !health.stalled();
            case PRIORITY -> health.priority() > ownPriority;
        };
    }
}
