package dev.quoin.core.peer;

import dev.quoin.core.history.AppliedHistory;
import dev.quoin.core.history.HistorySummary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the peers that have applied other entries than this member. Often only the member with the longer history can
 * tell, so it objects to the other one. A finding holds for the life of the peer's process. Thread-safe.
 *
 * <p>Invariant: this member exchanges no consensus messages with a process that contradicts it. Raft would take their
 * logs for equal, or replace one state with a snapshot, and so erase acknowledged writes.
 */
final class HistoryComparison {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryComparison.class);

    private final AppliedHistory history;
    private final DirectoryIdGuard directories;
    private final long directoryId;
    private final long processId;

    /** For each member, the last of its processes that was found to be a rival. That process may be a copy. */
    private final Map<Long, Long> objections = new ConcurrentHashMap<>();

    /** The members whose own process differs: the one that this member has dialed, or whose stream it has accepted. */
    private final Map<Long, Difference> apart = new ConcurrentHashMap<>();

    private record Difference(long processId, Relation relation, boolean counts) {}

    /** The relation between this member's history and a peer's. */
    enum Relation {
        COMPATIBLE,
        /**
         * The histories differ, but one member is behind its floor and has applied no request since the fork. The other
         * history then has all writes, so the floor decides.
         */
        SETTLED,
        /** Each history may hold writes that the other lacks. A majority of the voters decides. */
        RIVAL
    }

    /**
     * The circumstances of a comparison.
     *
     * @param speaksForMember false if the process may be a copy
     * @param isRestricted true if the process knows that it was rolled back, so that it has no say
     * @param isPeerShort true if the peer's log is behind its floor
     * @param isOwnShort true if this member's log is behind its floor
     */
    record Context(boolean speaksForMember, boolean isRestricted, boolean isPeerShort, boolean isOwnShort) {}

    HistoryComparison(AppliedHistory history, DirectoryIdGuard directories, long directoryId, long processId) {
        this.history = history;
        this.directories = directories;
        this.directoryId = directoryId;
        this.processId = processId;
        history.keep();
    }

    HistorySummary summary() {
        return history.summary();
    }

    /** Returns this process's claim toward a member, with a part of its {@link #summary}. */
    Claim claim(long to, HistorySummary part) {
        return new Claim(directoryId, processId, objections.getOrDefault(to, 0L), part);
    }

    /** Returns true if either history contradicts the other, whoever the sender is. */
    boolean contradicts(Claim claim) {
        return claim.objectsTo() == processId || history.summary().contradicts(claim.history());
    }

    /**
     * Compares a process with this member. A directory that is not on record may come from another restore, which
     * {@link HistoryGuard} keeps apart.
     */
    Relation compare(long from, Claim claim, Context context) {
        if (!directories.has(from, claim.directoryId())) {
            return Relation.COMPATIBLE;
        }
        Relation relation = relation(from, claim, context);
        if (relation == Relation.RIVAL) {
            objections.put(from, claim.processId());
        }
        if (context.speaksForMember && relation == Relation.COMPATIBLE) {
            apart.remove(from);
        } else if (context.speaksForMember) {
            boolean counts = relation == Relation.RIVAL && !context.isRestricted;
            Difference before = apart.put(from, new Difference(claim.processId(), relation, counts));
            if (before == null || before.processId != claim.processId() || before.relation != relation) {
                log(from, relation);
            }
        }
        return relation;
    }

    private Relation relation(long from, Claim claim, Context context) {
        if (claim.objectsTo() == processId || objections.getOrDefault(from, 0L) == claim.processId()) {
            return Relation.RIVAL;
        }
        HistorySummary own = history.summary();
        if (!own.contradicts(claim.history())) {
            Difference known = apart.get(from);
            return known != null && known.processId == claim.processId() ? known.relation : Relation.COMPATIBLE;
        }
        boolean isSettled = (context.isOwnShort && own.hasNoRequestSinceForkFrom(claim.history()))
                || (context.isPeerShort && claim.history().hasNoRequestSinceForkFrom(own));
        return isSettled ? Relation.SETTLED : Relation.RIVAL;
    }

    private static void log(long peer, Relation relation) {
        LOG.atError()
                .addKeyValue("remote-peer-id", Long.toHexString(peer))
                .log("a member has applied other entries than this one, so the two exchange no messages; "
                        + (relation == Relation.RIVAL
                                ? "the one that a majority of the voters contradicts stops"
                                : "the one that was rolled back has no writes of its own: if the cluster has no quorum,"
                                        + " follow \"Recover from quorum loss\" in docs/recovery.md"));
    }

    boolean isApart(long member) {
        return !apart.isEmpty() && apart.containsKey(member);
    }

    boolean isRival(long member) {
        Difference known = apart.get(member);
        return known != null && known.relation == Relation.RIVAL;
    }

    /** Returns the voters that contradict this member if they are a majority, or else an empty list. */
    List<Long> contradictingMajority(Set<Long> voters) {
        List<Long> against = apart.entrySet().stream()
                .filter(each -> each.getValue().counts && voters.contains(each.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        return against.size() > voters.size() / 2 ? against : List.of();
    }

    void forget(long member) {
        objections.remove(member);
        apart.remove(member);
    }
}
