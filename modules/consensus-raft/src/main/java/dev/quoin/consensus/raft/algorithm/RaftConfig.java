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
 * @param asyncStorageWrites whether separate threads write the log and the state machine and respond with messages; if
 *     so, {@link RaftNode#advance} must not be called
 * @param maxSizePerMessage limit on the entries of one append, in encoded bytes; a single entry may be larger; 0 means
 *     one entry
 * @param maxCommittedSizePerReady limit on entries delivered for applying but not yet reported as applied, in encoded
 *     bytes
 * @param maxUncommittedSize limit on the leader's uncommitted entries, in payload bytes; further proposals are dropped
 * @param maxInflightMessages limit on unacknowledged appends per follower
 * @param maxInflightBytes limit on the payload of those appends; at least {@code maxSizePerMessage}
 * @param checkQuorum whether a leader steps down after an election timeout without contact with a majority, and voters
 *     ignore candidates while they hear from a leader
 * @param preVote whether a pre-vote precedes each election
 * @param readOnlyOption how the leader confirms its leadership before it serves a read
 * @param disableProposalForwarding whether a follower drops proposals instead of forwarding them
 * @param disableConfChangeValidation whether the leader accepts configuration changes unchecked; only for callers that
 *     validate them
 * @param stepDownOnRemoval whether a leader steps down once its own removal or demotion is applied
 * @param unsafeEarlyVoteRequests whether a candidate requests votes before its term is durable, as etcd's Raft does
 *     with asynchronous storage writes. It can then lead the same term again after a crash, so use this only to compare
 *     the two
 * @param sparesMessages whether to reduce traffic: followers do not acknowledge commit-only appends, a follower's read
 *     request confirms the leader, and the leader batches each round's updates per follower; disabled only to compare
 *     messages with etcd's Raft
 * @param randomInt returns a random number from 0 (inclusive) to its argument (exclusive); randomizes election timeouts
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
        boolean sparesMessages,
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
        require(id != 0, "cannot use none as id");
        require(
                id != StorageResponse.LOG_THREAD && id != StorageResponse.APPLY_THREAD,
                "cannot use local target as id");
        require(heartbeatTick > 0, "heartbeat tick must be greater than 0");
        require(electionTick > heartbeatTick, "election tick must be greater than heartbeat tick");
        require(maxSizePerMessage >= 0, "max message size must not be negative");
        require(maxCommittedSizePerReady > 0, "max committed size per ready must be greater than 0");
        require(maxUncommittedSize > 0, "max uncommitted size must be greater than 0");
        require(maxInflightMessages > 0, "max inflight messages must be greater than 0");
        require(maxInflightBytes >= maxSizePerMessage, "max inflight bytes must be >= max message size");
        require(
                readOnlyOption != ReadOnlyOption.LEASE_BASED || checkQuorum,
                "CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased");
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
