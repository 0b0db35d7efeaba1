package dev.quoin.consensus.raft.algorithm.read;

import dev.quoin.consensus.raft.algorithm.message.ReadIndex;
import dev.quoin.consensus.raft.algorithm.quorum.JointConfig;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * A FIFO queue of reads that wait for a quorum to confirm the leader. Each read gets a sequence number. A heartbeat
 * carries the latest number as its context, and the response confirms all reads up to that number. Many reads can
 * therefore share one heartbeat round.
 *
 * <p>Numbers are never reused, even across terms. If a number were reused, a delayed response could confirm a read that
 * began after the response was sent.
 */
public final class ReadQueue {
    /** The queue's capacity. Further reads are dropped, and their callers must retry. */
    public static final int MAX_WAITING = 1 << 16;

    private final Queue<Confirmed> waiting = new ArrayDeque<>();
    private final ReadAcks acks = new ReadAcks();
    private long confirmed;

    /**
     * A read that a quorum has confirmed.
     *
     * @param request the read request
     * @param index the commit index when the read was queued
     */
    public record Confirmed(ReadIndex request, long index) {}

    /** Queues a read at a commit index. Returns false if the queue is full. */
    public boolean add(ReadIndex request, long commit) {
        if (waiting.size() == MAX_WAITING) {
            return false;
        }
        waiting.add(new Confirmed(request, commit));
        return true;
    }

    /** Returns the heartbeat context that confirms all waiting reads, or 0 if there are none. */
    public long context() {
        return waiting.isEmpty() ? 0 : confirmed + waiting.size();
    }

    /** Records the read context that a member returned in its heartbeat response. */
    public void ack(long member, long context) {
        acks.record(member, context);
    }

    /** Releases all reads that a quorum has confirmed. */
    public void release(JointConfig voters, Consumer<Confirmed> each) {
        long upTo = Math.min(voters.committedIndex(acks), confirmed + waiting.size());
        while (confirmed < upTo) {
            confirmed++;
            each.accept(waiting.remove());
        }
    }

    /** Drops all waiting reads after a term change. Their callers must retry. */
    public void reset() {
        confirmed += waiting.size();
        waiting.clear();
        acks.clear();
    }
}
