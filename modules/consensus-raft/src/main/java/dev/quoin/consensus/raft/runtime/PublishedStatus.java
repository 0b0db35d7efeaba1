package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.LogExtent;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.Priority;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.runtime.member.LoggedChanges;
import dev.quoin.consensus.raft.runtime.member.Memberships;
import dev.quoin.consensus.raft.wal.LogStore;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The status that the raft thread publishes once per round. Any thread can read it without blocking. */
final class PublishedStatus {
    private static final int URGENT_SHARE = 2;

    /**
     * If entries wait this long to be applied, a new write could time out, which tells its client less than a refusal.
     */
    private static final long SLOW_APPLY_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The limit of the backlog while entries wait that long. */
    private static final long SLOW_APPLY_GAP = 25_000;

    private static final Logger LOG = LoggerFactory.getLogger(PublishedStatus.class);

    private final LogStore log;
    private final long maxApplyGap;
    private ConfState publishedConfig = ConfState.EMPTY;
    private Membership membership = Membership.empty();
    private long aloneTerm;

    /** The last log index at the time when this member became the leader and the only member. */
    private long aloneFrom;

    private boolean alone;
    private MatchIndexes matches = new MatchIndexes(0, new long[0]);
    private volatile ConsensusStatus status;
    private volatile LogExtent extent;
    private volatile boolean readSafe;
    private volatile boolean isolated;
    private volatile String trouble = "";
    private volatile long applied;
    /** The index of the last applied membership change. Accessed only by the apply thread. */
    private long lastChange;

    /** The index of the last membership change in the log. May be 0 if that change is committed. */
    private volatile long loggedChange;

    /** The committed entry whose wait for the apply thread is being timed. */
    private long timedIndex;

    private long timedSince;
    private long lastWaitNanos;

    private long limit;
    private boolean reportedOverloaded;
    private volatile boolean overloaded;
    private volatile boolean overloadedForUrgent;

    PublishedStatus(LogStore log, long maxApplyGap, long applied, Membership membership) {
        this.log = log;
        this.maxApplyGap = maxApplyGap;
        this.status = new ConsensusStatus(
                log.hardState().term(),
                0,
                false,
                false,
                Math.max(log.hardState().commit(), applied),
                applied,
                log.firstIndex(),
                log.lastIndex(),
                log.bytes(),
                membership,
                Map.of());
        this.extent = new LogExtent(log.lastIndex(), Math.max(0, log.term(log.lastIndex())), 0, 0);
        LoggedChanges.after(log, status.commitIndex()).forEach(this::appended);
    }

    /** Records an entry that replaces the log from its index on. Only the last change in a log can be uncommitted. */
    void appended(Entry entry) {
        if (entry.type().changesMembership()) {
            loggedChange = entry.index();
        } else if (entry.index() <= loggedChange) {
            loggedChange = 0;
        }
    }

    boolean hasUncommittedChange() {
        return loggedChange > status.commitIndex();
    }

    ConsensusStatus status() {
        ConsensusStatus current = status;
        long latest = applied;
        return latest <= current.appliedIndex()
                ? current
                : new ConsensusStatus(
                        current.term(),
                        current.leaderId(),
                        current.leader(),
                        current.learner(),
                        Math.max(current.commitIndex(), latest),
                        latest,
                        current.firstIndex(),
                        Math.max(current.lastIndex(), latest),
                        current.logBytes(),
                        current.membership(),
                        current.matchIndex());
    }

    /**
     * Publishes the applied index. The apply thread calls this method directly, because its report may take a while to
     * reach the raft thread.
     *
     * @param membersChanged whether the applied entries changed the membership; if so, the index is published only
     *     after the new membership has been published
     */
    void applied(long index, boolean membersChanged) {
        if (membersChanged) {
            lastChange = index;
        }
        if (status.appliedIndex() >= lastChange) {
            applied = index;
        }
    }

    LogExtent extent() {
        return extent;
    }

    /** Runs in each round, because a rolled-back peer relies on this log's end to cover what it has acknowledged. */
    private void publishExtent(RaftNode node) {
        long durable = node.durableCommit();
        extent = new LogExtent(node.lastIndex(), node.lastTerm(), durable, Math.max(0, node.termAt(durable)));
    }

