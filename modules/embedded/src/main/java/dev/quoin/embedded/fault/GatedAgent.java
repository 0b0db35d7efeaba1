package dev.quoin.embedded.fault;

import dev.quoin.api.host.Agent;

/** An agent that runs no tasks while its gate is shut. It still accepts tasks until its inbox is full. */
record GatedAgent(Agent agent, Gate gate) implements Agent {
    @Override
    public String name() {
        return agent.name();
    }

    @Override
    public boolean offer(Runnable task) {
        return agent.offer(gated(task));
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return agent.schedule(delayNanos, gated(task));
    }

    private Runnable gated(Runnable task) {
        return () -> {
            gate.pass();
            task.run();
        };
    }

    @Override
    public boolean isCurrent() {
        return agent.isCurrent();
    }

    @Override
    public void close() {
        agent.close();
    }
}
