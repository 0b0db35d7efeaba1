package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import dev.quoin.consensus.raft.algorithm.message.ReadIndex;
import dev.quoin.consensus.raft.algorithm.message.ReadIndexResponse;
import dev.quoin.consensus.raft.algorithm.message.StorageAppended;
import dev.quoin.consensus.raft.algorithm.message.StorageApplied;
import dev.quoin.consensus.raft.algorithm.message.TimeoutNow;
import dev.quoin.consensus.raft.algorithm.message.TransferLeader;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;

/**
 * Dispatches messages: checks the term, then handles role-independent messages, then dispatches by role. Uses
 * {@code instanceof} chains because the JVM generates a class on the first use of a pattern switch, which would delay
 * the first election.
 */
final class MessageSteps {
    private final RaftState raft;
    private final RaftParts parts;

    MessageSteps(RaftState raft, RaftParts parts) {
        this.raft = raft;
        this.parts = parts;
    }

    StepResult step(Message message) {
        if (!parts.termGate.admit(message)) {
            return StepResult.OK;
        }
        if (message instanceof StorageAppended report) {
            parts.storageReports.onAppended(report);
        } else if (message instanceof StorageApplied report) {
            parts.storageReports.onApplied(report);
        } else if (message instanceof VoteRequest request) {
            parts.voting.onVoteRequest(request);
        } else {
            PeerMessage other = (PeerMessage) message;
            return switch (raft.role) {
                case LEADER -> lead(other);
                case FOLLOWER -> follow(other);
                case CANDIDATE, PRE_CANDIDATE -> campaign(other);
            };
        }
        return StepResult.OK;
    }

    private StepResult lead(PeerMessage message) {
        if (message instanceof Propose proposal) {
            return propose(proposal);
        }
        if (message instanceof ReadIndex request) {
            parts.reads.onReadIndex(request);
            return StepResult.OK;
        }
        Progress sender = raft.tracker.progress(message.from());
        if (sender == null) {
            raft.trace.debug("%x ignored input about %x, which is not a member", raft.id, message.from());
        } else {
            learn(message, sender);
        }
        return StepResult.OK;
    }

    private StepResult propose(Propose proposal) {
        StepResult result = parts.proposals.propose(proposal.entries());
        Progress proposer = raft.tracker.progress(proposal.from());
        if (result == StepResult.OK && proposer != null) {
            parts.replication.await(proposer, raft.log.lastIndex());
        }
        return result;
    }

    private void learn(PeerMessage message, Progress sender) {
        if (message instanceof AppendResponse answer) {
            parts.acknowledgements.onAppendResponse(answer, sender);
        } else if (message instanceof HeartbeatResponse answer) {
            parts.acknowledgements.onHeartbeatResponse(answer, sender);
        } else if (message instanceof TransferLeader request) {
            parts.transfers.begin(request.from(), sender);
        }
    }

    private StepResult campaign(PeerMessage message) {
        if (message instanceof Propose) {
            return dropProposal();
        }
        if (isOfLeader(message)) {
            // Another member has won the election for this term.
            parts.roles.becomeFollower(message.term(), message.from());
            obey(message);
        } else if (message instanceof VoteResponse answer) {
            parts.elections.onVoteResponse(answer);
        } else if (message instanceof TimeoutNow) {
            raft.trace.debug(
                    "%x (term %d, %s) is already campaigning and ignored a leadership transfer from %x",
                    raft.id, raft.term, raft.role, message.from());
        }
        return StepResult.OK;
    }

    private StepResult follow(PeerMessage message) {
        if (isOfLeader(message)) {
            raft.timers.restartElection();
            raft.lead = message.from();
            obey(message);
        } else if (message instanceof Propose proposal) {
            return forward(proposal);
        } else if (message instanceof TransferLeader request) {
            forward(request);
        } else if (message instanceof ReadIndex request) {
            forward(request);
        } else if (message instanceof ReadIndexResponse answer) {
            raft.readStates.add(new ReadState(answer.index(), answer.requestId()));
        } else if (message instanceof VoteResponse answer) {
            parts.elections.learnCommit(answer);
        } else if (message instanceof TimeoutNow) {
            raft.trace.info(
                    "%x (term %d) was asked by %x to take over leadership",
                    raft.id, raft.term, message.from());
            parts.elections.begin(Campaign.TRANSFER);
        }
        return StepResult.OK;
    }

    private static boolean isOfLeader(PeerMessage message) {
        return message instanceof Append || message instanceof Heartbeat || message instanceof InstallSnapshot;
    }

    private void obey(PeerMessage message) {
        if (message instanceof Append append) {
            parts.following.onAppend(append);
        } else if (message instanceof Heartbeat heartbeat) {
            parts.following.onHeartbeat(heartbeat);
        } else if (message instanceof InstallSnapshot snapshot) {
            parts.following.onSnapshot(snapshot);
        }
    }

    private StepResult forward(Propose proposal) {
        if (raft.lead == RaftState.NONE) {
            return dropProposal();
        }
        if (raft.config.disableProposalForwarding()) {
            raft.trace.info(
                    "%x dropped a proposal for leader %x in term %d: forwarding is disabled", raft.id, raft.lead, raft.term);
            return StepResult.PROPOSAL_DROPPED;
        }
        raft.outbox.send(new Propose(sender(proposal), raft.lead, proposal.entries()));
        return StepResult.OK;
    }

    private void forward(TransferLeader request) {
        if (raft.lead == RaftState.NONE) {
            raft.trace.info("%x dropped a leadership transfer request: no leader is known in term %d", raft.id, raft.term);
            return;
        }
        raft.outbox.send(new TransferLeader(sender(request), raft.lead, raft.term));
    }

    private void forward(ReadIndex request) {
        if (raft.lead == RaftState.NONE) {
            raft.trace.info("%x dropped a read index request: no leader is known in term %d", raft.id, raft.term);
            return;
        }
        // A request forwarded for another member must not carry this member's term as a confirmation of the leader.
        long followed = raft.config.sparesMessages() && sender(request) == raft.id ? raft.term : 0;
        raft.outbox.send(new ReadIndex(sender(request), raft.lead, request.requestId(), followed));
    }

    private long sender(PeerMessage message) {
        return message.from() == RaftState.NONE ? raft.id : message.from();
    }

    private StepResult dropProposal() {
        raft.trace.info("%x dropped a proposal: no leader is known in term %d", raft.id, raft.term);
        return StepResult.PROPOSAL_DROPPED;
    }
}