    /** Returns the reason why this member is not participating, or an empty string. */
    String trouble() {
        return trouble;
    }

    boolean isIsolated() {
        return isolated;
    }

    void setIsolated(boolean now) {
        if (isolated != now) {
            isolated = now;
        }
    }

    void setTrouble(String description) {
        trouble = description;
    }

    /** Returns true if this member is the leader and has no followers or learners. Called by the raft thread. */
    boolean leadsWithoutFollowers() {
        return alone;
    }

    /**
     * Returns true if a read of the local applied state is linearizable without a read index round. Such a read is
     * linearizable if no member can have acknowledged a write before this member applied it.
     */
    boolean isReadSafe() {
        return readSafe;
    }

    /**
     * Returns true if proposals of this priority are refused because the apply backlog is too large. As in etcd, the
     * backlog limit is twice as high for urgent proposals.
     */
    boolean refuses(Priority priority) {
        return overloaded && (priority == Priority.NORMAL || overloadedForUrgent);
    }

    /**
     * Clears {@code readSafe} if this member is no longer the leader, so that every linearizable read needs a read
     * index round again. Must be called before sending any message that could let another member become leader.
     */
    void roleChanged(RaftNode node) {
        if (node.role() != Role.LEADER) {
            readSafe = false;
        }
    }

    void publish(RaftNode node, long applied, long now) {
        boolean leads = node.role() == Role.LEADER;
        boolean wasAlone = alone && aloneTerm == node.term();
        ConfState config = node.config();
        if (!config.equals(publishedConfig)) {
            publishedConfig = config;
            membership = Memberships.toMembership(config);
        }
        alone = leads
                && !config.isJoint()
                && config.voters().size() == 1
                && config.learners().isEmpty() // a read replica acknowledges writes
                && config.voters().contains(node.id());
        if (alone && !wasAlone) {
            // An earlier leader, or a member that was just removed, may have acknowledged any entry up to the current
            // end of the log.
            aloneTerm = node.term();
            aloneFrom = node.lastIndex();
        }
        // A pending membership change makes local reads unsafe. A new member could apply the change before this member
        // does, and could then acknowledge writes. Clearing readSafe here is early enough: a change is never committed
        // in the round that appends it, so no other member can have applied it yet.
        readSafe = alone && applied >= aloneFrom && !node.hasPendingConfChange();
        long gap = node.committed() - applied;
        boolean isSlow = timeApplyWait(node.committed(), applied, now) > SLOW_APPLY_NANOS;
        limit = isSlow ? Math.min(maxApplyGap, SLOW_APPLY_GAP) : maxApplyGap;
        overloadedForUrgent = gap > URGENT_SHARE * limit;
        overloaded = gap > limit;
        publishExtent(node);
        status = new ConsensusStatus(
                node.term(),
                node.lead(),
                leads,
                config.learners().contains(node.id()),
                node.committed(),
                applied,
                log.firstIndex(),
                node.lastIndex(),
                log.bytes(),
                membership,
                leads && !alone ? matches(node) : Map.of());
    }

    /** Times one committed entry after another, and returns the longer of the last two waits. */
    private long timeApplyWait(long committed, long applied, long now) {
        if (applied >= timedIndex) {
            lastWaitNanos = timedIndex == 0 ? 0 : now - timedSince;
            timedIndex = committed;
            timedSince = now;
        }
        return Math.max(lastWaitNanos, now - timedSince);
    }

    /** Logs a change of the overload state. Called on each tick, which limits the rate of log lines. */
    void logOverloadChange() {
        if (overloaded != reportedOverloaded) {
            reportedOverloaded = overloaded;
            LOG.atWarn()
                    .addKeyValue("committed-index", status.commitIndex())
                    .addKeyValue("applied-index", status.appliedIndex())
                    .addKeyValue("max-apply-gap", maxApplyGap)
                    .addKeyValue("current-limit", limit)
                    .log(
                            overloaded
                                    ? "refusing requests: too many committed entries are not applied yet"
                                    : "accepting requests again");
        }
    }

    private Map<Long, Long> matches(RaftNode node) {
        long[] now = node.matches();
        if (!matches.isOf(now)) {
            matches = new MatchIndexes(node.id(), now);
        }
        return matches;
    }
}
