package dev.quoin.consensus.raft.runtime.propose;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Queues the proposals that other members forwarded to this leader. Owned by the raft thread. */
public final class ForwardedProposals {
    private final RecentNumbers known = new RecentNumbers();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Backlog backlog;
    private long bytes;

    private record Waiting(Propose message, long arrived) {}

    /**
     * Creates an empty queue.
     *
     * @param backlog the backlog in which the caller must count each message before adding it to this queue
     */
    public ForwardedProposals(Backlog backlog) {
        this.backlog = backlog;
    }

    /**
     * Queues a message unless it is a duplicate.
     *
     * @param number the proposal number that identifies duplicates
     */
    void add(long number, Propose message, long now) {
        bytes += Entry.payloadSize(message.entries());
        if (known.isNew(number)) {
            waiting.add(new Waiting(message, now));
        } else {
            release(message);
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the payload size of the queued proposals. */
    long bytes() {
        return bytes;
    }

    /** Proposes entries until {@code budget} bytes are used. The last entry may exceed the budget. */
    void propose(RaftNode node, long budget) {
        for (long left = budget; left > 0 && !waiting.isEmpty(); ) {
            Propose next = takeFitting(left);
            left -= release(next);
            node.step(next);
        }
    }

    /**
     * Discards the proposals that arrived before the given time. The members that forwarded them have already reported
     * a timeout to their clients.
     */
    void expire(long before) {
        while (!waiting.isEmpty() && waiting.element().arrived - before < 0) {
            release(waiting.remove().message);
        }
    }

    private long release(Propose message) {
        long size = Entry.payloadSize(message.entries());
        bytes -= size;
        backlog.remove(message.entries().size(), size);
        return size;
    }

    /**
     * Removes and returns the first message. If only some of its entries fit in the budget, the others stay at the head
     * of the queue.
     */
    private Propose takeFitting(long budget) {
        Waiting head = waiting.remove();
        Propose first = head.message;
        List<Entry> entries = first.entries();
        long left = budget;
        int count = 0;
        while (left > 0 && count < entries.size()) {
            left -= entries.get(count++).data().length;
        }
        if (count == entries.size()) {
            return first;
        }
        waiting.addFirst(new Waiting(first.slice(count, entries.size()), head.arrived));
        return first.slice(0, count);
    }
}
