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
     * @param backlog already counts each message that is added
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

    /** Proposes entries until {@code room} bytes are used. The last entry may exceed the budget. */
    void propose(RaftNode node, long budget) {
        for (long left = budget; left > 0 && !waiting.isEmpty(); ) {
            Propose next = takeFitting(left);
            left -= release(next);
            node.step(next);
        }
    }

    /** Discards the proposals that arrived before a time. Their members have already reported a timeout. */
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

    /** Removes the first message, or the part of it that fits. The remainder stays at the head of the queue. */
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
        Propose rest = new Propose(first.from(), first.to(), entries.subList(count, entries.size()));
        waiting.addFirst(new Waiting(rest, head.arrived));
        return new Propose(first.from(), first.to(), entries.subList(0, count));
    }
}
