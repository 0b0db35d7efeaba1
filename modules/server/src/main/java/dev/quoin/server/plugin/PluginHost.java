package dev.quoin.server.plugin;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Knobs;
import dev.quoin.api.host.Meters;
import java.util.random.RandomGenerator;

/**
 * A host that starts agents with a plugin's class loader as their context class loader. A plugin may start an agent
 * while the core is calling the plugin. Without this host, the agent's thread would inherit the context class loader of
 * the core's thread.
 */
record PluginHost(Host host, ClassLoader loader) implements Host {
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
        return PluginCalls.in(loader, () -> host.startAgent(name, inboxCapacity, afterBatch));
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
