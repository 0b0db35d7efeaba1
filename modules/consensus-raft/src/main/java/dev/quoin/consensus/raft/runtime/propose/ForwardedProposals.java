package dev.quoin.consensus.raft.runtime.propose;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Proposals that other members have forwarded to this one because it leads. Lives on the raft thread. */
public final class ForwardedProposals {
    private final RecentNumbers known = new RecentNumbers();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Backlog backlog;
    private long bytes;

    private record Waiting(Propose message, long arrived) {}

    /** @param backlog already counts each message that is added */
    public ForwardedProposals(Backlog backlog) {
        this.backlog = backlog;
    }

    /** @param number of the message; one that a link repeats is not proposed twice */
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

    /** The size of all that wait. */
    long bytes() {
        return bytes;
    }

    /** Proposes one entry after the other while there is room; the last one may take more than is left. */
    void propose(RaftNode node, long room) {
        for (long left = room; left > 0 && !waiting.isEmpty(); ) {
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

    /** Takes the first message, or as much of it as there is room for; the rest stays first. */
    private Propose takeFitting(long room) {
        Waiting head = waiting.remove();
        Propose first = head.message;
        List<Entry> entries = first.entries();
        long left = room;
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
