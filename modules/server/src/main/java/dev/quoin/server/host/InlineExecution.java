package dev.quoin.server.host;

import dev.quoin.api.host.Clock;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread run another agent's batch inline, instead of waking that agent's thread and then parking. This is
 * called a visit, and the thread that runs the batch is the visitor. With few clients, a visit saves two wakeups per
 * handoff.
 *
 * <p>The batch may block the visitor, which then cannot serve its own agent. The two threads therefore swap agents
 * during a visit. The visited agent's parked thread acts as the visitor's substitute: it is woken if the visitor's
 * agent gets new work. However, a due timer of the visitor's agent does not wake the substitute. A visit is therefore
 * allowed only while the substitute is napping, which means that it is parked with a short timeout. A thread naps while
 * handoffs to its agent are frequent.
 *
 * <p>Each agent has one instance of this class. The instance is used both when the agent's thread visits and when the
 * agent is visited. A visit may begin just as the visited agent's thread wakes or parks. Each of the two threads writes
 * its own field before it reads the other thread's field, so at least one of them notices the other.
 */
final class InlineExecution {
    private final ThreadAgent own;
    private final Clock clock;
    private final long napNanos;

    /**
     * The visitor's agent, or null if this agent is not being visited. During a visit, this agent's thread runs the
     * tasks of the visitor's agent.
     */
    private final AtomicReference<@Nullable ThreadAgent> guest = new AtomicReference<>();

    private volatile boolean napping;
    private volatile long lastHandOver;
    private volatile long napsUntil;

    /** The agent to visit after the current batch, or null. Only this agent's own thread accesses this field. */
    private @Nullable ThreadAgent planned;

    InlineExecution(ThreadAgent own, Clock clock, Tuning tuning) {
        this.own = own;
        this.clock = clock;
        napNanos = 1_000_000L * tuning.visitMillis();
        napsUntil = clock.nanoTime();
        lastHandOver = napsUntil - napNanos;
    }

    /**
     * Plans a visit to {@code next}, which has just received work from the current batch. The visit takes place after
     * the current batch ends. Returns false if no visit is possible, in which case the caller must wake {@code next}.
     */
    boolean plan(ThreadAgent next) {
        if (planned == null && napNanos > 0 && next != own && own.isCurrent() && !own.closing) {
            planned = next;
        }
        return planned == next;
    }

    /**
     * Visits the agent that was chosen during the last batch, if any. If the visit is not possible, wakes that agent
     * instead.
     */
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
        // The visitor may have returned to its own agent and parked during this batch. offerLazily does not wake a
        // parked thread, so wake the visitor here if its agent has tasks.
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
