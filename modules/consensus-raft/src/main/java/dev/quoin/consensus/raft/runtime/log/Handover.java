package dev.quoin.consensus.raft.runtime.log;

import dev.quoin.api.host.Agent;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Hands work to an agent in order; what its inbox does not take now waits here. Used by one thread, which bounds what
 * it hands over.
 */
public final class Handover {
    private final Agent agent;
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private boolean held;

    public Handover(Agent agent) {
        this.agent = agent;
    }

    public void add(Runnable work) {
        if (held || !waiting.isEmpty() || !agent.offerNext(work)) {
            waiting.add(work);
        }
    }

    /** Sets whether all work waits here. */
    void hold(boolean on) {
        held = on;
    }

    /** Tries again; to be called whenever the agent has reported something. */
    public void resume() {
        while (!held && !waiting.isEmpty() && agent.offerNext(waiting.peek())) {
            waiting.remove();
        }
    }
}
