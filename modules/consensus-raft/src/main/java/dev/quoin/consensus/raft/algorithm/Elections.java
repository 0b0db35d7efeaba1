package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.quorum.Ballots.Ballot;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;

/** Runs the candidate's side of pre-votes and elections (Raft thesis, section 3.4). */
final class Elections {
    private final RaftState raft;
    private final Roles roles;
    private final Replication replication;

    Elections(RaftState raft, Roles roles, Replication replication) {
        this.raft = raft;
        this.roles = roles;
        this.replication = replication;
    }

    /** Starts a campaign after an election timeout or an explicit request. */
    void timeout() {
        begin(raft.config.preVote() ? Campaign.PRE_ELECTION : Campaign.ELECTION);
    }

    /** Starts a campaign if this member is eligible. */
    void begin(Campaign kind) {
        if (raft.isLeader()) {
            raft.trace.debug("%x does not campaign: it is the leader", raft.id);
        } else if (!raft.promotable()) {
            raft.trace.warn("%x does not campaign: it is not a voter, or it is installing a snapshot", raft.id);
        } else if (hasUnappliedConfChange()) {
            raft.trace.warn(
                    "%x does not campaign in term %d: a committed membership change is not applied yet",
                    raft.id, raft.term);
        } else {
            raft.trace.info("%x starts a campaign from term %d", raft.id, raft.term);
            campaign(kind);
        }
    }

    /**
     * Returns true if a membership change is committed but not applied, in which case this member would count votes
     * against an outdated configuration.
     */
    private boolean hasUnappliedConfChange() {
        return raft.log.hasUnappliedConfChange();
    }

    private void campaign(Campaign kind) {
        boolean pre = kind == Campaign.PRE_ELECTION;
        if (pre) {
            roles.becomePreCandidate();
        } else {
            roles.becomeCandidate();
        }
        // A pre-vote request carries the term that the real election would use.
        long term = pre ? raft.term + 1 : raft.term;
        IdSet voters = raft.tracker.config().allVoters();
        for (int i = 0; i < voters.size(); i++) {
            if (voters.get(i) == raft.id) {
                // The member's own vote counts only after it is durable, like any other vote.
                raft.outbox.send(VoteResponse.granted(raft.id, raft.id, term, pre));
            } else {
                request(kind, voters.get(i), term);
            }
        }
    }

    private void request(Campaign kind, long voter, long term) {
        long lastIndex = raft.log.lastIndex();
        long lastTerm = raft.log.lastTerm();
        VoteRequest request = new VoteRequest(
                raft.id, voter, term, kind == Campaign.PRE_ELECTION, lastIndex, lastTerm, kind == Campaign.TRANSFER);
        raft.trace.info(
                "%x (last term %d, last index %d) sends %s to %x in term %d",
                raft.id, lastTerm, lastIndex, request.type(), voter, raft.term);
        raft.outbox.send(request);
    }

    /**
     * Counts a vote. Ignores a pre-vote response during an election and vice versa, because it belongs to an earlier
     * round.
     */
    void onVoteResponse(VoteResponse answer) {
        if (answer.preVote() != (raft.role == Role.PRE_CANDIDATE)) {
            return;
        }
        raft.trace.info(
                "%x got %s (%s) from %x in term %d",
                raft.id, answer.type(), answer.reject() ? "rejected" : "granted", answer.from(), raft.term);
        raft.tracker.votes().record(answer.from(), !answer.reject());
        raft.trace.info(
                "%x counts %d in favor (%s) and %d against",
                raft.id, raft.tracker.count(Ballot.GRANTED), answer.type(), raft.tracker.count(Ballot.REJECTED));
        conclude();
        learnCommit(answer);
    }

    /**
     * Adopts the commit index from a vote rejection. This prevents a deadlock in which the candidate needs votes from
     * the old configuration, while those voters have longer logs and know of a new configuration that excludes them.
     */
    void learnCommit(VoteResponse answer) {
        boolean news = answer.reject()
                && answer.commitTerm() != 0
                && !raft.isLeader()
                && raft.log.maybeCommit(answer.commit(), answer.commitTerm());
        if (news && raft.role != Role.FOLLOWER && hasUnappliedConfChange()) {
            roles.becomeFollower(raft.term, RaftState.NONE);
        }
    }

    private void conclude() {
        switch (raft.tracker.voteResult()) {
            case WON -> {
                if (raft.role == Role.PRE_CANDIDATE) {
                    campaign(Campaign.ELECTION);
                } else {
                    roles.becomeLeader();
                    replication.broadcastAppend();
                }
            }
            case LOST -> roles.becomeFollower(raft.term, RaftState.NONE);
            case PENDING -> {}
        }
    }
}
