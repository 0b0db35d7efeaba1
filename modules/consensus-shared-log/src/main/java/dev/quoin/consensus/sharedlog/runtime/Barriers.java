package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The pending linearizable reads. Each read waits until this member has read back a record that was appended after the
 * read began. Any thread may add reads; only the engine thread removes them.
 */
final class Barriers {
    private static final int MAX = 1 << 16;

    private final long timeoutNanos;
    private final Queue<Read> incoming = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private List<Read> waiting = new ArrayList<>();

    /**
     * A pending read and its deadline.
     *
     * @param isInternal true for a barrier of the engine, which also runs while this member must not serve
     */
    record Read(Completion<Long> done, long deadline, boolean isInternal) {}

    Barriers(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Returns false if too many reads are pending. */
    boolean add(Completion<Long> done, long now, boolean isInternal) {
        if (count.incrementAndGet() > MAX) {
            count.decrementAndGet();
            return false;
        }
        incoming.add(new Read(done, now + timeoutNanos, isInternal));
        return true;
    }

    /** Removes all queued reads. Any append that starts afterwards is a valid barrier for them. */
    List<Read> take() {
        List<Read> taken = waiting;
        waiting = new ArrayList<>();
        for (Read next = incoming.poll(); next != null; next = incoming.poll()) {
            taken.add(next);
        }
        return taken;
    }

    /** Removes only the engine's own barriers. */
    List<Read> takeInternal() {
        List<Read> taken = new ArrayList<>();
        for (Read read : take()) {
            (read.isInternal ? taken : waiting).add(read);
        }
        return taken;
    }

    /** Queues reads again after their append failed. */
    void requeue(List<Read> reads) {
        waiting.addAll(reads);
    }

    void done(List<Read> reads, long index) {
        count.addAndGet(-reads.size());
        reads.forEach(read -> read.done.done(index));
    }

    void fail(List<Read> reads, Reason reason, String why) {
        count.addAndGet(-reads.size());
        reads.forEach(read -> read.done.failed(new ClusterException(reason, why)));
    }

    /** Fails the queued reads that have timed out. */
    void expire(long now, Reason reason, String why) {
        waiting = expire(take(), now, reason, why);
    }

    /** Fails those of the given reads that have timed out, and returns the rest. */
    List<Read> expire(List<Read> reads, long now, Reason reason, String why) {
        List<Read> left = new ArrayList<>();
        List<Read> late = new ArrayList<>();
        for (Read read : reads) {
            (now - read.deadline > 0 ? late : left).add(read);
        }
        fail(late, reason, why);
        return left;
    }
}
