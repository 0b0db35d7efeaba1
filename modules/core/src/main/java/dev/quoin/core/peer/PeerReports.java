package dev.quoin.core.peer;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.consensus.LogExtent;
import dev.quoin.core.history.HistorySummary;
import dev.quoin.core.peer.HistoryComparison.Context;
import dev.quoin.core.peer.HistoryComparison.Relation;
import dev.quoin.core.peer.PeerReport.LogState;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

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

    void setReceiver(long member, boolean takesReports) {
        if (takesReports) {
            receivers.add(member);
        } else {
            receivers.remove(member);
            readmissions.requested(member, 0);
        }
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
        boolean isShort = !consensus.status().learner()
                && floors.of(from)
                        .refuses(
                                claim.directoryId(),
                                report.log().lastIndex(),
                                report.log().lastTerm());
        Context context = new Context(true, report.request() != 0, isShort, !follower.isIntact());
        boolean differs = histories.compare(from, claim, context) != Relation.COMPATIBLE;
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
