package dev.quoin.core.upkeep;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.core.read.LinearizableReads;

/**
 * Detects when this member has caught up after a restart. Used by one agent.
 *
 * <p>One completed read barrier is not enough. If the member receives a snapshot, the barrier may predate it, and all
 * entries committed during the transfer remain to be applied. So the barrier is repeated until one completes quickly,
 * which shows that little was missing. The apply backlog must also be small, or the consensus engine would refuse
 * client requests.
 */
final class CatchingUp {
    /** Well below the apply backlog at which a consensus engine refuses proposals. */
    static final long MOST_WAITING = 1000;

    private final ConsensusNode consensus;
    private final LinearizableReads reads;
    private final Agent agent;
    private final Clock clock;
    private final long soonNanos;
    private final Runnable caughtUp;
    private boolean asking;
    private boolean over;

    /**
     * Creates the detector.
     *
     * @param agent the agent that owns this object
     * @param soonNanos the barrier latency below which the member counts as up to date
     * @param caughtUp runs once, on the agent
     */
    CatchingUp(
            ConsensusNode consensus,
            LinearizableReads reads,
            Agent agent,
            Clock clock,
            long soonNanos,
            Runnable caughtUp) {
        this.consensus = consensus;
        this.reads = reads;
        this.agent = agent;
        this.clock = clock;
        this.soonNanos = soonNanos;
        this.caughtUp = caughtUp;
    }

    boolean isOver() {
        return over;
    }

    /** Starts a read barrier unless one is pending. Call periodically. */
    void look() {
        if (over || asking || consensus.status().leaderId() == 0) {
            return;
        }
        asking = true;
        long asked = clock.nanoTime();
        reads.barrier(
                Priority.URGENT,
                () -> agent.offer(() -> answered(clock.nanoTime() - asked)),
                error -> agent.offer(() -> asking = false));
    }

    private void answered(long nanos) {
        asking = false;
        ConsensusStatus status = consensus.status();
        if (nanos < soonNanos && status.commitIndex() - status.appliedIndex() <= MOST_WAITING) {
            over = true;
            caughtUp.run();
        }
    }
}
