package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.place.Numbering;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.Map;

/** This member's status as the rest of the node sees it. The engine thread writes it; any thread may read it. */
final class MemberStatus {
    /** The assumed size of a record, because the engine does not know how the log stores records. */
    private static final int USUAL_BYTES = 256;

    private final Writer self;
    private final StateMachine machine;
    private final LogFeeder feeder;
    private volatile Lead lead = new Lead(0, 0);

    private record Lead(long term, long leader) {}

    MemberStatus(Writer self, StateMachine machine, LogFeeder feeder) {
        this.self = self;
        this.machine = machine;
        this.feeder = feeder;
    }

    /**
     * Publishes the current leader.
     *
     * @param reached whether this member is up to date with the log; if not, no leader is reported
     */
    void report(Leadership leadership, boolean reached) {
        Lead now = new Lead(leadership.term(), reached ? leadership.leader() : 0);
        if (!now.equals(lead)) {
            lead = now;
            machine.leaderChanged(now.term, now.leader);
        }
    }

    boolean isLeaderless() {
        return lead.leader == 0;
    }

    /** Returns the term in which this member is the leader, or 0. */
    long ownTerm() {
        Lead now = lead;
        return now.leader == self.member() ? now.term : 0;
    }

    ConsensusStatus status() {
        Lead now = lead;
        Progress progress = feeder.progress();
        Numbering numbering = progress.numbering();
        long trimmed = feeder.trimmed();
        long first = trimmed < numbering.founded() ? numbering.index() + 1 : numbering.indexOf(trimmed + 1);
        long applied = progress.applied();
        return new ConsensusStatus(
                now.term,
                now.leader,
                now.leader == self.member(),
                progress.membership().learners().contains(self.member()),
                applied,
                applied,
                first,
                applied,
                Math.max(1, applied - first + 1) * USUAL_BYTES,
                progress.membership(),
                Map.of());
    }
}
