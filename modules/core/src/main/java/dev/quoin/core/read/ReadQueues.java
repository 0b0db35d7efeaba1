package dev.quoin.core.read;

import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.ResourceQueue;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.store.ClientViews;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.WireBuffer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The queues of the reads that leave the event loops. A read that cannot start at once first gets a brief trial, which
 * completes it if it is small. Small reads therefore do not wait for large ones to end. Thread-safe.
 */
public final class ReadQueues {
    /** The size of the largest response that a trial sends. */
    static final int SMALL_BYTES = 64 << 10;

    /** The size of the largest short list. It fits in one full chunk, after which it needs no permit. */
    private static final int SHORT_BYTES = 240 << 10;

    /** The heap of one slot. A large read takes one slot, or more if it sorts. */
    private static final int SLOT_BYTES = 1 << 20;

    private static final int MIN_SLOTS = 4;
    private static final int TRIALS = 32;
    private static final long STALL_NANOS = 500_000_000L;

    /** Long enough that sorts are rarely repeated, and that {@link ClientViews} has revoked a stalled download. */
    private static final long LONG_STALL_NANOS = 4_000_000_000L;

    /** Several times as long as it takes to sort the rows of one slot again. */
    private static final long SORT_GRACE_NANOS = 20_000_000L;

    private static final long VIEW_RETRY_NANOS = 50_000_000L;

    private static final String WAITING = "read-requests";

    final Readers readers;
    final ReadQueue large;

    /** The budget for sorts, and for responses that are built on the heap. */
    final HeapBudget heap;

    // Gets and short lists do not wait for long lists, nor lists for sorts, nor sorts for much larger ones.
    private final ReadQueue gets;
    private final ReadQueue smallSorts;
    private final ReadQueue sorts;
    private final ReadQueue hugeSorts;

    private final ReadQueue trials;
    private final ReadQueue downloads;
    private final long slots;

    /** Creates the queues. The running reads, and the requests in each queue, may take {@code heapBytes}. */
    public ReadQueues(Readers readers, ClientViews views, HeapAccounts accounts, long heapBytes) {
        long max = Math.max(MIN_SLOTS, heapBytes / SLOT_BYTES);
        this.readers = readers;
        slots = max;
        heap = new HeapBudget(accounts, "read-responses", heapBytes);
        Function<LongSupplier, ResourceQueue> permits =
                capacity -> new ResourceQueue(accounts, WAITING, heapBytes, capacity);
        // The transports account for the chunks.
        PausedMemory chunks = new PausedMemory(HeapAccounts.unlimited(), max * SLOT_BYTES / 2);
        PausedMemory rows = new PausedMemory(accounts, heapBytes / 2);
        PauseRules listing = new PauseRules(chunks, rows, views, max / 2, STALL_NANOS, STALL_NANOS);
        PauseRules getting = new PauseRules(chunks, rows, views, max / 4, STALL_NANOS, STALL_NANOS);
        PauseRules sorting = new PauseRules(chunks, rows, views, 0, SORT_GRACE_NANOS, LONG_STALL_NANOS);
        PauseRules downloading = new PauseRules(chunks, rows, views, 0, LONG_STALL_NANOS, LONG_STALL_NANOS);
        trials = new ReadQueue(readers, permits.apply(() -> TRIALS), listing);
        large = new ReadQueue(readers, permits.apply(() -> Math.min(max, views.capacity())), listing);
        gets = new ReadQueue(readers, permits.apply(() -> max / 2), getting);
        smallSorts = new ReadQueue(readers, permits.apply(() -> max / 2), sorting);
        sorts = new ReadQueue(readers, permits.apply(() -> max / 2), sorting);
        hugeSorts = new ReadQueue(readers, permits.apply(() -> max * 3 / 4), sorting);
        downloads = new ReadQueue(readers, permits.apply(() -> ClientViews.MAX_DOWNLOADS), downloading);
        views.checkWaitingDownloadsWith(downloads.permits()::hasWaiters);
    }

    /** Returns the queue of the snapshot downloads. */
    public ReadQueue downloads() {
        return downloads;
    }

    /** Returns true if a large read would probably have to wait. */
    boolean isBusy() {
        return large.permits().hasWaiters() || large.permits().used() >= slots;
    }

    /** Returns true if long lists have to wait, and these ranges are short enough to pass them. For trials only. */
    boolean mayPass(StoreView view, List<RangeQuery> queries) {
        return isBusy() && fit(view, queries, SHORT_BYTES);
    }

    /** Returns true if a brief scan shows that the ranges have at most this size together. For trials only. */
    boolean fit(StoreView view, List<RangeQuery> queries, long bytes) {
        long left = bytes;
        for (RangeQuery query : queries) {
            try (RangeRead read = new RangeRead(view, query, new WireBuffer(0), ByteBuffer::allocate, heap)) {
                read.measureRest();
                if (query.needsSort()
                        || !read.step(RangeRead.SLICE_KEYS, left + SMALL_BYTES, true)
                        || read.size() > left) {
                    return false;
                }
                left -= read.size();
            }
        }
        return true;
    }

    /** The queue of a read, and the number of slots that the read takes there. */
    record Turn(ReadQueue queue, long slots) {
        void await(Call call, Consumer<Permit> read) {
            queue.submit(call, slots, read, () -> {});
        }

        /**
         * Queues a read again that got no view, and has released its permit. Stalled clients lose their views
         * meanwhile.
         */
        void awaitView(Call call, Consumer<Permit> read) {
            queue.readers().schedule(VIEW_RETRY_NANOS, () -> await(call, read));
        }

        PacedStream stream(Call call, @Nullable Permit held) {
            return new PacedStream(call, queue.readers()).through(queue, slots, held);
        }
    }

    /** Returns the turn of a read that sorts in {@code sortBytes} of heap, which is 0 if it does not sort. */
    Turn turnOf(boolean isShort, long sortBytes) {
        long needed = Math.ceilDiv(sortBytes, SLOT_BYTES);
        if (needed == 0) {
            return new Turn(isShort ? gets : large, 1);
        }
        if (sortBytes <= SMALL_BYTES) {
            return new Turn(smallSorts, 1);
        }
        return new Turn(needed <= slots / 4 ? sorts : hugeSorts, needed);
    }

    /** Runs a task on a reader thread. The task must keep no view afterwards. An exception fails the call. */
    void trial(Call call, Runnable task) {
        trials.submit(
                call,
                1,
                permit -> {
                    try (permit) {
                        task.run();
                    }
                },
                () -> {});
    }
}
