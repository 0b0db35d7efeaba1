package dev.quoin.testkit.host;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic simulation with one thread, one virtual clock, one seed, and any number of {@link SimHost}s. It
 * advances only inside the {@code run} methods, where runnable agents execute one task at a time in an order that the
 * seed determines. Time does not advance while any agent is runnable.
 */
public final class Simulation {
    /** The number of steps after which a run is considered to hang. */
    private static final long MAX_STEPS_PER_RUN = 50_000_000;

    private final long seed;
    private final SplittableRandom order;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final List<SimAgent> ready = new ArrayList<>();
    private long now;
    private long sequence;
    private long pendingWork;
    private long fingerprint;
    private @Nullable SimAgent running;
    /** The time that the running task has waited for a disk. All other work takes no virtual time. */
    private long diskWaitNanos;

    private @Nullable AssertionError failure;

    /** Creates a simulation at time zero. */
    public Simulation(long seed) {
        this.seed = seed;
        this.order = new SplittableRandom(seed);
    }

    /** An action scheduled for a point in time. If the event is a timer, {@link #runUntilIdle} does not wait for it. */
    final class Event implements Comparable<Event> {
        private final long time;
        private final long number = sequence++;
        private final boolean timer;
        private @Nullable Runnable action;

        Event(long time, boolean timer, Runnable action) {
            this.time = time;
            this.timer = timer;
            this.action = action;
            pendingWork += timer ? 0 : 1;
            events.add(this);
        }

        void cancel() {
            if (action != null) {
                action = null;
                pendingWork -= timer ? 0 : 1;
            }
        }

        @Override
        public int compareTo(Event other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(number, other.number);
        }
    }

    /** Returns the seed that determines the whole run. */
    public long seed() {
        return seed;
    }

    /** Returns a seeded random generator for the test's own use. Each purpose has its own sequence. */
    public RandomGenerator random(String purpose) {
        return new SplittableRandom(mix(seed, purpose.hashCode()));
    }

    /** Returns the nanoseconds since the start, as seen by the running task. */
    public long now() {
        return now + diskWaitNanos;
    }

    /** Schedules an action that runs outside any agent, such as a message delivery or a step of the test. */
    public void after(Duration delay, Runnable action) {
        event(now() + delay.toNanos(), false, action);
    }

    /** Runs an action as {@link SimHost#afterWaits} does on the running task's host, or at once outside a task. */
    public void afterWaits(Runnable action) {
        if (running == null) {
            action.run();
        } else {
            running.host().afterWaits(action);
        }
    }

    /** Returns a hash that is equal in two runs only if the same agents ran in the same order at the same times. */
    public long fingerprint() {
        return fingerprint;
    }

    /** Runs until no agent is runnable and no event is pending, ignoring future timers. */
    public void runUntilIdle() {
        run(() -> ready.isEmpty() && pendingWork == 0, Long.MAX_VALUE);
    }

    /** Runs the simulation for the given amount of virtual time. */
    public void runFor(Duration span) {
        long end = now + span.toNanos();
        run(() -> false, end);
        now = Math.max(now, end);
    }

    /** Runs until a condition holds. Fails the test if it does not hold within the time limit. */
    public void runUntil(String what, BooleanSupplier condition, Duration limit) {
        if (!run(condition, now + limit.toNanos())) {
            throw new AssertionError("seed " + seed + ": not within " + limit.toMillis() + " ms: " + what);
        }
    }

    private boolean run(BooleanSupplier until, long end) {
        if (running != null) {
            throw new IllegalStateException("cannot run the simulation from one of its tasks");
        }
        for (long steps = 0; !until.getAsBoolean(); steps++) {
            if (steps > MAX_STEPS_PER_RUN) {
                throw new AssertionError("seed " + seed + ": step limit exceeded at " + now + " ns");
            }
            if (!step(end)) {
                return until.getAsBoolean();
            }
            throwFailure();
        }
        return true;
    }

    private boolean step(long end) {
        Event next = events.peek();
        if (next != null && next.time <= now) {
            fire();
        } else if (!ready.isEmpty()) {
            turn(ready.get(order.nextInt(ready.size())));
        } else if (next != null && next.time <= end) {
            now = next.time;
        } else {
            return false;
        }
        return true;
    }

    private void fire() {
        Event event = events.remove();
        Runnable action = event.action;
        if (action != null) {
            event.cancel();
            guarded(action);
        }
    }

    /**
     * Runs one task of an agent. Calls may be nested: while a task waits for another agent to terminate, this method
     * runs that other agent's tasks.
     */
    void turn(SimAgent agent) {
        SimAgent before = running;
        long previousDiskWaitNanos = diskWaitNanos;
        running = agent;
        diskWaitNanos = 0;
        fingerprint = mix(mix(fingerprint, now), agent.name().hashCode());
        try {
            guarded(agent::runOne);
        } finally {
            agent.blockFor(diskWaitNanos);
            diskWaitNanos = previousDiskWaitNanos;
            running = before;
        }
    }

    private void guarded(Runnable action) {
        try {
            action.run();
        } catch (ProcessEnded ended) {
            // The host has already recorded the reason for the exit.
        }
    }

    Event event(long time, boolean timer, Runnable action) {
        return new Event(time, timer, action);
    }

    void setReady(SimAgent agent, boolean on) {
        if (on) {
            ready.add(agent);
        } else {
            ready.remove(agent);
        }
    }

    @Nullable
    SimAgent running() {
        return running;
    }

    /** Returns the time at which the running task began. */
    long currentInstant() {
        return now;
    }

    /**
     * Returns true if the running task has waited for a disk. For such a task, {@link #now} returns a later time than
     * it does for other agents.
     */
    public boolean isTaskAhead() {
        return diskWaitNanos > 0;
    }

    void takeTime(long nanos) {
        if (running != null) {
            diskWaitNanos += nanos;
        }
    }

    /**
     * Fails the test after the current step. A check that is called from the code under test should use this method
     * instead of throwing, because the code under test must not see the exception.
     */
    public void runFailed(AssertionError cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    private void throwFailure() {
        AssertionError cause = failure;
        failure = null;
        if (cause != null) {
            throw cause;
        }
    }

    /** Mixes two numbers into one that looks random (the finaliser of SplitMix64). */
    static long mix(long a, long b) {
        long z = (a + 0x9e3779b97f4a7c15L) ^ (b * 0xbf58476d1ce4e5b9L);
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}
