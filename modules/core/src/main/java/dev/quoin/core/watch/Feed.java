package dev.quoin.core.watch;

import dev.quoin.api.support.HeapAccounts;
import dev.quoin.core.store.RevisionEvents;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jctools.queues.SpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The bounded queue that carries applied revisions from the apply thread to the hub. If a batch does not fit, it is
 * dropped. The hub then detects the gap and reads the missing revisions from the revision log. The feed is closed while
 * there are no watches. Offering a batch to a closed feed costs only the read of one flag.
 */
final class Feed {
    private final SpscArrayQueue<Batch> queue;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final long maxBytes;
    private final HeapAccounts.Account account;

    private volatile boolean open;
    private volatile boolean lost;

    private record Batch(List<RevisionEvents> revisions, long bytes) {}

    Feed(int maxBatches, long maxBytes, HeapAccounts parent) {
        this.account = parent.open("events", waitingBytes::get);
        this.queue = new SpscArrayQueue<>(maxBatches);
        this.maxBytes = maxBytes;
    }

    /**
     * Offers a committed batch. Apply thread only.
     *
     * @return true if the hub must be woken
     */
    boolean offer(List<RevisionEvents> revisions) {
        if (!open || revisions.isEmpty()) {
            return false;
        }
        long bytes = 0;
        for (RevisionEvents revision : revisions) {
            bytes += SharedRevision.footprint(revision);
        }
        long before = waitingBytes.getAndAdd(bytes);
        if ((before > 0 && (before + bytes > maxBytes || !account.allows(before + bytes)))
                || !queue.offer(new Batch(revisions, bytes))) {
            waitingBytes.addAndGet(-bytes);
            lost = true;
        }
        return true;
    }

    /** Returns the next batch, or null. Hub only. */
    @Nullable
    List<RevisionEvents> poll() {
        Batch batch = queue.poll();
        if (batch == null) {
            return null;
        }
        waitingBytes.addAndGet(-batch.bytes());
        return batch.revisions();
    }

    boolean isEmpty() {
        return queue.isEmpty() && !lost;
    }

    /** Signals a gap to the hub, as if batches had been dropped. */
    void lose() {
        lost = true;
    }

    /** Returns true if batches were dropped since the last call. Hub only. */
    boolean takeLost() {
        if (!lost) {
            return false;
        }
        lost = false;
        return true;
    }

    /** Starts accepting batches. A batch that is being committed during this call may or may not arrive. Hub only. */
    void open() {
        open = true;
    }

    /** Stops accepting batches. Hub only. */
    void close() {
        open = false;
        lost = false;
        while (poll() != null) {
            // Discard the queued batches.
        }
    }
}
