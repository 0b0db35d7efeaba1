package dev.quoin.server.host;

import dev.quoin.api.host.Clock;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Inline execution, called a visit: a thread that would wake another agent and then park runs that agent's batch
 * itself. With few clients, this saves two wakeups per handoff.
 *
 * <p>The batch may block, so the visited agent's parked thread substitutes for the visitor: new work for the visitor's
 * agent wakes it. The substitute sees that agent's timers only when it wakes. A thread is therefore visited only while
 * it parks with a short timeout (naps), which it does while handoffs are frequent.
 *
 * <p>Each agent has one instance, which serves both roles. Each side writes its own field before it reads the other
 * side's, so at least one of them notices the other.
 */
final class InlineExecution {
    private final ThreadAgent own;
    private final Clock clock;
    private final long napNanos;

    /** The visitor's agent, which this thread serves during a visit. */
    private final AtomicReference<@Nullable ThreadAgent> guest = new AtomicReference<>();

    private volatile boolean napping;
    private volatile long lastHandOver;
    private volatile long napsUntil;

    /** Used by this thread alone. */
    private @Nullable ThreadAgent planned;

    InlineExecution(ThreadAgent own, Clock clock, Tuning tuning) {
        this.own = own;
        this.clock = clock;
        napNanos = 1_000_000L * tuning.visitMillis();
        napsUntil = clock.nanoTime();
        lastHandOver = napsUntil - napNanos;
    }

    /** Plans a visit to an agent that got work from this batch. Returns false if the caller must wake it instead. */
    boolean plan(ThreadAgent next) {
        if (planned == null && napNanos > 0 && next != own && own.isCurrent() && !own.closing) {
            planned = next;
        }
        return planned == next;
    }

    /** Makes the visit that the last batch has planned, or wakes that agent. */
    void runPlanned() {
        ThreadAgent next = planned;
        if (next == null) {
            return;
        }
        planned = null;
        InlineExecution other = next.thread.visits;
        other.noteHandOver();
        if (!own.inbox.isEmpty() || !other.guest.compareAndSet(null, own)) {
            next.wake();
            return;
        }
        own.serving = next.thread;
        try {
            if (next.thread.isAsleep() && other.napping && own.inbox.isEmpty()) {
                runBatchOf(next);
            }
        } finally {
            own.serving = own.thread;
            other.guest.set(null);
            if (!next.inbox.isEmpty() || !next.timers.isEmpty() || next.closing) {
                next.wake();
            }
        }
    }

    @Nullable
    ThreadAgent guest() {
        return guest.get();
    }

    /** Runs a batch of the visitor's agent and returns true if it had work. */
    boolean standIn(ThreadAgent agent) {
        boolean worked = runBatchOf(agent);
        // The visitor may have returned and parked, and a lazy offer during this batch did not wake it.
        if (!agent.inbox.isEmpty()) {
            agent.wake();
        }
        return worked;
    }

    /** Returns the maximum time to park. Call this immediately before parking. */
    long sleepLimit() {
        boolean naps = napsUntil - clock.nanoTime() > 0;
        napping = naps;
        return naps || guest.get() != null ? napNanos : Long.MAX_VALUE;
    }

    private void noteHandOver() {
        long now = clock.nanoTime();
        if (now - lastHandOver < napNanos) {
            napsUntil = now + napNanos;
        }
        lastHandOver = now;
    }

    private static boolean runBatchOf(ThreadAgent agent) {
        if (!agent.running.tryLock()) {
            return false;
        }
        try {
            return agent.batch();
        } finally {
            agent.running.unlock();
        }
    }
}
