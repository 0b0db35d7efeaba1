package dev.quoin.testkit.host;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Knobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One machine of a {@link Simulation}. It has a disk and runs one process at a time. {@link #kill} and {@link #crash}
 * terminate the process, and agents that start afterwards belong to the next process. An unexpected exit through
 * {@link #fatal} fails the test.
 */
public final class SimHost implements Host {
    private static final long WALL_CLOCK_AT_START = 1_700_000_000_000L;

    private final Simulation simulation;
    private final String name;
    private final long seed;
    private final long createdAt;
    private final SimDisk disk;
    private final RecordingMeters meters = new RecordingMeters();
    private final List<SimAgent> agents = new ArrayList<>();
    private long wallSkewMillis;
    private int process;
    private boolean paused;
    private final Map<String, Integer> fixedKnobs = new HashMap<>();
    private boolean drawsKnobs;
    private boolean fatalExpected;
    private @Nullable String fatalReason;

    /**
     * Creates a machine in a simulation.
     *
     * @param name a unique name, which together with the seed determines the machine's random numbers
     */
    public SimHost(Simulation simulation, String name) {
        this.simulation = simulation;
        this.name = name;
        this.seed = Simulation.mix(simulation.seed(), name.hashCode());
        this.createdAt = simulation.now();
        this.disk = new SimDisk(new SplittableRandom(seed));
        disk.attachClock(simulation::now, simulation::currentInstant, simulation::takeTime);
    }

    /** Creates a machine in a new simulation of its own. */
    public static SimHost alone(long seed) {
        return new SimHost(new Simulation(seed), "host");
    }

    /** Returns the simulation that this machine belongs to. */
    public Simulation simulation() {
        return simulation;
    }

    /** Returns the machine's name. */
    public String name() {
        return name;
    }

    @Override
    public Clock clock() {
        return new Clock() {
            @Override
            public long nanoTime() {
                return simulation.now();
            }

            @Override
            public long wallMillis() {
                return WALL_CLOCK_AT_START + wallSkewMillis + simulation.now() / 1_000_000;
            }
        };
    }

    /**
     * Records a graceful exit. The next process then gets different random numbers than this one. {@link #kill} has the
     * same effect on the random numbers.
     */
    public void ended() {
        process++;
    }

    /** Shifts the wall clock by the given number of milliseconds. */
    public void skewWallClock(long millis) {
        wallSkewMillis += millis;
    }

    @Override
    public RandomGenerator random(String purpose) {
        // A restarted process must not generate the same identifiers again.
        return new SplittableRandom(Simulation.mix(seed + process, purpose.hashCode()));
    }

    /**
     * Randomizes the internal tuning values ({@code Knobs}) of components that are opened from now on. The values
     * differ in each process.
     */
    public void drawKnobs() {
        drawsKnobs = true;
    }

    /** Fixes the value of a knob, for behavior that random values would rarely reach. */
    public void setKnob(String knob, int value) {
        fixedKnobs.put(knob, value);
    }

    @Override
    public Knobs knobs() {
        return (knob, usual) -> fixedKnobs.getOrDefault(knob, drawsKnobs ? draw(random("knob " + knob), usual) : usual);
    }

    /**
     * Picks a value for a tuning knob. Random values are log-uniform, which favors small values. Small values are more
     * useful, because a simulation never reaches a large limit.
     */
    private static int draw(RandomGenerator random, int usual) {
        return switch (random.nextInt(4)) {
            case 0 -> 0;
            case 1 -> (int) StrictMath.pow(4.0 * usual + 1, random.nextDouble());
            default -> usual;
        };
    }

    /** Returns a seeded generator. It need not be thread-safe, because the simulation has one thread. */
    @Override
    public RandomGenerator secrets() {
        // A restored cluster reuses the names of its machines, but must not repeat their salts.
        return random(createdAt == 0 ? "secrets" : "secrets " + createdAt);
    }

    @Override
    public SimDisk disk() {
        return disk;
    }

    @Override
    public Agent startAgent(String role, int inboxCapacity, Runnable afterBatch) {
        SimAgent agent = new SimAgent(simulation, this, role, inboxCapacity, afterBatch);
        agents.add(agent);
        return agent;
    }

    /** Returns the names of the agents that have not terminated. */
    public List<String> runningAgents() {
        return agents.stream()
                .filter(agent -> !agent.hasEnded())
                .map(SimAgent::name)
                .toList();
    }

    @Override
    public RecordingMeters meters() {
        return meters;
    }

    @Override
    public void fatal(String reason, @Nullable Throwable cause) {
        endProcess(reason);
        if (!fatalExpected) {
            simulation.runFailed(
                    new AssertionError("seed " + simulation.seed() + ": " + name + " ended: " + reason, cause));
        }
        throw new ProcessEnded(reason, cause);
    }

    /** Allows the process to exit through {@link #fatal} from now on without failing the test. */
    public void expectFatal() {
        expectFatal(true);
    }

    /** Sets whether the process may exit through {@link #fatal} without failing the test. */
    public void expectFatal(boolean expected) {
        fatalExpected = expected;
    }

    /** Returns the reason why the last process exited on its own, or null if it did not. */
    public @Nullable String fatalReason() {
        return fatalReason;
    }

    /** Kills the process. The operating system keeps its unsynced writes. */
    public void kill() {
        endProcess(null);
    }

    /** Simulates a power loss; see {@link SimDisk#crash}. */
    public void crash() {
        // The disk must crash first, to discard the writes of tasks that ran ahead of the simulation's time.
        disk.crash();
        endProcess(null);
    }

    /** Pauses all agents, like a long GC pause or SIGSTOP. Timers that become due fire after the pause. */
    public void pause() {
        setPaused(true);
    }

    /** Resumes the agents after {@link #pause}. */
    public void resume() {
        setPaused(false);
    }

    /**
     * Suspends some agents of the current process, while the others keep running. An agent is suspended between tasks,
     * never during a task.
     *
     * @param roles selects the agents by role; agents that are already suspended are skipped
     * @return an action that resumes the agents that this call suspended
     */
    public Runnable suspend(Predicate<String> roles) {
        List<SimAgent> selected = agents.stream()
                .filter(agent -> !agent.isSuspended() && roles.test(agent.role()))
                .toList();
        selected.forEach(agent -> agent.setSuspended(true));
        return () -> selected.forEach(agent -> agent.setSuspended(false));
    }

    /** Resumes all {@linkplain #suspend suspended} agents. */
    public void resumeAgents() {
        agents.forEach(agent -> agent.setSuspended(false));
    }

    /**
     * Preempts the running task, and runs other agents of this host until they are idle.
     *
     * @param roles selects the agents by role. It must exclude the running agent. It must also exclude every agent that
     *     may need a lock that the running task holds. All agents share one thread, so such an agent would re-enter the
     *     lock instead of blocking.
     */
    public void preempt(Predicate<String> roles) {
        boolean ran = true;
        while (ran) {
            ran = false;
            for (SimAgent agent : List.copyOf(agents)) {
                if (agent.isRunnable() && roles.test(agent.role())) {
                    simulation.turn(agent);
                    ran = true;
                }
            }
        }
    }

    /** Makes the running task wait for a device other than the {@link #disk}. Has no effect outside a task. */
    public void waitFor(long nanos) {
        simulation.takeTime(nanos);
    }

    /**
     * Runs an action at the time that the running task sees. If that task has waited for a device, the rest of the
     * simulation gets there later, and the action is dropped if the process ends first.
     */
    public void afterWaits(Runnable action) {
        if (!simulation.isTaskAhead()) {
            action.run();
            return;
        }
        int caller = process;
        simulation.after(Duration.ZERO, () -> {
            if (process == caller) {
                action.run();
            }
        });
    }

    boolean isPaused() {
        return paused;
    }

    /** Runs a task of an agent. As the agent contract specifies, any exception terminates the process. */
    void run(SimAgent agent, Runnable task) {
        try {
            task.run();
        } catch (ProcessEnded ended) {
            if (!agent.hasEnded()) {
                endProcess(ended.getMessage());
            }
            throw ended;
        } catch (Throwable failure) {
            fatal("a task of " + agent.name() + " failed: " + failure, failure);
        }
    }

    private void setPaused(boolean on) {
        paused = on;
        agents.forEach(SimAgent::update);
    }

    private void endProcess(@Nullable String reason) {
        fatalReason = reason;
        process++;
        paused = false;
        agents.forEach(SimAgent::end);
        agents.clear();
        disk.closeAll();
    }
}
