package dev.quoin.consensus.raft.runtime.propose;

import dev.quoin.api.consensus.ConsensusNode.DropListener;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.StepResult;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Queues this member's commands and proposes them in batches. Each batch fits in one message. Owned by the raft thread.
 */
public final class ProposalQueue {
    /** The size limit of a message that holds more than one command. */
    private static final long MAX_BYTES = 512 << 10;

    private final Queue<Proposal> waiting = new ArrayDeque<>();
    private final Backlog backlog;
    private long bytes;

    /**
     * Creates an empty queue.
     *
     * @param backlog the backlog in which the caller must count each proposal before adding it to this queue
     */
    public ProposalQueue(Backlog backlog) {
        this.backlog = backlog;
    }

    /**
     * A queued command.
     *
     * @param onDropped notified if the command will definitely not be committed
     * @param offered the time at which the command was submitted
     */
    public record Proposal(byte[] command, DropListener onDropped, long offered) {}

    /** The link to the leader. */
    @FunctionalInterface
    public interface Link {
        /**
         * Sends a message, and returns false if it was definitely not sent.
         *
         * @param proposers the listener of each entry, in the same order
         */
        boolean send(Propose message, List<DropListener> proposers);
    }

    public void add(Proposal proposal) {
        waiting.add(proposal);
        bytes += proposal.command.length;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the payload size of the queued proposals. */
    public long bytes() {
        return bytes;
    }

    /** Returns the submission time of the oldest queued command. */
    public long firstOffered() {
        return waiting.element().offered;
    }

    /**
     * Appends commands to the leader's log until {@code budget} bytes are used. The last command may exceed the budget.
     */
    void append(RaftNode node, long budget) {
        for (long left = budget; left > 0 && !waiting.isEmpty(); ) {
            List<byte[]> group = nextGroup(Math.min(left, MAX_BYTES));
            if (node.propose(group) == StepResult.PROPOSAL_DROPPED) {
                dropAll(Reason.LEADER_CHANGED);
            } else {
                left -= remove(group.size(), node.term(), true);
            }
        }
    }

    /**
     * Sends the queued commands to the leader. Returns false if the link refuses a message, in which case the unsent
     * commands stay at the head of the queue. Drops abandoned commands, which may have waited for a broken link.
     *
     * @param bound whether to bind the commands to the current term
     */
    boolean forward(RaftNode node, Link link, boolean bound) {
        while (!waiting.isEmpty()) {
            List<Entry> group = new ArrayList<>();
            List<DropListener> proposers = new ArrayList<>();
            long size = 0;
            for (Proposal proposal : waiting) {
                size += proposal.command.length;
                if ((size > MAX_BYTES && !group.isEmpty()) || proposal.onDropped.isAbandoned()) {
                    break;
                }
                group.add(Entry.proposal(proposal.command));
                proposers.add(proposal.onDropped);
            }
            if (group.isEmpty()) {
                dropFirst(Reason.OVERLOADED);
                continue;
            }
            if (!link.send(new Propose(node.id(), node.lead(), group, bound ? node.term() : 0), proposers)) {
                return false;
            }
            remove(group.size(), node.term(), bound);
        }
        return true;
    }

    void dropAll(Reason reason) {
        while (!waiting.isEmpty()) {
            dropFirst(reason);
        }
    }

    /** Drops the commands that were offered before a time. */
    void expire(long before) {
        while (!waiting.isEmpty() && firstOffered() - before < 0) {
            dropFirst(Reason.OVERLOADED);
        }
    }

    private void dropFirst(Reason reason) {
        Proposal first = waiting.remove();
        release(1, first.command.length);
        first.onDropped.dropped(reason);
    }

    private List<byte[]> nextGroup(long maxBytes) {
        List<byte[]> group = new ArrayList<>();
        long size = 0;
        for (Proposal proposal : waiting) {
            size += proposal.command.length;
            if (size > maxBytes && !group.isEmpty()) {
                break;
            }
            group.add(proposal.command);
        }
        return group;
    }

    private long remove(int count, long term, boolean bound) {
        long size = 0;
        for (int i = 0; i < count; i++) {
            Proposal taken = waiting.remove();
            taken.onDropped.begun();
            taken.onDropped.sent(term, bound);
            size += taken.command.length;
        }
        release(count, size);
        return size;
    }

    private void release(int count, long size) {
        bytes -= size;
        backlog.remove(count, size);
    }
}
