package dev.quoin.consensus.raft.runtime.propose;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;

/**
 * Measures how long proposal batches wait in the queue. On the leader, also measures how long they take to commit.
 * Records one observation per batch to avoid a cost per proposal. Owned by the raft thread.
 */
public final class WriteStages {
    /** The number of in-flight batches tracked, a power of two. On overflow the oldest is dropped. */
    private static final int BATCHES = 1024;

    private final Meters.Histogram queue;
    private final Meters.Histogram log;
    private final long[] lastIndexes = new long[BATCHES];
    private final long[] begun = new long[BATCHES];
    private int first;
    private int next;

    public WriteStages(Meters meters) {
        queue = stage(meters, "queue");
        log = stage(meters, "log");
    }

    private static Meters.Histogram stage(Meters meters, String name) {
        return meters.histogram(
                "quoin_write_stage_duration_seconds",
                "How long batches of writes spend in the stages queue, log, apply and answer.",
                Meters.exponential(0.0001, 2, 17),
                new Label("stage", name));
    }

    /**
     * Records a proposed batch.
     *
     * @param offered the submission time of its first proposal
     * @param lastIndex the index of its last entry, or 0 if another member is the leader
     */
    public void proposed(long offered, long lastIndex, long now) {
        queue.observeNanos(now - offered);
        if (lastIndex > 0) {
            if (next - first == BATCHES) {
                first++;
            }
            lastIndexes[next & BATCHES - 1] = lastIndex;
            begun[next++ & BATCHES - 1] = now;
        }
    }

    /** Records that the entries up to an index were passed to the apply thread. */
    public void committed(long index, long now) {
        while (first != next && lastIndexes[first & BATCHES - 1] <= index) {
            log.observeNanos(now - begun[first++ & BATCHES - 1]);
        }
    }

    /** Discards the tracked batches. After a leader change, they may be committed at other indexes, or not at all. */
    public void leaderChanged() {
        first = next;
    }
}
