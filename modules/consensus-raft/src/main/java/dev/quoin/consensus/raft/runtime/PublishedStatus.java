package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.Priority;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.runtime.member.Memberships;
import dev.quoin.consensus.raft.wal.LogStore;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the raft thread lets everybody know: written by it once a round, read by any thread without waiting. */
final class PublishedStatus {
    private static final int URGENT_SHARE = 2;

    private static final Logger LOG = LoggerFactory.getLogger(PublishedStatus.class);

    private final LogStore log;
    private final long maxApplyGap;
    private ConfState shownConfig = ConfState.EMPTY;
    private Membership membership = Membership.empty();
    private long aloneTerm;

    /** The end of the log when this member became the only voter and leader. */
    private long aloneFrom;

    private boolean alone;
    private MatchIndexes matches = new MatchIndexes(0, new long[0]);
    private volatile ConsensusStatus status;
    private volatile boolean readSafe;
    private volatile String trouble = "";
    private volatile long applied;
    /** Of the apply thread alone. */
    private long lastChange;

    private boolean toldOverloaded;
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
    }

    ConsensusStatus status() {
        ConsensusStatus told = status;
        long latest = applied;
        return latest <= told.appliedIndex()
                ? told
                : new ConsensusStatus(
                        told.term(),
                        told.leaderId(),
                        told.leader(),
                        told.learner(),
                        Math.max(told.commitIndex(), latest),
                        latest,
                        told.firstIndex(),
                        Math.max(told.lastIndex(), latest),
                        told.logBytes(),
                        told.membership(),
                        told.matchIndex());
    }

    /**
     * Everything up to an index is applied. Called by the apply thread, whose report may reach the raft thread later.
     *
     * @param membersChanged whether members changed with it; then the index is not shown before the members are
     */
    void applied(long index, boolean membersChanged) {
        if (membersChanged) {
            lastChange = index;
        }
        if (status.appliedIndex() >= lastChange) {
            applied = index;
        }
    }

    /** Returns why this member does not take part, or an empty text. */
    String trouble() {
        return trouble;
    }

    void setTrouble(String description) {
        trouble = description;
    }

    /** Whether this member leads, and no other needs to hear of it. Called by the raft thread. */
    boolean leadsNobody() {
        return alone && shownConfig.learners().isEmpty();
    }

    /** Whether more applied entries would let clients in that are refused now, or spare reads a round. */
    boolean waitsForEntries() {
        return overloaded || (alone && !readSafe);
    }

    /**
     * Whether the applied state is what a linearizable read sees: whatever is acknowledged anywhere was applied here
     * before.
     */
    boolean isReadSafe() {
        return readSafe;
    }

    /**
     * Whether more proposals of a priority would only wait. As in etcd, urgent ones may wait for twice as many entries.
     */
    boolean refuses(Priority priority) {
        return overloaded && (priority == Priority.NORMAL || overloadedForUrgent);
    }

    /** To be called before any message leaves that another member could take for permission to lead. */
    void roleChanged(RaftNode node) {
        if (node.role() != Role.LEADER) {
            readSafe = false;
        }
    }

    void publish(RaftNode node, long applied) {
        boolean leads = node.role() == Role.LEADER;
        boolean wasAlone = alone && aloneTerm == node.term();
        ConfState config = node.config();
        if (!config.equals(shownConfig)) {
            shownConfig = config;
            membership = Memberships.toMembership(config);
        }
        alone = leads
                && !config.isJoint()
                && config.voters().size() == 1
                && config.voters().contains(node.id());
        if (alone && !wasAlone) {
            // An earlier leader, or a voter that was just removed, may have acknowledged any entry up to here.
            aloneTerm = node.term();
            aloneFrom = node.lastIndex();
        }
        // A new voter may apply its promotion first and acknowledge writes. The change is committed in a later round
        // than it is appended, so this flag is cleared before any other member can apply it.
        readSafe = alone && applied >= aloneFrom && !node.hasPendingConfChange();
        long gap = node.committed() - applied;
        overloadedForUrgent = gap > URGENT_SHARE * maxApplyGap;
        overloaded = gap > maxApplyGap;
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
                leads && !(alone && config.learners().isEmpty()) ? matches(node) : Map.of());
    }

    /** To be called now and then, so that the log tells why clients are refused, and not more often. */
    void tellIfOverloaded() {
        if (overloaded != toldOverloaded) {
            toldOverloaded = overloaded;
            LOG.atWarn()
                    .addKeyValue("committed-index", status.commitIndex())
                    .addKeyValue("applied-index", status.appliedIndex())
                    .addKeyValue("max-apply-gap", maxApplyGap)
                    .log(
                            overloaded
                                    ? "refusing requests: too many committed entries are not applied yet"
                                    : "taking requests again");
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
