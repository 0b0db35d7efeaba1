package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.TimeoutNow;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.quorum.Ballots.Ballot;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.algorithm.read.ReadOnlyOption;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import java.util.List;

/**
 * Decides which member leads: role transitions, campaigns, votes, the quorum check and leadership transfers (Raft
 * thesis, sections 3.4, 3.6.1, 3.10 and 9.6). {@link Dispatcher} has checked a message's term before it arrives here.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>After startup, only this class changes the role, the term and the vote. The term never decreases.
 *   <li>A member votes for at most one candidate per term, and only if the candidate's log is at least as up to date as
 *       its own. Any two quorums overlap, so a term has at most one leader, and that leader has every committed entry.
 *   <li>A vote counts only after it is durable. {@link Outbox} holds it back until then.
 * </ul>
 */
final class Elections {
    private final RaftState raft;
    private final LeaderReplication replication;

    Elections(RaftState raft, LeaderReplication replication) {
        this.raft = raft;
        this.replication = replication;
    }

    // Role transitions

    void becomeFollower(long term, long lead) {
        reset(term);
        raft.lead = lead;
        raft.role = Role.FOLLOWER;
        raft.trace.info("%x became follower at term %d", raft.id, raft.term);
    }

    /** Increments the term and votes for this member. */
    private void becomeCandidate() {
        refuseIf(raft.role == Role.LEADER, "a leader cannot become a candidate");
        reset(raft.term + 1);
        raft.vote = raft.id;
        raft.role = Role.CANDIDATE;
        raft.trace.info("%x became candidate at term %d", raft.id, raft.term);
    }

    /**
     * Starts a pre-vote. A pre-vote changes neither the term nor the vote, so it cannot disrupt a working leader (Raft
     * thesis, section 9.6).
     */
    private void becomePreCandidate() {
        refuseIf(raft.role == Role.LEADER, "a leader cannot become a pre-candidate");
        raft.tracker.votes().reset();
        raft.lead = RaftState.NONE;
        raft.role = Role.PRE_CANDIDATE;
        raft.trace.info("%x became pre-candidate at term %d", raft.id, raft.term);
    }

    private void becomeLeader() {
        refuseIf(raft.role == Role.FOLLOWER, "a follower cannot become leader without an election");
        reset(raft.term);
        raft.lead = raft.id;
        raft.role = Role.LEADER;
        Progress own = raft.tracker.progress(raft.id);
        refuseIf(own == null, "the elected member is not in its own configuration");
        if (own != null) {
            own.becomeReplicate();
            own.setRecentActive(true);
        }
        // Any entry may be a membership change. Instead of scanning the log for one, accept no new change until the
        // whole log is applied.
        raft.pendingConfIndex = raft.log.lastIndex();
        beginTerm();
        raft.trace.info("%x became leader at term %d", raft.id, raft.term);
    }

    /**
     * Appends an empty entry, because entries of earlier terms are committed only together with an entry of the current
     * term.
     */
    private void beginTerm() {
        Entry empty = new Entry(raft.term, raft.log.lastIndex() + 1, EntryType.NORMAL, Entry.NO_DATA);
        if (!replication.appendLocally(List.of(empty))) {
            throw raft.trace.fatal("the new leader could not append its first entry");
        }
    }

    private void reset(long term) {
        if (raft.term != term) {
            raft.term = term;
            raft.vote = RaftState.NONE;
        }
        raft.lead = RaftState.NONE;
        raft.timers.reset();
        raft.leadTransferee = RaftState.NONE;
        raft.tracker.reset(raft.id, raft.log.lastIndex());
        raft.pendingConfIndex = 0;
        replication.reset();
    }

    private void refuseIf(boolean wrong, String why) {
        if (wrong) {
            throw raft.trace.fatal("%s", why);
        }
    }

    // Campaigns

    /** Advances the election timer of a member that is not the leader. */
    void tickElection() {
        raft.timers.tickElection();
        if (raft.promotable() && raft.timers.electionDue(raft.stalled)) {
            raft.timers.restartElection();
            startCampaign();
        }
    }

