package dev.quoin.core.quota;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends the errors of rejected calls at an even pace. A client that floods a prefix sends its next request as soon as
 * it has a response, so immediate errors would let it keep the event loops busy, and delay all other clients.
 *
 * <p>A single rejection waits for one tick. Under a flood, each waits for at most {@link #MAX_TICKS} ticks, so that
 * each concurrent request of the flood comes back about 5 times per second. Thread-safe.
 */
public final class PacedRejections {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Keeps the delay below the default threshold at which a call is logged as slow. */
    private static final int MAX_TICKS = 40;
    /** A client with less time left gets its error at once. A timeout would not tell it that the write has failed. */
    private static final long MIN_REMAINING_NANOS = 2 * MAX_TICKS * TICK_NANOS;

    private final Agent timers;
    private final Clock clock;
    private final int capacity;

    @GuardedBy("this")
    private final ArrayDeque<Rejection> queue = new ArrayDeque<>();
    /** The rejections to send in each tick. Positive exactly while a tick is scheduled. */
    @GuardedBy("this")
    private int perTick;

    private record Rejection(Call call, EtcdError error) {}

    /** Creates a queue for {@code capacity} calls. Further calls fail at once. */
    public PacedRejections(Agent timers, Clock clock, int capacity) {
        this.timers = timers;
        this.clock = clock;
        this.capacity = capacity;
    }

    void reject(Call call, EtcdError error) {
        long deadline = call.deadlineNanos();
        boolean hasTime = deadline == Long.MAX_VALUE || deadline - clock.nanoTime() >= MIN_REMAINING_NANOS;
        if (!hasTime || !add(new Rejection(call, error))) {
            CallResponses.fail(call, error);
        }
    }

    private synchronized boolean add(Rejection rejection) {
        if (queue.size() >= capacity) {
            return false;
        }
        if (perTick == 0) {
            timers.schedule(TICK_NANOS, this::tick);
        }
        queue.addLast(rejection);
        perTick = Math.max(perTick, Math.ceilDiv(queue.size(), MAX_TICKS));
        return true;
    }

    private void tick() {
        takeDue().forEach(rejection -> CallResponses.fail(rejection.call(), rejection.error()));
    }

    private synchronized List<Rejection> takeDue() {
        List<Rejection> due = new ArrayList<>();
        while (due.size() < perTick && !queue.isEmpty()) {
            due.add(queue.removeFirst());
        }
        if (queue.isEmpty()) {
            perTick = 0;
        } else {
            timers.schedule(TICK_NANOS, this::tick);
        }
        return due;
    }
}
