package dev.quoin.testkit.log;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.testkit.host.SimDisk;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;

/** A host with real threads and clocks, because the service behind a shared log also runs in real time. */
final class KitHost implements Host {
    private final SimDisk disk = new SimDisk(new SplittableRandom(1));
    private final List<ThreadAgent> agents = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    @Override
    public Clock clock() {
        return new Clock() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public long wallMillis() {
                return System.currentTimeMillis();
            }
        };
    }

    @Override
    public RandomGenerator random(String purpose) {
        return new SplittableRandom();
    }

    @Override
    public RandomGenerator secrets() {
        return new SplittableRandom();
    }

    @Override
    public SimDisk disk() {
        return disk;
    }

    @Override
    public Agent startAgent(String name, int inboxCapacity, Runnable afterBatch) {
        ThreadAgent agent = new ThreadAgent(name, inboxCapacity, afterBatch, cause -> fatal(name + " failed", cause));
        agents.add(agent);
        return agent;
    }

    @Override
    public Meters meters() {
        return Meters.NONE;
    }

    @Override
    public void fatal(String reason, Throwable cause) {
        failures.add(reason + ": " + cause);
        throw new IllegalStateException(reason, cause);
    }

    /** Returns the fatal errors that would have terminated a node. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns the agents that still run. */
    List<String> running() {
        return agents.stream()
                .filter(agent -> !agent.hasEnded())
                .map(Agent::name)
                .toList();
    }

    /** Returns the CPU time that the agents have used. */
    long cpuNanos() {
        return agents.stream().mapToLong(ThreadAgent::cpuNanos).sum();
    }
}
