package dev.quoin.embedded.fault;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Knobs;
import dev.quoin.api.host.Meters;
import java.util.random.RandomGenerator;

/**
 * A host whose agents can be suspended, to simulate a stopped process or a long GC pause.
 *
 * @param member the prefix for thread names, since one process can run several members
 */
record GatedHost(Host host, Gate gate, String member) implements Host {
    @Override
    public Clock clock() {
        return host.clock();
    }

    @Override
    public RandomGenerator random(String purpose) {
        return host.random(purpose);
    }

    @Override
    public RandomGenerator secrets() {
        return host.secrets();
    }

    @Override
    public Disk disk() {
        return host.disk();
    }

    @Override
    public Agent startAgent(String name, int inboxCapacity, Runnable afterBatch) {
        return new GatedAgent(host.startAgent(member + "-" + name, inboxCapacity, afterBatch), gate);
    }

    @Override
    public Meters meters() {
        return host.meters();
    }

    @Override
    public Knobs knobs() {
        return host.knobs();
    }

    @Override
    public void fatal(String reason, Throwable cause) {
        host.fatal(reason, cause);
    }

    @Override
    public void fatalAfterSync(String reason, Throwable cause) {
        host.fatalAfterSync(reason, cause);
    }
}
