package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Queues outgoing messages. Most messages can be sent immediately. An append response or a vote response promises that
 * the sender's state will survive a crash. Such a response therefore waits until all currently unstable state is
 * durable, even if the response is addressed to the member itself. Rejections also wait, because they may depend on
 * unstable state.
 *
 * <p>A vote request waits too, because it promises that the candidate will never campaign in that term again. A
 * candidate can win without its own vote. If the request did not wait, the candidate could win, restart before the term
 * is stored, and win the same term again. Two logs could then hold different entries with the same index and term.
 */
final class Outbox {
    private final long ownId;
    private final boolean earlyVoteRequests;
    private List<PeerMessage> now = new ArrayList<>();
    private List<Message> afterAppend = new ArrayList<>();

    /**
     * Creates an empty outbox.
     *
     * @param earlyVoteRequests whether to send vote requests before the term is durable, which is unsafe
     */
    Outbox(long ownId, boolean earlyVoteRequests) {
        this.ownId = ownId;
        this.earlyVoteRequests = earlyVoteRequests;
    }

    void send(PeerMessage message) {
        if (message instanceof AppendResponse || message instanceof VoteResponse || startsTerm(message)) {
            afterAppend.add(message);
            return;
        }
        if (message.to() == ownId) {
            throw new IllegalStateException("a member cannot send itself a " + message.type());
        }
        now.add(message);
    }

    /**
     * Returns true for a vote request that must wait until the new term is durable. A pre-vote has no state to persist.
     */
    private boolean startsTerm(PeerMessage message) {
        return message instanceof VoteRequest request && !request.preVote() && !earlyVoteRequests;
    }

    boolean isEmpty() {
        return now.isEmpty() && afterAppend.isEmpty();
    }

    /** Removes and returns the messages that can be sent immediately. The caller may add to the list. */
    List<PeerMessage> takeNow() {
        List<PeerMessage> taken = now;
        now = new ArrayList<>();
        return taken;
    }

    /** Removes and returns the messages that must wait for the log write. The caller may add to the list. */
    List<Message> takeAfterAppend() {
        List<Message> taken = afterAppend;
        afterAppend = new ArrayList<>();
        return taken;
    }
}
