package dev.quoin.consensus.raft.runtime;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.coverage.RaftBranch;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Replaces a leader whose process has exited, without waiting for the election timeout. Owned by the raft thread.
 *
 * <p>A follower that suspects its leader sends the other voters a pre-vote request, but remains a follower. It gives up
 * the leader only when a quorum has sent such requests, so one bad link changes nothing. The requests describe their
 * senders' logs, so the followers agree on who campaigns first, and do not split the vote. These rules change only when
 * an election starts, never who can win.
 */
final class EarlyElection {
    /** The time that each candidate has before the next one in order campaigns. */
    private static final int TICKS_PER_CANDIDATE = 3;

    private static final Comparator<VoteRequest> BY_LOG = Comparator.comparingLong(VoteRequest::lastTerm)
            .thenComparingLong(VoteRequest::lastIndex)
            .thenComparingLong(VoteRequest::from);

    private final RaftNode node;
    private final PeerContact contact;
    private final ElectionLog elections;

    /** The pre-vote requests of the other voters since the leader's last message. */
    private final Map<Long, VoteRequest> others = new HashMap<>();

    private long term;
    private boolean suspects;
    private int ticksWithQuorum;

    EarlyElection(RaftNode node, PeerContact contact, ElectionLog elections) {
        this.node = node;
        this.contact = contact;
        this.elections = elections;
    }

    /** Handles the transport's hint that a member's process has exited. */
    void exited(long member) {
        dropOutdated();
        if (member == node.lead() && node.role() == Role.FOLLOWER && isVoter(node.id())) {
            suspects = true;
            contact.askVoters();
            decide();
        }
    }

    /** Observes a message before the algorithm handles it. */
    void received(PeerMessage message) {
        if (message instanceof VoteRequest request) {
            dropOutdated();
            if (request.preVote() && request.term() == term + 1 && isVoter(request.from())) {
                if (others.put(request.from(), request) == null && suspects) {
                    // A late message of the leader may have made the sender forget this member's request.
                    contact.askVoters();
                }
                decide();
            }
        } else if ((suspects || !others.isEmpty()) && contact.isFromLeader(message)) {
            reset();
        }
    }

    void tick() {
        dropOutdated();
        if (hasQuorum()) {
            ticksWithQuorum++;
            decide();
        }
    }

    private void decide() {
        if (!hasQuorum()) {
            return;
        }
        VoteRequest own = contact.preVoteRequest(node.id());
        long better = others.values().stream()
                .filter(other -> BY_LOG.compare(other, own) > 0)
                .count();
        boolean knowsAll = others.size() + 2 >= node.config().voters().size();
        if (node.lead() != 0) {
            node.forgetLeader();
            // The algorithm has ignored these requests, and one of their senders may already campaign.
            others.values().forEach(node::step);
        }
        if (own.lastIndex() > 0 && ticksWithQuorum >= better * TICKS_PER_CANDIDATE + (knowsAll ? 0 : 1)) {
            RaftBranch.RAFT_EARLY_ELECTION.reached();
            reset();
            elections.watch(node, "the leader's process has exited", node::campaign);
        }
    }

    private boolean hasQuorum() {
        return suspects && others.size() + 1 > node.config().voters().size() / 2;
    }

    private boolean isVoter(long id) {
        return node.config().voters().contains(id);
    }

    private void dropOutdated() {
        if (term != node.term() || node.role() != Role.FOLLOWER) {
            reset();
        }
    }

    private void reset() {
        term = node.term();
        suspects = false;
        ticksWithQuorum = 0;
        others.clear();
    }
}
