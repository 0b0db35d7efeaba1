package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.read.ReadOnlyOption;

/** Handles vote and pre-vote requests. */
final class Voting {
    private final RaftState raft;

    Voting(RaftState raft) {
        this.raft = raft;
    }

    /** Grants or rejects a vote. Learners vote too, because a learner may have been promoted without knowing it yet. */
    void onVoteRequest(VoteRequest request) {
        boolean free = raft.vote == RaftState.NONE && raft.lead == RaftState.NONE;
        boolean canVote = raft.vote == request.from() || free || (request.preVote() && request.term() > raft.term);
        if (!canVote || !raft.log.isUpToDate(request.lastIndex(), request.lastTerm())) {
            reject(request);
            return;
        }
        traceVote("granted", request);
        // A grant carries the request's term. For a pre-vote this member's term may be lower, and the candidate would
        // discard it as stale.
        raft.outbox.send(VoteResponse.granted(raft.id, request.from(), request.term(), request.preVote()));
        if (!request.preVote()) {
            raft.timers.restartElection();
            raft.vote = request.from();
        }
    }

    void reject(VoteRequest request) {
        traceVote("rejected", request);
        long commit = raft.log.committed();
        long commitTerm = Math.max(raft.log.term(commit), 0);
        raft.outbox.send(
                new VoteResponse(raft.id, request.from(), raft.term, request.preVote(), true, commit, commitTerm));
    }

    /**
     * Returns true if a request must be ignored because the leader's lease has not expired (Raft thesis, section
     * 4.2.3). Leadership transfers are exempt.
     */
    boolean ignoresInLease(VoteRequest request) {
        boolean inLease = raft.config.checkQuorum() && raft.lead != RaftState.NONE && raft.timers.leaseRemaining() > 0;
        if (request.transfer() || !inLease) {
            return false;
        }
        raft.trace.info(
                "%x (last term %d, last index %d, vote %x) ignored %s from %x (last term %d, last index %d)"
                        + " in term %d: the leader's lease lasts %d more ticks",
                raft.id,
                raft.log.lastTerm(),
                raft.log.lastIndex(),
                raft.vote,
                request.type(),
                request.from(),
                request.lastTerm(),
                request.lastIndex(),
                raft.term,
                raft.timers.leaseRemaining());
        return true;
    }

    /**
     * Makes a follower forget its leader. Refused with lease-based reads, which rely on followers not voting during the
     * lease.
     */
    void forgetLeader() {
        if (raft.role != Role.FOLLOWER) {
            return;
        }
        if (raft.config.readOnlyOption() == ReadOnlyOption.LEASE_BASED) {
            raft.trace.error("cannot forget the leader: lease-based reads rely on followers honoring its lease");
        } else if (raft.lead != RaftState.NONE) {
            raft.trace.info("%x no longer regards %x as the leader of term %d", raft.id, raft.lead, raft.term);
            raft.lead = RaftState.NONE;
        }
    }

    private void traceVote(String decision, VoteRequest request) {
        raft.trace.info(
                "%x (last term %d, last index %d, vote %x) %s %s from %x (last term %d, last index %d) in term %d",
                raft.id,
                raft.log.lastTerm(),
                raft.log.lastIndex(),
                raft.vote,
                decision,
                request.type(),
                request.from(),
                request.lastTerm(),
                request.lastIndex(),
                raft.term);
    }
}
