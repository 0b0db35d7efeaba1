package dev.quoin.core.watch;

import dev.quoin.api.support.HeapAccounts;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A bounded ring buffer of the most recent revisions, without gaps. While no watch is behind, the ring keeps only a few
 * revisions. A full ring would keep each revision alive for about a second, and objects with that lifetime are the most
 * expensive for the garbage collector. Used by the hub.
 */
final class Ring {
    private static final int FIRST_CAPACITY = 64;

    private final int maxRevisions;
    private final long maxBytes;
    private final long idleBytes;
    private final HeapAccounts.Account account;

    /** The size after the last eviction, for other threads. */
    private final AtomicLong keptBytes = new AtomicLong();

    /** Indexed by revision modulo the length, which is a power of two. */
    private @Nullable SharedRevision[] slots = new SharedRevision[FIRST_CAPACITY];

    private int size;
    private long bytes;
    private long last;

    /**
     * Creates an empty ring.
     *
     * @param maxBytes the size limit while a watch is behind
     * @param idleBytes the size limit while no watch is behind. The ring still keeps some revisions in that state, for
     *     new watches that start in the recent past
     */
    Ring(int maxRevisions, long maxBytes, long idleBytes, HeapAccounts parent) {
        this.account = parent.open("events", keptBytes::get);
        this.maxRevisions = maxRevisions;
        this.maxBytes = maxBytes;
        this.idleBytes = idleBytes;
    }

    /** Returns the last revision seen, even if the ring no longer holds it. */
    long last() {
        return last;
    }

    /** Returns the first revision in the ring, or {@code last() + 1} if it is empty. */
    long first() {
        return last + 1 - size;
    }

    /** Returns a revision, which must be in the ring. */
    SharedRevision get(long revision) {
        return Objects.requireNonNull(slots[slot(revision)]);
    }

    /** Empties the ring. The next revision to be added is {@code newLast + 1}. */
    void restart(long newLast) {
        slots = new SharedRevision[FIRST_CAPACITY];
        size = 0;
        bytes = 0;
        keptBytes.lazySet(0);
        last = newLast;
    }

    /** Appends a revision, which must directly follow the last one. */
    void add(SharedRevision revision) {
        if (size == slots.length) {
            grow();
        }
        last = revision.revision();
        slots[slot(last)] = revision;
        size++;
        bytes += revision.footprint();
    }

    /**
     * Evicts the oldest revisions until the ring is within its limits.
     *
     * @param wanted whether any watch is behind
     */
    void trim(boolean wanted) {
        // The ring is only a cache, so it leaves half of a scarce budget to connections and responses.
        long limit = wanted ? Math.min(maxBytes, account.allowance() / 2) : idleBytes;
        while (size > maxRevisions || bytes > limit) {
            int oldest = slot(first());
            bytes -= Objects.requireNonNull(slots[oldest]).footprint();
            slots[oldest] = null;
            size--;
        }
        keptBytes.lazySet(bytes);
    }

    private void grow() {
        @Nullable SharedRevision[] old = slots;
        long from = first();
        slots = new SharedRevision[old.length * 2];
        for (long revision = from; revision <= last; revision++) {
            slots[slot(revision)] = old[(int) (revision & (old.length - 1))];
        }
    }

    private int slot(long revision) {
        return (int) (revision & (slots.length - 1));
    }
}
