package dev.quoin.core.propose;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.transport.HeldRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for the {@link InFlightLimit}, in order of arrival.
 *
 * <p>A request stays in its transport's memory if the transport supports that. The transport then bounds that memory
 * and slows its clients down. Other requests are copied to the heap, up to a limit. Thread-safe.
 */
final class WaitingRequests {

    /** The estimated heap size of a waiting request and its call, without the message. */
    private static final int OVERHEAD = 512;

    private final long maxHeapBytes;
    private final HeapAccounts.Account account;

    @GuardedBy("this")
    private final ArrayDeque<Request> queue = new ArrayDeque<>();

    private final AtomicLong heapBytes = new AtomicLong();

    @GuardedBy("this")
    private boolean draining;

    private volatile int size;

    /**
     * A waiting request.
     *
     * @param held owns the proposal's bytes; null if they are on the heap
     */
    record Request(
            Proposal proposal,
            Waiter waiter,
            long cost,
            long arrivalNanos,
            @Nullable HeldRequest held) {

        private long heapBytes() {
            return held == null ? OVERHEAD + (long) proposal.request().remaining() : 0;
        }
    }

    WaitingRequests(long maxHeapBytes, HeapAccounts parent) {
        this.account = parent.open("waiting-writes", heapBytes::get);
        this.maxHeapBytes = maxHeapBytes;
    }

    int size() {
        return size;
    }

    /** Appends a request, or returns false if there is no memory for it. The caller must {@link #drain} afterwards. */
    boolean add(Proposal proposal, Waiter waiter, long cost, long nowNanos) {
        HeldRequest held = waiter.hold(proposal.request());
        ByteBuffer bytes = held == null ? copy(proposal.request()) : held.message();
        Proposal kept = new Proposal(proposal.caller(), proposal.operation(), bytes, proposal.priority());
        Request request = new Request(kept, waiter, cost, nowNanos, held);
        synchronized (this) {
            long total = heapBytes.get() + request.heapBytes();
            if (held == null && heapBytes.get() > 0 && (total > maxHeapBytes || !account.allows(total))) {
                return false;
            }
            heapBytes.lazySet(total);
            queue.addLast(request);
            size = queue.size();
        }
        return true;
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    /**
     * Removes requests from the head while {@code admits} accepts them, and passes each to {@code action}.
     *
     * <p>Only one thread drains at a time, which preserves the order and prevents recursion from {@code action}. If a
     * drain is already in progress, this method may return at once, because the draining thread tests the head again
     * before it stops.
     */
    void drain(Predicate<Request> admits, Consumer<Request> action) {
        for (Request request = next(admits); request != null; request = next(admits)) {
            try {
                action.accept(request);
            } finally {
                if (request.held != null) {
                    request.held.release();
                }
                synchronized (this) {
                    draining = false;
                }
            }
        }
    }

    private synchronized @Nullable Request next(Predicate<Request> admits) {
        Request head = queue.peekFirst();
        if (draining || head == null || !admits.test(head)) {
            return null;
        }
        draining = true;
        queue.removeFirst();
        heapBytes.lazySet(heapBytes.get() - head.heapBytes());
        size = queue.size();
        return head;
    }
}
