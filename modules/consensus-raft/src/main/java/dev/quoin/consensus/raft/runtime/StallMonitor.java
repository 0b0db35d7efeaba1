package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects stalls, and moves leadership away from a stalled member (Raft thesis, section 3.10). A member is stalled if
 * its log thread or apply thread has work but makes no progress. Followers cannot notice that their leader is stalled,
 * because heartbeats depend on neither thread. Owned by the raft thread.
 *
 * <p>A stalled leader transfers leadership and never just steps down, so the cluster keeps its leader if no other
 * member can do better. Two rules keep leadership from rotating among equally slow members:
 *
 * <ul>
 *   <li>If the log thread is stalled, the leader transfers leadership only if the followers are demonstrably faster.
 *       The followers must be committing entries that are not durable on the leader. Also, the stall must have lasted
 *       at least twice as long as the slowest recent commit. After a long stall, it is enough that they would commit if
 *       one of them had its snapshot.
 *   <li>If the apply thread is stalled, the leader cannot compare itself with the followers, because the protocol does
 *       not report their applied indexes. The leader therefore waits longer: at least twice as long as its own longest
 *       recent stall. In addition, a follower that is busy applying a long batch ignores the transfer.
 * </ul>
 */
final class StallMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);

    /**
     * The apply thread counts as stalled after this many election timeouts without progress. The value is high because
     * the store may show no progress for a few seconds during a large commit or sync.
     */
    private static final int APPLY_TIMEOUTS = 5;

    private static final int REMEMBERED_TIMEOUTS = 60;

    /**
     * The number of commits that proves that the followers are faster than the leader. Only commits during a stall of
     * the leader's log count, and at most one per tick. Once this number is reached, the duration of recent commits no
     * longer matters.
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
    /** The voters that were offered leadership in {@link #offeredTerm}, and so did not take it. */
    private final Set<Long> offered = new HashSet<>();

    private long offeredTerm;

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

    /**
     * Returns true if this member is stalled, or has made no progress in applying entries for an election timeout.
     * Writes that arrive through other members should then no longer wait for this member.
     */
    boolean isApplyDelayed() {
        return stall != Stall.NONE || apply.ticks() >= electionTicks;
    }

    /** Returns true if the current write to the log has lasted for a whole tick. */
    boolean isLogWaiting() {
        return log.ticks() > 0;
    }

    /** Returns true if the current write to the log, or a recent one, has lasted for a whole tick. */
    boolean isLogSlow() {
        return isLogWaiting() || log.longestRecent() > 0;
    }

    /** Returns true if this member must decline a leadership transfer. In that case, also logs the reason. */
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
            // This member cannot vote while its disk is stalled, so a successor can be elected only if the other
            // members form a quorum. They evidently do if entries are committed that are not yet durable on this
            // member.
            case LOG ->
                (node.committed() > node.stableIndex()
                                && commit.ticks() < electionTicks
                                && (log.ticks() >= 2 * commit.longestRecent()
                                        || commitsDuringWait >= CONVINCING_COMMITS))
                        || quorumAwaitsSnapshot(node);
        };
    }

    /** Returns true if the other voters could commit, but one of them needs a snapshot from this member's hung disk. */
    private boolean quorumAwaitsSnapshot(RaftNode node) {
        if (Math.min(log.ticks(), commit.ticks()) < Math.max(APPLY_TIMEOUTS * electionTicks, 2 * log.longestRecent())) {
            return false;
        }
        ProgressMap members = node.status().progress();
        int voters = 0;
        int able = 0;
        for (int i = 0; i < members.size(); i++) {
            Progress member = members.at(i);
            if (!member.isLearner()) {
                voters++;
                boolean isCurrentOrCutOff = member.match() > node.committed() || member.next() < node.firstIndex();
                able += members.idAt(i) != node.id() && member.isRecentActive() && isCurrentOrCutOff ? 1 : 0;
            }
        }
        return able > voters / 2;
    }

    /** Transfers leadership to the up-to-date voter that the state machine chooses, if any. That voter may decline. */
    void transfer(RaftNode node) {
        long successor = successor(node);
        if (successor == 0) {
            return;
        }
        offered.add(successor);
        // A transfer is aborted after an election timeout. Wait slightly longer before the next transfer, so that
        // waiting proposals have a tick in which to be appended.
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
        List<Long> candidates = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Progress member = members.at(i);
            if (members.idAt(i) != node.id()
                    && !member.isLearner()
                    && member.isRecentActive()
                    && member.match() >= node.committed()) {
                candidates.add(members.idAt(i));
            }
        }
        if (candidates.isEmpty()) {
            return 0;
        }
        if (offeredTerm != node.term() || offered.containsAll(candidates)) {
            offeredTerm = node.term();
            offered.clear();
        }
        candidates.removeAll(offered);
        return work.chooseSuccessor(candidates);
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
