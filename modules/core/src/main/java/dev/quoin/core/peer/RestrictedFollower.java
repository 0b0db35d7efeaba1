package dev.quoin.core.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.consensus.LogExtent;
import dev.quoin.core.cluster.StoredMembership;
import dev.quoin.core.peer.PeerReport.LogState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a rolled-back member back into its cluster; docs/internals/copies.md has the safety argument. Thread-safe.
 *
 * <pre>
 * INTACT      to WAITING      a voter shows that this log is behind its floor
 * WAITING     to CATCHING_UP  the leader readmits this member, or there is no leader and all voters have reported
 * CATCHING_UP to WAITING      a voter shows a floor above the limit
 *             to INTACT       this log has a committed entry that satisfies the limit
 * </pre>
 *
 * <p>Invariant: the member leaves {@code WAITING} only on reports that echo its request. Those describe the peers after
 * the last message that this data directory, or a later state of it, has sent without a limit.
 */
final class RestrictedFollower {
    private static final Logger LOG = LoggerFactory.getLogger(RestrictedFollower.class);
    private static final Comparator<LogState> BY_LOG =
            Comparator.comparingLong(LogState::lastTerm).thenComparingLong(LogState::lastIndex);

    private enum State {
        INTACT,
        /** The member neither sends nor takes consensus messages. */
        WAITING,
        CATCHING_UP
    }

    private final ConsensusNode consensus;
    private final long ownId;
    private final RandomGenerator random;
    private volatile State state = State.INTACT;

    @GuardedBy("this")
    private final Map<Long, PeerReport> reports = new TreeMap<>();

    @GuardedBy("this")
    private ElectionLimit limit = ElectionLimit.NONE;

    @GuardedBy("this")
    private long request;

    @GuardedBy("this")
    private String loggedObstacle = "";

    RestrictedFollower(ConsensusNode consensus, long ownId, RandomGenerator random) {
        this.consensus = consensus;
        this.ownId = ownId;
        this.random = random;
    }

    boolean isIntact() {
        return state == State.INTACT;
    }

    boolean isWaiting() {
        return state == State.WAITING;
    }

    /** Returns the number that the peers must echo, or 0 if this member does not wait. */
    synchronized long request() {
        return isWaiting() ? request : 0;
    }

    /** Sets the limit of a member that is intact. */
    synchronized void prefer(ElectionLimit preferred) {
        if (isIntact() && !preferred.equals(limit)) {
            limit(preferred);
        }
    }

    /** Handles a floor that this log has lost. Returns false if the engine cannot be restricted. */
    synchronized boolean lost(LogFloor floor) {
        if (isWaiting() || (state == State.CATCHING_UP && !floor.isAbove(limit.lastIndex(), limit.lastTerm()))) {
            return true;
        }
        state = State.WAITING;
        request = random.nextLong() | 1;
        reports.clear();
        return limit(ElectionLimit.ABSTAIN);
    }

    synchronized void heard(long from, PeerReport report) {
        if (isWaiting() && report.echo() == request) {
            reports.put(from, report);
        }
    }

    /** Ends the wait if the reports allow it. The caller must first have saved this member's floor. */
    synchronized void resumeIfSafe(LogState own, LongPredicate differs) {
        if (!isWaiting()) {
            return;
        }
        for (PeerReport report : reports.values()) {
            if (!report.grant().equals(ElectionLimit.NONE)) {
                resume(report.grant(), "the leader has readmitted it");
                return;
            }
        }
        Map<Long, LogState> logs = new TreeMap<>(Map.of(ownId, own));
        reports.forEach((id, report) -> logs.put(id, report.log()));
        String obstacle = obstacle(logs, differs);
        if (obstacle.isEmpty()) {
            LogState newest = newest(logs);
            long term = logs.values().stream().mapToLong(LogState::term).max().orElseThrow();
            resume(new ElectionLimit(newest.lastIndex(), newest.lastTerm(), term + 1), "all voters have reported");
        } else if (!obstacle.equals(loggedObstacle)) {
            loggedObstacle = obstacle;
            LOG.atWarn()
                    .addKeyValue("reason", obstacle)
                    .addKeyValue("last-index", own.lastIndex())
                    .log("this member was rolled back, or is a copy; it serves nothing until it can catch up safely");
        }
    }

    /** Returns the newest log of a voter. A learner cannot be elected. */
    private LogState newest(Map<Long, LogState> logs) {
        return logs.entrySet().stream()
                .filter(log -> log.getValue().voters().contains(log.getKey()))
                .map(Map.Entry::getValue)
                .max(BY_LOG)
                .orElseGet(() -> logs.values().iterator().next());
    }

    /** Returns the reason why these logs do not show which one must lead, or an empty string. */
    private String obstacle(Map<Long, LogState> logs, LongPredicate differs) {
        LogState newest = newest(logs);
        List<Long> others = newest.voters().stream().filter(differs::test).toList();
        if (!others.isEmpty()) {
            return "voter " + StoredMembership.format(others) + " has another history, and this member is behind its"
                    + " floor: follow \"Recover from a rollback\" in docs/recovery.md";
        }
        if (!newest.voters().contains(ownId) || logs.values().stream().anyMatch(LogState::leads)) {
            return "it waits for a leader that runs this version of Quoin to dial it at its peer URL";
        }
        List<Long> missing =
                newest.voters().stream().filter(id -> !logs.containsKey(id)).toList();
        if (!missing.isEmpty()) {
            return "it waits for a leader that runs this version of Quoin, or for the voters "
                    + StoredMembership.format(missing)
                    + ", to dial it at its peer URL; see \"Recover from a rollback\" in docs/recovery.md";
        }
        for (LogState log : logs.values()) {
            LogFloor floor = log.highestFloor();
            if (floor.isAbove(newest.lastIndex(), newest.lastTerm())) {
                return "no voter has the committed entry " + floor.index() + "; a learner or a newer data"
                        + " directory may have it: follow \"Recover from a rollback\" in docs/recovery.md";
            }
        }
        return "";
    }

    @GuardedBy("this")
    private void resume(ElectionLimit next, String reason) {
        LOG.atInfo()
                .addKeyValue("reason", reason)
                .addKeyValue("index", next.lastIndex())
                .log("this member is catching up after a rollback");
        limit(next);
        state = State.CATCHING_UP;
    }

    /** Returns true if this log now has every entry that this member may have acknowledged. */
    synchronized boolean hasCaughtUp(LogExtent log) {
        return state == State.CATCHING_UP
                && log.durableTerm() >= limit.minTerm()
                && limit.allows(log.durableIndex(), log.durableTerm());
    }

    synchronized void lift() {
        LOG.info("this member takes part in elections again");
        state = State.INTACT;
        loggedObstacle = "";
        limit(ElectionLimit.NONE);
    }

    @GuardedBy("this")
    private boolean limit(ElectionLimit next) {
        limit = next;
        return consensus.limitElections(next);
    }
}
