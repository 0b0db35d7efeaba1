package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.log.Storage;
import dev.quoin.consensus.raft.algorithm.message.StorageResponse;
import dev.quoin.consensus.raft.algorithm.read.ReadOnlyOption;
import dev.quoin.consensus.raft.algorithm.trace.Tracer;
import java.util.function.IntUnaryOperator;

/**
 * The settings of one Raft member. Create them with {@link #builder}.
 *
 * @param id the member ID; neither 0 nor one of the two IDs reserved for the log and apply threads
 * @param storage the durable log and state
 * @param applied the state machine's applied index; entries up to it are not delivered again
 * @param electionTick the election timeout in ticks; each member randomizes it between this value and twice this value
 * @param heartbeatTick ticks between heartbeats; less than {@code electionTick}
 * @param asyncStorageWrites whether separate threads write to the log and the state machine, and report completion
 *     through messages; if so, {@link RaftNode#advance} must not be called
 * @param maxSizePerMessage limit on the total size of the entries in one append, in encoded bytes. A single entry may
 *     exceed the limit, so 0 means one entry per append
 * @param maxCommittedSizePerReady limit on the total size of the entries that have been delivered to the state machine
 *     but not yet reported as applied, in encoded bytes
 * @param maxUncommittedSize limit on the leader's uncommitted entries, in payload bytes; further proposals are dropped
 * @param maxInflightMessages limit on unacknowledged appends per follower
 * @param maxInflightBytes limit on the payload of those appends; at least {@code maxSizePerMessage}
 * @param checkQuorum whether a leader steps down if it has not heard from a majority for an election timeout. If so,
 *     voters also ignore candidates while they hear from a leader
 * @param preVote whether a pre-vote precedes each election
 * @param readOnlyOption how the leader confirms its leadership before it serves a read
 * @param disableProposalForwarding whether a follower drops proposals instead of forwarding them
 * @param disableConfChangeValidation whether the leader accepts configuration changes unchecked; only for callers that
 *     validate them
 * @param stepDownOnRemoval whether a leader steps down once its own removal or demotion is applied
 * @param unsafeEarlyVoteRequests whether a candidate requests votes before its term is durable, as etcd's Raft does
 *     with asynchronous storage writes. A member could then lead the same term again after a crash, so use this only
 *     for comparisons with etcd's Raft
 * @param reduceMessages whether to send fewer messages. If so, followers do not acknowledge appends that carry only the
 *     commit index, a follower's read request counts as its confirmation of the leader, acknowledged appends replace
 *     heartbeats, and the leader batches each round's updates per follower. Disable this only to compare messages with
 *     etcd's Raft
 * @param randomInt the source of randomness for election timeouts; returns a random number from 0 (inclusive) to its
 *     argument (exclusive)
 * @param tracer the destination of log lines
 */
public record RaftConfig(
        long id,
        Storage storage,
        long applied,
        int electionTick,
        int heartbeatTick,
        boolean asyncStorageWrites,
        long maxSizePerMessage,
        long maxCommittedSizePerReady,
        long maxUncommittedSize,
        int maxInflightMessages,
        long maxInflightBytes,
        boolean checkQuorum,
        boolean preVote,
        ReadOnlyOption readOnlyOption,
        boolean disableProposalForwarding,
        boolean disableConfChangeValidation,
        boolean stepDownOnRemoval,
        boolean unsafeEarlyVoteRequests,
        boolean reduceMessages,
        IntUnaryOperator randomInt,
        Tracer tracer) {
    /** The value that disables a limit. */
    public static final long NO_LIMIT = Long.MAX_VALUE;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException for the first invalid setting
     */
    public RaftConfig {
        require(id != 0, "the member ID must not be 0");
        require(
                id != StorageResponse.LOG_THREAD && id != StorageResponse.APPLY_THREAD,
                "the member ID is reserved for the log and apply threads");
        require(heartbeatTick > 0, "heartbeatTick must be positive");
        require(electionTick > heartbeatTick, "electionTick must exceed heartbeatTick");
        require(maxSizePerMessage >= 0, "maxSizePerMessage must not be negative");
        require(maxCommittedSizePerReady > 0, "maxCommittedSizePerReady must be positive");
        require(maxUncommittedSize > 0, "maxUncommittedSize must be positive");
        require(maxInflightMessages > 0, "maxInflightMessages must be positive");
        require(maxInflightBytes >= maxSizePerMessage, "maxInflightBytes must be at least maxSizePerMessage");
        require(readOnlyOption != ReadOnlyOption.LEASE_BASED || checkQuorum, "lease-based reads require checkQuorum");
    }

    /**
     * Returns a builder with the defaults: no size limits, pre-vote and check-quorum on, safe reads, synchronous
     * storage writes.
     */
    public static RaftConfigBuilder builder(long id, Storage storage) {
        return new RaftConfigBuilder(id, storage);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
