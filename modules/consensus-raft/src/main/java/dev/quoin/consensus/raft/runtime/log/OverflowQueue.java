package dev.quoin.consensus.raft.runtime.log;

import dev.quoin.api.host.Agent;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Passes work to an agent in order, and buffers it while the agent's inbox is full. Used by one thread, which must
 * bound the amount of work.
 */
public final class OverflowQueue {
    private final Agent agent;
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private boolean held;

    public OverflowQueue(Agent agent) {
        this.agent = agent;
    }

    public void add(Runnable work) {
        if (held || !waiting.isEmpty() || !agent.offer(work)) {
            waiting.add(work);
        }
    }

    /** Sets whether all work is held back from the agent. */
    void hold(boolean on) {
        held = on;
    }

    /** Retries the buffered work. Must be called whenever the agent reports progress. */
    public void resume() {
        while (!held && !waiting.isEmpty() && agent.offer(waiting.peek())) {
            waiting.remove();
        }
    }
}