    /** Starts a campaign after an election timeout or an explicit request. */
    void startCampaign() {
        startCampaign(raft.config.preVote() ? Campaign.PRE_ELECTION : Campaign.ELECTION);
    }

    /** Starts a campaign if this member is eligible. */
    void startCampaign(Campaign kind) {
        if (raft.isLeader()) {
            raft.trace.debug("%x does not campaign: it is the leader", raft.id);
        } else if (!raft.isOwnLogElectable()) {
            raft.trace.info("%x does not campaign: another member has a later log", raft.id);
        } else if (!raft.promotable()) {
            raft.trace.warn("%x does not campaign: it is not a voter, or it is installing a snapshot", raft.id);
        } else if (hasUnappliedConfChange()) {
            raft.trace.info(
                    "%x does not campaign in term %d: a committed membership change is not applied yet",
                    raft.id, raft.term);
        } else {
            raft.trace.info("%x starts a campaign from term %d", raft.id, raft.term);
            requestVotes(kind);
        }
    }

    /**
     * Returns true if a membership change is committed but not applied. If this member campaigned in that state, it
     * would count the votes using an outdated configuration.
     */
    private boolean hasUnappliedConfChange() {
        return raft.log.hasUnappliedConfChange();
    }

    private void requestVotes(Campaign kind) {
        boolean pre = kind == Campaign.PRE_ELECTION;
        if (pre) {
            becomePreCandidate();
        } else {
            becomeCandidate();
        }
        // A pre-vote request carries the term that the real election would use.
        long term = pre ? raft.term + 1 : raft.term;
        IdSet voters = raft.tracker.config().allVoters();
        for (int i = 0; i < voters.size(); i++) {
            if (voters.get(i) == raft.id) {
                // The member's own vote counts only after it is durable, like any other vote.
                raft.outbox.send(VoteResponse.granted(raft.id, raft.id, term, pre));
            } else {
                requestVote(kind, voters.get(i), term);
            }
        }
    }

    private void requestVote(Campaign kind, long voter, long term) {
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
     * Counts a vote. Ignores a pre-vote response during an election, and a vote response during a pre-vote, because
     * such a response belongs to an earlier round.
     */
    void onVoteResponse(VoteResponse response) {
        if (response.preVote() != (raft.role == Role.PRE_CANDIDATE)) {
            return;
        }
        raft.trace.info(
                "%x got %s (%s) from %x in term %d",
                raft.id, response.type(), response.reject() ? "rejected" : "granted", response.from(), raft.term);
        raft.tracker.votes().record(response.from(), !response.reject());
        raft.trace.info(
                "%x counts %d in favor (%s) and %d against",
                raft.id, raft.tracker.count(Ballot.GRANTED), response.type(), raft.tracker.count(Ballot.REJECTED));
        tallyVotes();
        learnCommit(response);
    }

    /**
     * Adopts the commit index from a vote rejection, so that the candidate learns of committed membership changes.
     * Without this, the cluster could deadlock. A candidate that still uses the old configuration may need the votes of
     * removed members. The removed members reject the candidate, because their logs are longer. They do not campaign
     * either, because they know that they were removed.
     */
    void learnCommit(VoteResponse response) {
        boolean advanced = response.reject()
                && response.commitTerm() != 0
                && !raft.isLeader()
                && raft.log.maybeCommit(response.commit(), response.commitTerm());
        if (advanced && raft.role != Role.FOLLOWER && hasUnappliedConfChange()) {
            becomeFollower(raft.term, RaftState.NONE);
        }
    }

    private void tallyVotes() {
        switch (raft.tracker.voteResult()) {
            case WON -> {
                if (raft.role == Role.PRE_CANDIDATE) {
                    requestVotes(Campaign.ELECTION);
                } else {
                    becomeLeader();
                    replication.broadcastAppend();
                }
            }
            case LOST -> becomeFollower(raft.term, RaftState.NONE);
            case PENDING -> {}
        }
    }

    // Voting

    /** See {@link RaftNode#limitElections}. A member whose log is below the limit gives up its role and its leader. */
    void limit(long lastIndex, long lastTerm, long minTerm) {
        raft.electableIndex = lastIndex;
        raft.electableTerm = lastTerm;
        if (minTerm > raft.term
                || ((raft.role != Role.FOLLOWER || raft.lead != RaftState.NONE) && !raft.isOwnLogElectable())) {
            becomeFollower(Math.max(minTerm, raft.term), RaftState.NONE);
        }
    }

    /** Grants or rejects a vote. Learners vote too, because a learner may have been promoted without knowing it yet. */
    void onVoteRequest(VoteRequest request) {
        boolean undecided = raft.vote == RaftState.NONE && raft.lead == RaftState.NONE;
        boolean canVote = raft.vote == request.from() || undecided || (request.preVote() && request.term() > raft.term);
        boolean isElectable = raft.isElectable(request.lastIndex(), request.lastTerm());
        if (!canVote || !raft.log.isUpToDate(request.lastIndex(), request.lastTerm()) || !isElectable) {
            rejectVote(request);
            return;
        }
        traceVote("granted", request);
        // A grant carries the term of the request, not this member's own term. During a pre-vote, this member's own
        // term may be lower. The candidate would discard a grant with the lower term as stale.
        raft.outbox.send(VoteResponse.granted(raft.id, request.from(), request.term(), request.preVote()));
        if (!request.preVote()) {
            raft.timers.restartElection();
            raft.vote = request.from();
        }
    }

    void rejectVote(VoteRequest request) {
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
     * Makes a follower forget its leader. Does nothing if lease-based reads are enabled. A follower that forgot its
     * leader could vote during the leader's lease, which would make lease-based reads unsafe.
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

    // Quorum check

    /**
     * Steps down if this leader has not heard from a quorum recently. A leader without a quorum cannot commit, and may
     * already have been replaced (Raft thesis, section 6.2).
     */
    void checkQuorum() {
        if (!raft.config.checkQuorum()) {
            return;
        }
        if (!raft.tracker.quorumActive()) {
            raft.trace.warn("%x steps down: no quorum responded within an election timeout", raft.id);
            becomeFollower(raft.term, RaftState.NONE);
        }
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                progress.at(i).setRecentActive(false);
            }
        }
    }

