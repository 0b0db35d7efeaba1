package dev.quoin.consensus.raft.runtime;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Tells an isolated member from one that only lacks a leader. A member has contact if it hears from a leader or from a
 * majority of the voters. It counts ticks, so a pause of this process is not isolation. Owned by the raft thread.
 */
final class PeerContact {
    /** The time that the other voters have to respond. */
    private static final int RESPONSE_TICKS = 3;

    /** A learner hears nothing during an election, so it waits for this many election timeouts. */
    private static final int LEARNER_TIMEOUTS = 3;

    private final RaftNode node;
    private final Consumer<PeerMessage> link;
    private final BooleanSupplier isStalled;
    private final int electionTicks;
    private IdSet heard = IdSet.EMPTY;
    private long silentTicks;

    /** The voters that were reported as exited, and have sent nothing since. */
    private IdSet exited = IdSet.EMPTY;

    PeerContact(RaftNode node, Consumer<PeerMessage> link, BooleanSupplier isStalled, int electionTicks) {
        this.node = node;
        this.link = link;
        this.isStalled = isStalled;
        this.electionTicks = electionTicks;
    }

    void exited(long member) {
        if (node.config().voters().contains(member)) {
            exited = exited.with(member);
        }
    }

    void received(PeerMessage message) {
        if (exited.contains(message.from())) {
            exited = exited.without(message.from());
        }
        if (silentTicks == 0) {
            return;
        }
        if (node.config().voters().contains(message.from())) {
            heard = heard.with(message.from());
        }
        if (isFromLeader(message) || hasMajority()) {
            silentTicks = 0;
            heard = IdSet.EMPTY;
        }
    }

    void tick() {
        if (hasMajority()) {
            silentTicks = 0;
            heard = IdSet.EMPTY;
        } else if (++silentTicks >= electionTicks
                && silentTicks < electionTicks + RESPONSE_TICKS
                && isVoter()
                && node.role() != Role.LEADER) {
            // Followers send each other nothing until one of them campaigns, which can take another election timeout.
            askVoters();
        }
    }

    /** Returns false if most voters are known to be down, because no other member could serve clients then either. */
    boolean isIsolated() {
        IdSet voters = node.config().voters();
        return silentTicks >= (isVoter() ? electionTicks + RESPONSE_TICKS : LEARNER_TIMEOUTS * electionTicks)
                && Arrays.stream(exited.toArray()).filter(voters::contains).count() <= voters.size() / 2;
    }

    boolean isFromLeader(PeerMessage message) {
        return (message instanceof Append || message instanceof Heartbeat) && message.term() >= node.term();
    }

    /**
     * Sends a pre-vote request to the other voters without campaigning. It changes no member's term or vote (Raft
     * thesis, section 9.6), and etcd members understand it too.
     */
    void askVoters() {
        for (long voter : node.config().voters().toArray()) {
            if (voter != node.id()) {
                link.accept(preVoteRequest(voter));
            }
        }
    }

    /**
     * Returns this member's request. A stalled member describes an empty log, so that the others do not wait for it.
     */
    VoteRequest preVoteRequest(long to) {
        boolean fit = !isStalled.getAsBoolean();
        return new VoteRequest(
                node.id(), to, node.term() + 1, true, fit ? node.lastIndex() : 0, fit ? node.lastTerm() : 0, false);
    }

    private boolean hasMajority() {
        return heard.size() + (isVoter() ? 1 : 0) > node.config().voters().size() / 2;
    }

    private boolean isVoter() {
        return node.config().voters().contains(node.id());
    }
}
