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

    /** For each member, the last of its processes that was found to differ. That process may be a copy. */
    private final Map<Long, Long> objections = new ConcurrentHashMap<>();

    /** The members whose own process differs: the one that this member has dialed, or whose stream it has accepted. */
    private final Map<Long, Difference> apart = new ConcurrentHashMap<>();

    private record Difference(long processId, boolean counts) {}

    /** The weight of a peer's process. */
    enum Standing {
        /** The process may be a copy. It is refused, but says nothing about its member. */
        UNPROVEN,
        /** The process speaks for its member, but is behind its floor, or was not reached at its registered URL. */
        WITHOUT_SAY,
        /** The process counts toward a majority. */
        WITH_SAY
    }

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

    /** Returns true if either history contradicts the other, for any sender. */
    boolean contradicts(Claim claim) {
        return claim.objectsTo() == processId || history.summary().contradicts(claim.history());
    }

    /**
     * Compares a process with this member, and returns true if it differs. A directory that is not on record may come
     * from another restore, which {@link HistoryGuard} keeps apart.
     */
    boolean differs(long from, Claim claim, Standing standing) {
        if (!directories.has(from, claim.directoryId())) {
            return false;
        }
        long process = claim.processId();
        Difference known = apart.get(from);
        boolean wasApart = known != null && known.processId == process;
        if (!wasApart && objections.getOrDefault(from, 0L) != process && !contradicts(claim)) {
            if (standing != Standing.UNPROVEN) {
                apart.remove(from);
            }
            return false;
        }
        objections.put(from, process);
        if (standing != Standing.UNPROVEN) {
            apart.put(from, new Difference(process, standing == Standing.WITH_SAY));
            if (!wasApart) {
                LOG.atError()
                        .addKeyValue("remote-peer-id", Long.toHexString(from))
                        .log("a member has applied other entries than this one, so the two exchange no messages; see"
                                + " \"Recover from a rollback\" in docs/recovery.md");
            }
        }
        return true;
    }

    boolean isApart(long member) {
        return !apart.isEmpty() && apart.containsKey(member);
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
