package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.log.Storage;
import dev.quoin.consensus.raft.algorithm.read.ReadOnlyOption;
import dev.quoin.consensus.raft.algorithm.trace.Tracer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds a {@link RaftConfig}, which documents each setting. */
public final class RaftConfigBuilder {
    private final long id;
    private final Storage storage;
    private long applied;
    private int electionTick = 10;
    private int heartbeatTick = 1;
    private boolean asyncStorageWrites;
    private long maxSizePerMessage = RaftConfig.NO_LIMIT;
    private long maxCommittedSizePerReady = RaftConfig.NO_LIMIT;
    private long maxUncommittedSize = RaftConfig.NO_LIMIT;
    private int maxInflightMessages = 256;
    private long maxInflightBytes = RaftConfig.NO_LIMIT;
    private boolean checkQuorum = true;
    private boolean preVote = true;
    private ReadOnlyOption readOnlyOption = ReadOnlyOption.SAFE;
    private boolean disableProposalForwarding;
    private boolean disableConfChangeValidation;
    private boolean stepDownOnRemoval;
    private boolean unsafeEarlyVoteRequests;
    private boolean reduceMessages;
    private @Nullable IntUnaryOperator randomInt;
    private Tracer tracer = Tracer.NONE;

    RaftConfigBuilder(long id, Storage storage) {
        this.id = id;
        this.storage = storage;
    }

    /** Sets the state machine's applied index; 0 by default. */
    public RaftConfigBuilder applied(long index) {
        applied = index;
        return this;
    }

    /** Sets the election timeout in ticks; 10 by default. */
    public RaftConfigBuilder electionTick(int ticks) {
        electionTick = ticks;
        return this;
    }

    /** Sets the ticks between heartbeats; 1 by default. */
    public RaftConfigBuilder heartbeatTick(int ticks) {
        heartbeatTick = ticks;
        return this;
    }

    /** Sets whether separate threads write the log and the state machine; off by default. */
    public RaftConfigBuilder asyncStorageWrites(boolean on) {
        asyncStorageWrites = on;
        return this;
    }

    /** Sets the limit on the total size of the entries in one append; unlimited by default. */
    public RaftConfigBuilder maxSizePerMessage(long bytes) {
        maxSizePerMessage = bytes;
        return this;
    }

    /** Sets the size limit on entries delivered but not yet applied; none by default. */
    public RaftConfigBuilder maxCommittedSizePerReady(long bytes) {
        maxCommittedSizePerReady = bytes;
        return this;
    }

    /** Sets the size limit on the leader's uncommitted entries; none by default. */
    public RaftConfigBuilder maxUncommittedSize(long bytes) {
        maxUncommittedSize = bytes;
        return this;
    }

    /** Sets the limit on unacknowledged appends per follower; 256 by default. */
    public RaftConfigBuilder maxInflightMessages(int messages) {
        maxInflightMessages = messages;
        return this;
    }

    /** Sets the payload limit on unacknowledged appends per follower; none by default. */
    public RaftConfigBuilder maxInflightBytes(long bytes) {
        maxInflightBytes = bytes;
        return this;
    }

    /**
     * Sets whether a leader steps down when it loses contact with a quorum; on by default. If this setting is on,
     * voters also ignore candidates until the leader's lease has expired.
     */
    public RaftConfigBuilder checkQuorum(boolean on) {
        checkQuorum = on;
        return this;
    }

    /** Sets whether a pre-vote precedes each election; on by default. */
    public RaftConfigBuilder preVote(boolean on) {
        preVote = on;
        return this;
    }

    /** Sets how the leader confirms its leadership for reads; with a heartbeat round by default. */
    public RaftConfigBuilder readOnlyOption(ReadOnlyOption option) {
        readOnlyOption = option;
        return this;
    }

    /** Sets whether a follower drops proposals instead of forwarding them; off by default. */
    public RaftConfigBuilder disableProposalForwarding(boolean on) {
        disableProposalForwarding = on;
        return this;
    }

    /** Sets whether a leader accepts configuration changes unchecked; off by default. */
    public RaftConfigBuilder disableConfChangeValidation(boolean on) {
        disableConfChangeValidation = on;
        return this;
    }

    /** Sets whether a leader steps down once its own removal is applied; off by default. */
    public RaftConfigBuilder stepDownOnRemoval(boolean on) {
        stepDownOnRemoval = on;
        return this;
    }

    /**
     * Sets whether a candidate asks for votes before its term is durable; off by default, and only for comparisons with
     * etcd's Raft.
     */
    public RaftConfigBuilder unsafeEarlyVoteRequests(boolean on) {
        unsafeEarlyVoteRequests = on;
        return this;
    }

    /** Sets whether to omit redundant messages that etcd's Raft sends; off by default. */
    public RaftConfigBuilder reduceMessages(boolean on) {
        reduceMessages = on;
        return this;
    }

    /** Sets the function that returns a random number below a given bound. This setting is required. */
    public RaftConfigBuilder randomInt(IntUnaryOperator source) {
        randomInt = source;
        return this;
    }

    /** Sets the destination of log lines; they are discarded by default. */
    public RaftConfigBuilder tracer(Tracer target) {
        tracer = target;
        return this;
    }

    /**
     * Builds the configuration.
     *
     * @throws IllegalArgumentException if a setting is invalid or the random source is missing
     */
    public RaftConfig build() {
        IntUnaryOperator random = randomInt;
        if (random == null) {
            throw new IllegalArgumentException("randomInt must be set");
        }
        return new RaftConfig(
                id,
                storage,
                applied,
                electionTick,
                heartbeatTick,
                asyncStorageWrites,
                maxSizePerMessage,
                maxCommittedSizePerReady,
                maxUncommittedSize,
                maxInflightMessages,
                maxInflightBytes,
                checkQuorum,
                preVote,
                readOnlyOption,
                disableProposalForwarding,
                disableConfChangeValidation,
                stepDownOnRemoval,
                unsafeEarlyVoteRequests,
                reduceMessages,
                random,
                tracer);
    }
}
