package dev.quoin.distribution.host;

import dev.quoin.api.host.Clock;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread that would wake another one and then sleep run that one's batch itself: a visit. With few clients this
 * spares two wake-ups for each hand-over.
 *
 * <p>The batch may block. So the sleeping thread stands in for the visitor meanwhile: new work for the visitor's agent
 * wakes it. It cannot learn of that agent's timers without being woken, so it is visited only while it sleeps in short
 * naps. It does so while hand-overs follow each other closely.
 *
 * <p>One object belongs to each agent, and serves both roles. Each side writes its own field before it reads the other
 * side's, so at least one of them notices the other.
 */
final class Visits {
    private final ThreadAgent own;
    private final Clock clock;
    private final long napNanos;

    /** The agent of the visitor, for which this thread stands in. */
    private final AtomicReference<@Nullable ThreadAgent> guest = new AtomicReference<>();

    private volatile boolean napping;
    private volatile long lastHandOver;
    private volatile long napsUntil;

    /** Used by this thread alone. */
    private @Nullable ThreadAgent planned;

    Visits(ThreadAgent own, Clock clock, Tuning tuning) {
        this.own = own;
        this.clock = clock;
        napNanos = 1_000_000L * tuning.visitMillis();
        napsUntil = clock.nanoTime();
        lastHandOver = napsUntil - napNanos;
    }

    /** Notes that an agent has work from this thread's batch. Returns false where the caller must wake it. */
    boolean plan(ThreadAgent next) {
        if (planned == null && napNanos > 0 && next != own && own.isCurrent() && !own.closing) {
            planned = next;
        }
        return planned == next;
    }

    /** Makes the visit that the last batch has planned, or wakes that agent. */
    void make() {
        ThreadAgent next = planned;
        if (next == null) {
            return;
        }
        planned = null;
        Visits other = next.thread.visits;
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

    /** Runs a batch of the visitor's agent, and says whether it had work. */
    boolean standIn(ThreadAgent agent) {
        boolean worked = runBatchOf(agent);
        // The visitor may be back and asleep, and a lazy offer during this batch has woken nobody.
        if (!agent.inbox.isEmpty()) {
            agent.wake();
        }
        return worked;
    }

    /** How long this thread may sleep at most. To be asked right before it does. */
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
