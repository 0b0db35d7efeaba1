package dev.quoin.consensus.raft.algorithm.tracker;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.quorum.AckedIndexer;
import dev.quoin.consensus.raft.algorithm.quorum.Ballots.Ballot;
import dev.quoin.consensus.raft.algorithm.quorum.JointConfig;
import dev.quoin.consensus.raft.algorithm.quorum.VoteResult;
import org.jspecify.annotations.Nullable;

/** The active configuration, and the progress and votes of its members. */
public final class ProgressTracker implements AckedIndexer {
    private final int maxInflightMessages;
    private final long maxInflightBytes;
    private final Votes votes = new Votes();
    private ConfState config = ConfState.EMPTY;
    private JointConfig voters = JointConfig.of(config.voters(), config.votersOutgoing());
    private ProgressMap progress = new ProgressMap();

    /** Creates an empty tracker with the given in-flight limits per follower. */
    public ProgressTracker(int maxInflightMessages, long maxInflightBytes) {
        this.maxInflightMessages = maxInflightMessages;
        this.maxInflightBytes = maxInflightBytes;
    }

    /** Activates a configuration. */
    public void switchTo(ConfState newConfig, ProgressMap newProgress) {
        config = newConfig;
        voters = JointConfig.of(newConfig.voters(), newConfig.votersOutgoing());
        progress = newProgress;
    }

    /** Returns the active configuration. */
    public ConfState config() {
        return config;
    }

    /** Returns the voters. */
    public JointConfig voters() {
        return voters;
    }

    /** Returns the progress of all members. */
    public ProgressMap progress() {
        return progress;
    }

    /** Returns a member's progress, or null if the ID is not a member. */
    public @Nullable Progress progress(long id) {
        return progress.get(id);
    }

    /** Returns the votes of the current campaign. */
    public Votes votes() {
        return votes;
    }

    /**
     * Creates a new member's progress. The member is marked as recently active, so that the quorum check does not make
     * the leader step down before the member can respond.
     */
    public Progress newMember(long next, boolean learner) {
        Progress created = new Progress(next, new Inflights(maxInflightMessages, maxInflightBytes), learner);
        created.setRecentActive(true);
        return created;
    }

    /** Resets votes and progress for a new term. Only the local member's match index is known. */
    public void reset(long ownId, long lastIndex) {
        votes.reset();
        for (int i = 0; i < progress.size(); i++) {
            boolean learner = progress.at(i).isLearner();
            Progress fresh = new Progress(lastIndex + 1, new Inflights(maxInflightMessages, maxInflightBytes), learner);
            if (progress.idAt(i) == ownId) {
                fresh.matchOwnLog(lastIndex);
            }
            progress.put(progress.idAt(i), fresh);
        }
    }

    /** Returns true if the configuration has a single voter and is not joint. */
    public boolean isSingleton() {
        return config.voters().size() == 1 && !config.isJoint();
    }

    /** Returns the highest index that is in the logs of a quorum. */
    public long committed() {
        return voters.committedIndex(this);
    }

    @Override
    public long ackedIndex(long voter) {
        Progress found = progress.get(voter);
        return found == null ? UNKNOWN : found.match();
    }

    /** Returns true if a quorum has responded since the last check. */
    public boolean quorumActive() {
        return voters.voteResult(this::activity) == VoteResult.WON;
    }

    /** Returns the number of voters with the given ballot. */
    public int count(Ballot ballot) {
        int count = 0;
        for (int i = 0; i < progress.size(); i++) {
            if (!progress.at(i).isLearner() && votes.of(progress.idAt(i)) == ballot) {
                count++;
            }
        }
        return count;
    }

    /** Returns the result of the current campaign. */
    public VoteResult voteResult() {
        return voters.voteResult(votes);
    }

    private Ballot activity(long voter) {
        Progress found = progress.get(voter);
        if (found == null || found.isLearner()) {
            return Ballot.MISSING;
        }
        return found.isRecentActive() ? Ballot.GRANTED : Ballot.REJECTED;
    }
}
