package dev.quoin.core.read;

import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.ResourceQueue;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.store.ClientViews;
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

    /** The heap of one slot. A large read takes one slot, or more if it sorts. */
    private static final int SLOT_BYTES = 1 << 20;

    private static final int MIN_SLOTS = 4;
    private static final int TRIALS = 32;
    private static final long STALL_NANOS = 500_000_000L;

    /** Long enough that sorts are rarely repeated, and that {@link ClientViews} has revoked a stalled download. */
    private static final long LONG_STALL_NANOS = 4_000_000_000L;

    private static final long VIEW_RETRY_NANOS = 50_000_000L;

    private static final String WAITING = "read-requests";

    final Readers readers;
    final ReadQueue large;

    /** The budget for sorts, and for responses that are built on the heap. */
    final HeapBudget heap;

    // Gets do not wait for lists, nor lists for sorts. A sort keeps its turn, because it would have to start over.
    private final ReadQueue gets;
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
        trials = new ReadQueue(readers, permits.apply(() -> TRIALS), STALL_NANOS, () -> false);
        large = new ReadQueue(
                readers, permits.apply(() -> Math.min(max, views.capacity())), STALL_NANOS, views::hasAmpleCapacity);
        gets = new ReadQueue(readers, permits.apply(() -> max / 2), STALL_NANOS, views::hasAmpleCapacity);
        sorts = new ReadQueue(readers, permits.apply(() -> max / 2), LONG_STALL_NANOS, () -> false);
        hugeSorts = new ReadQueue(readers, permits.apply(() -> max * 3 / 4), LONG_STALL_NANOS, () -> false);
        downloads =
                new ReadQueue(readers, permits.apply(() -> ClientViews.MAX_DOWNLOADS), LONG_STALL_NANOS, () -> false);
    }

    /** Returns the queue of the snapshot downloads. */
    public ReadQueue downloads() {
        return downloads;
    }

    /** Returns true if a large read would probably have to wait. */
    boolean isBusy() {
        return large.permits().hasWaiters() || large.permits().used() >= slots;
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
    Turn turnOf(boolean readsSingleKeys, long sortBytes) {
        long needed = Math.ceilDiv(sortBytes, SLOT_BYTES);
        if (needed == 0) {
            return new Turn(readsSingleKeys ? gets : large, 1);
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
