package dev.quoin.testkit.host;

import dev.quoin.api.host.Agent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A thread of a {@link SimHost}: an inbox whose tasks the simulation runs one by one. */
final class SimAgent implements Agent {
    private final Simulation simulation;
    private final SimHost host;
    private final String role;
    private final String name;
    private final int capacity;
    private final Runnable afterBatch;
    private final ArrayDeque<Runnable> inbox = new ArrayDeque<>();
    private final ArrayDeque<Runnable> dueTimers = new ArrayDeque<>();
    /**
     * Tasks that this agent accepted while their sender was waiting for a disk. They already count toward the inbox's
     * capacity, but enter the inbox only when the sender's wait ends.
     */
    private final List<Runnable> inFlight = new ArrayList<>();

    /** The number of tasks left in the current batch. A batch consists of the tasks that were queued when it began. */
    private int leftInBatch;

    private boolean batchToEnd;
    /**
     * True if an urgent task, a timer or a half-full inbox has woken the agent. While this is false, queued tasks wait.
     */
    private boolean awake;

    private boolean blockedOnDisk;
    private boolean suspended;
    private boolean listed;
    private boolean closing;
    private boolean ended;

    SimAgent(Simulation simulation, SimHost host, String role, int capacity, Runnable afterBatch) {
        this.simulation = simulation;
        this.host = host;
        this.role = role;
        this.name = host.name() + "/" + role;
        this.capacity = capacity;
        this.afterBatch = afterBatch;
    }

    SimHost host() {
        return host;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean offer(Runnable task) {
        return offerLazily(task, () -> true);
    }

    @Override
    public boolean offerLazily(Runnable task, BooleanSupplier urgent) {
        if (closing || ended || inbox.size() + inFlight.size() >= capacity) {
            return false;
        }
        SimAgent sender = simulation.running();
        if (sender != null && sender != this && simulation.isTaskAhead()) {
            inFlight.add(task);
            simulation.event(simulation.now(), false, () -> arrive(task, urgent));
        } else {
            add(task, urgent);
        }
        return true;
    }

    private void arrive(Runnable task, BooleanSupplier urgent) {
        if (inFlight.remove(task)) {
            add(task, urgent);
        }
    }

    private void add(Runnable task, BooleanSupplier urgent) {
        inbox.add(task);
        awake |= urgent.getAsBoolean() || inbox.size() > capacity / 2;
        update();
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        long time = simulation.now() + Math.max(0, delayNanos);
        Simulation.Event event = simulation.event(time, true, () -> {
            if (!ended && !closing) {
                dueTimers.add(task);
                awake = true;
                update();
            }
        });
        return event::cancel;
    }

    @Override
    public boolean isCurrent() {
        return simulation.running() == this;
    }

    @Override
    public void close() {
        if (ended || closing) {
            return;
        }
        closing = true;
        dueTimers.clear();
        inbox.addAll(inFlight);
        inFlight.clear();
        if (isCurrent()) {
            update();
            return;
        }
        while (!ended && hasWork()) {
            simulation.turn(this);
        }
        end();
    }

    /** Runs the next timer, task or end-of-batch callback. */
    void runOne() {
        Runnable timer = dueTimers.poll();
        if (timer != null) {
            batchToEnd |= leftInBatch == 0;
            host.run(this, timer);
        } else if (batchToEnd) {
            batchToEnd = false;
            host.run(this, afterBatch);
        } else {
            host.run(this, nextTask());
        }
        awake &= hasWork();
        if (closing && !hasWork()) {
            end();
        }
    }

    private Runnable nextTask() {
        if (leftInBatch == 0) {
            leftInBatch = inbox.size();
        }
        leftInBatch--;
        batchToEnd = leftInBatch == 0;
        return inbox.remove();
    }

    private boolean hasWork() {
        return !inbox.isEmpty() || !dueTimers.isEmpty() || batchToEnd;
    }

    /** Blocks the agent for the time that its last task waited for the disk. */
    void blockFor(long nanos) {
        if (nanos > 0) {
            blockedOnDisk = true;
            simulation.event(simulation.currentInstant() + nanos, false, () -> {
                blockedOnDisk = false;
                update();
            });
        }
        update();
    }

    String role() {
        return role;
    }

    boolean isSuspended() {
        return suspended;
    }

    void setSuspended(boolean on) {
        suspended = on;
        update();
    }

    /** Returns true if the simulation may give this agent a turn now. */
    boolean isRunnable() {
        return listed;
    }

    boolean hasEnded() {
        return ended;
    }

    void end() {
        ended = true;
        inbox.clear();
        inFlight.clear();
        dueTimers.clear();
        batchToEnd = false;
        update();
    }

    /** Adds the agent to the simulation's list of runnable agents, or removes it. */
    void update() {
        boolean wanted = !ended && !blockedOnDisk && !suspended && !host.isPaused() && (awake || closing) && hasWork();
        if (wanted != listed) {
            listed = wanted;
            simulation.setReady(this, wanted);
        }
    }

    /** Returns the agent's name and pending work, for test failure messages. */
    @Override
    public String toString() {
        @Nullable Runnable next = inbox.peek();
        return name + " inbox=" + inbox.size() + (next == null ? "" : " next=" + next);
    }
}
