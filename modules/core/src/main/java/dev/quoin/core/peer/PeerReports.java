package dev.quoin.core.peer;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.consensus.LogExtent;
import dev.quoin.core.history.HistorySummary;
import dev.quoin.core.peer.Greeting.Flag;
import dev.quoin.core.peer.HistoryComparison.Standing;
import dev.quoin.core.peer.PeerReport.LogState;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/** Sends this member's {@link PeerReport} to its peers, and hands theirs to the parts that use them. Thread-safe. */
final class PeerReports {
    private final ConsensusNode consensus;
    private final PeerHub peers;
    private final LogFloors floors;
    private final HistoryComparison histories;
    private final RestrictedFollower follower;
    private final Readmissions readmissions;

    /** The peers whose latest greeting has announced that they take reports. */
    private final Set<Long> receivers = new ConcurrentSkipListSet<>();

    /** The peers that need a snapshot, and have not reported since they replayed their logs. */
    private final Set<Long> replaying = new ConcurrentSkipListSet<>();

    PeerReports(
            ConsensusNode consensus,
            PeerHub peers,
            LogFloors floors,
            HistoryComparison histories,
            RestrictedFollower follower) {
        this.consensus = consensus;
        this.peers = peers;
        this.floors = floors;
        this.histories = histories;
        this.follower = follower;
        this.readmissions = new Readmissions(consensus);
    }

    /** Records the latest greeting of a member, or null if it has sent none or was removed. */
    void greeted(long member, @Nullable Greeting peer) {
        if (peer != null && peer.has(Flag.COMPARES)) {
            receivers.add(member);
        } else {
            receivers.remove(member);
            readmissions.requested(member, 0);
        }
        if (peer != null
                && peer.has(Flag.REPLAYING)
                && peer.lastIndex() < consensus.status().firstIndex() - 1) {
            replaying.add(member);
        } else {
            replaying.remove(member);
        }
    }

    /** Returns true if a snapshot could erase a history that the member has not shown yet. */
    boolean awaitsHistory(long member) {
        return !replaying.isEmpty() && replaying.contains(member);
    }

    /**
     * Returns true if this member's floor restricts a peer with this log. The floors of a learner restrict no member.
     */
    boolean isBehind(long member, Claim claim, long lastIndex, long lastTerm) {
        return !consensus.status().learner() && floors.of(member).refuses(claim.directoryId(), lastIndex, lastTerm);
    }

    boolean hasReceivers() {
        return !receivers.isEmpty();
    }

    /**
     * Handles a report.
     *
     * @param wasDialed true if the sender is the process at its member's registered URL
     */
    void received(long from, PeerReport report, boolean wasDialed) {
        Claim claim = report.claim();
        boolean hasSay = wasDialed
                && report.request() == 0
                && !isBehind(from, claim, report.log().lastIndex(), report.log().lastTerm());
        boolean differs = histories.differs(from, claim, hasSay ? Standing.WITH_SAY : Standing.WITHOUT_SAY);
        replaying.remove(from);
        readmissions.requested(from, wasDialed && !differs ? report.request() : 0);
        if (!differs) {
            follower.heard(from, report);
        }
    }

    /** Sends the reports. Unless {@code toAll} is set, only those that a peer or this member is waiting for. */
    synchronized void send(boolean toAll) {
        long ownRequest = follower.request();
        for (long id : receivers) {
            Readmissions.Request request = readmissions.advance(id);
            if (toAll || ownRequest != 0 || request != null || histories.isApart(id)) {
                // The log is read after the request, because the echo vouches for that order.
                HistorySummary history = histories.summary().recent();
                PeerReport report = new PeerReport(
                        histories.claim(id, history),
                        ownLog(),
                        ownRequest,
                        request == null ? 0 : request.number,
                        request == null ? ElectionLimit.NONE : request.grant);
                peers.sendReport(id, report.encode());
            }
        }
    }

    LogState ownLog() {
        LogExtent log = consensus.logExtent().orElseThrow();
        ConsensusStatus status = consensus.status();
        return new LogState(
                status.leader(),
                status.term(),
                log.lastIndex(),
                log.lastTerm(),
                floors.highest(),
                status.membership().voters().stream().sorted().toList());
    }
}