    // Leadership transfer

    /**
     * Starts a leadership transfer (Raft thesis, section 3.10). The leader drops proposals until the transfer completes
     * or an election timeout passes.
     */
    void onTransferRequest(long transferee, Progress progress) {
        if (progress.isLearner()) {
            raft.trace.debug("%x refused to transfer leadership to a learner", raft.id);
            return;
        }
        if (raft.leadTransferee == transferee) {
            raft.trace.info("%x (term %d) is already transferring leadership to %x", raft.id, raft.term, transferee);
            return;
        }
        if (raft.leadTransferee != RaftState.NONE) {
            long previous = raft.leadTransferee;
            abortTransfer();
            raft.trace.info("%x (term %d) canceled the leadership transfer to %x", raft.id, raft.term, previous);
        }
        if (transferee == raft.id) {
            raft.trace.debug("%x ignored a request to transfer leadership to itself", raft.id);
            return;
        }
        startTransfer(transferee, progress);
    }

    private void startTransfer(long transferee, Progress progress) {
        raft.trace.info("%x (term %d) begins a leadership transfer to %x", raft.id, raft.term, transferee);
        raft.timers.restartElection();
        raft.leadTransferee = transferee;
        if (progress.match() == raft.log.lastIndex()) {
            sendTimeoutNow(transferee);
            raft.trace.info("%x asks %x to campaign now: its log is up to date", raft.id, transferee);
        } else {
            replication.sendAppend(transferee, progress);
        }
    }

    /** Tells the transfer target to campaign, if the target's log has caught up with the leader's. */
    void continueTransfer(long from, Progress progress) {
        if (from == raft.leadTransferee && progress.match() == raft.log.lastIndex()) {
            raft.trace.info("%x asks %x to campaign now: its log has caught up", raft.id, from);
            sendTimeoutNow(from);
        }
    }

    void abortTransfer() {
        raft.leadTransferee = RaftState.NONE;
    }

    private void sendTimeoutNow(long to) {
        raft.outbox.send(new TimeoutNow(raft.id, to, raft.term));
    }
}
