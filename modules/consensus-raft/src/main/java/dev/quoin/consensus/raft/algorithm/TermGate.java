package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.StorageAppended;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;

/** Checks the term of each message before its content is processed. */
final class TermGate {
    private final RaftState raft;
    private final Roles roles;
    private final Voting voting;
    private final StorageReports storageReports;

    TermGate(RaftState raft, Roles roles, Voting voting, StorageReports storageReports) {
        this.raft = raft;
        this.roles = roles;
        this.voting = voting;
        this.storageReports = storageReports;
    }

    /** Moves this member to the message's term if required. Returns true if the message should be processed. */
    boolean admit(Message message) {
        long term = message.term();
        if (term == 0 || term == raft.term) {
            return true;
        }
        return term > raft.term ? admitHigher(message) : admitLower(message);
    }

    private boolean admitHigher(Message message) {
        if (message instanceof VoteRequest request && voting.ignoresInLease(request)) {
            return false;
        }
        if (isOfFutureTerm(message)) {
            return true;
        }
        raft.trace.info(
                "%x leaves term %d: %s from %x has term %d",
                raft.id, raft.term, message.type(), message.from(), message.term());
        roles.becomeFollower(message.term(), isFromLeader(message) ? message.from() : RaftState.NONE);
        return true;
    }

    /**
     * Returns true for a pre-vote request or grant. Their term has not started yet, so they must not raise the
     * receiver's term.
     */
    private static boolean isOfFutureTerm(Message message) {
        return (message instanceof VoteRequest request && request.preVote())
                || (message instanceof VoteResponse answer && answer.preVote() && !answer.reject());
    }

    private static boolean isFromLeader(Message message) {
        return message instanceof Append || message instanceof Heartbeat || message instanceof InstallSnapshot;
    }

    private boolean admitLower(Message message) {
        switch (message) {
            case Append append when answersOutdated() -> answerOutdated(append);
            case Heartbeat heartbeat when answersOutdated() -> answerOutdated(heartbeat);
            // Dropping these could deadlock two members: one with the higher term and one with the longer log.
            case VoteRequest request when request.preVote() -> voting.reject(request);
            case StorageAppended report -> storageReports.onOutdated(report);
            default ->
                raft.trace.info(
                        "%x (term %d) discarded a stale %s from %x with term %d",
                        raft.id, raft.term, message.type(), message.from(), message.term());
        }
        return false;
    }

    private boolean answersOutdated() {
        return raft.config.checkQuorum() || raft.config.preVote();
    }

    /**
     * Notifies the leader of an earlier term about the current term. Otherwise this member could be stuck, because
     * members that hear from that leader ignore its vote requests.
     */
    private void answerOutdated(Message message) {
        raft.outbox.send(AppendResponse.accepted(raft.id, message.from(), raft.term, 0));
    }
}
