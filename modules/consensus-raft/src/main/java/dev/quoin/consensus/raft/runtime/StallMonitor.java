package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the log thread or the apply thread has work and makes no progress, and moves leadership away (Raft
 * thesis, section 3.10). Heartbeats depend on neither thread, so the followers cannot notice it. Owned by the raft
 * thread.
 *
 * <p>A stalled leader transfers leadership and never just steps down, so the cluster keeps a leader if no other member
 * does better. Leadership must not rotate among equally slow members:
 *
 * <ul>
 *   <li>If the log is stalled, the leader needs proof that the others are faster: they commit without it, and its own
 *       wait is twice as long as their recent ones.
 *   <li>The protocol does not report how far followers have applied. So the leader waits longer, at least twice as long
 *       as in its own recent stalls, and a follower that is busy with a long batch ignores the transfer.
 * </ul>
 */
final class StallMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);

    /**
     * The apply stall threshold, in election timeouts. A large commit or sync of the store may show no progress for a
     * few seconds.
     */
    private static final int APPLY_TIMEOUTS = 5;

    private static final int REMEMBERED_TIMEOUTS = 60;

    /**
     * Followers count as faster, regardless of history, if they commit in this many ticks during one wait of the
     * leader.
     */
    private static final int CONVINCING_COMMITS = 10;

    private final RaftWork work;
    private final PublishedStatus published;
    private final int electionTicks;
    private final Meters.Counter transfers;
    private final WaitTimer log;
    private final WaitTimer apply;
    private final WaitTimer batch;
    private final WaitTimer commit;
    private volatile Stall stall = Stall.NONE;
    private long lastCommit;
    private int commitsDuringWait;
    private int ticksUntilTransfer;
    private long lastSuccessor;

    StallMonitor(RaftWork work, PublishedStatus published, Meters meters, int electionTicks) {
        this.work = work;
        this.published = published;
        this.electionTicks = electionTicks;
        int period = REMEMBERED_TIMEOUTS * electionTicks;
        log = new WaitTimer(period);
        apply = new WaitTimer(period);
        batch = new WaitTimer(period);
        commit = new WaitTimer(period);
        transfers = meters.counter(
                "quoin_stalled_leader_transfers_total",
                "Leadership transfers that this member began because it stalled.");
        for (Stall cause : Stall.values()) {
            if (cause != Stall.NONE) {
                meters.gauge(
                        "quoin_member_stalled",
                        "Whether this member is unfit to lead: 1 while its log or its store makes no progress.",
                        () -> stall == cause ? 1 : 0,
                        new Label("cause", cause.label()));
            }
        }
    }

    /**
     * Updates the stall state.
     *
     * @param applying whether the apply thread has entries that it has not reported
     */
    void tick(RaftNode node, boolean applying) {
        log.tick(work.isWriting(), work.logProgress());
        apply.tick(applying, work.applyProgress());
        batch.tick(applying, node.applied());
        commit.tick(node.role() == Role.LEADER && node.committed() < node.lastIndex(), node.committed());
        commitsDuringWait = log.ticks() == 0 ? 0 : commitsDuringWait + (node.committed() == lastCommit ? 0 : 1);
        lastCommit = node.committed();
        ticksUntilTransfer = Math.max(0, ticksUntilTransfer - 1);
        report(current());
        node.setStalled(stall != Stall.NONE);
    }

    /** Returns true if writes through other members should not wait for this one to apply. */
    boolean isApplyDelayed() {
        return stall != Stall.NONE || apply.ticks() >= electionTicks;
    }

    /** Returns true, and logs why, if this member must ignore a leader's request to take over. */
    boolean declinesLeadership() {
        Stall cause = current();
        if (cause == Stall.NONE && batch.ticks() < electionTicks) {
            return false;
        }
        LOG.atWarn()
                .addKeyValue("reason", cause == Stall.NONE ? "a long request is being applied" : cause.description())
                .log("declined a leadership transfer");
        return true;
    }

    /** Returns true if this member leads, and should try to transfer leadership now. */
    boolean shouldTransfer(RaftNode node) {
        if (node.role() != Role.LEADER || node.leadTransferee() != 0 || ticksUntilTransfer > 0) {
            return false;
        }
        return switch (stall) {
            case NONE -> false;
            case SNAPSHOT -> true;
            case APPLY -> apply.ticks() >= 2 * apply.longestRecent();
            // This member cannot vote without its disk. Only a quorum that commits without it can elect a successor.
            case LOG ->
                node.committed() > node.stableIndex()
                        && commit.ticks() < electionTicks
                        && (log.ticks() >= 2 * commit.longestRecent() || commitsDuringWait >= CONVINCING_COMMITS);
        };
    }

    /** Transfers leadership to the next voter that is up to date, if there is one. Any of them may decline. */
    void transfer(RaftNode node) {
        long successor = successor(node);
        if (successor == 0) {
            return;
        }
        lastSuccessor = successor;
        // A transfer is aborted after an election timeout. Waiting proposals get a tick before the next one.
        ticksUntilTransfer = electionTicks + 2;
        transfers.increment();
        LOG.atWarn()
                .addKeyValue("reason", stall.description())
                .addKeyValue("transferee-member-id", Long.toHexString(successor))
                .log("transferring leadership because this member is stalled");
        node.transferLeader(successor);
    }

    private long successor(RaftNode node) {
        ProgressMap members = node.status().progress();
        int last = -1;
        for (int i = 0; i < members.size(); i++) {
            last = members.idAt(i) == lastSuccessor ? i : last;
        }
        for (int step = 1; step <= members.size(); step++) {
            int i = (last + step) % members.size();
            Progress member = members.at(i);
            if (members.idAt(i) != node.id()
                    && !member.isLearner()
                    && member.isRecentActive()
                    && member.match() >= node.committed()) {
                return members.idAt(i);
            }
        }
        return 0;
    }

    private Stall current() {
        if (work.isInstalling()) {
            return Stall.SNAPSHOT;
        }
        if (log.ticks() >= electionTicks) {
            return Stall.LOG;
        }
        return apply.ticks() >= APPLY_TIMEOUTS * electionTicks ? Stall.APPLY : Stall.NONE;
    }

    private void report(Stall now) {
        if (now == stall) {
            return;
        }
        stall = now;
        published.setTrouble(now.description());
        if (now == Stall.NONE) {
            LOG.info("member is no longer stalled");
        } else {
            LOG.atWarn().addKeyValue("reason", now.description()).log("member is stalled and avoids leadership");
        }
    }
}
