package dev.quoin.core.maintenance;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.core.read.LinearizableReads;
import java.util.function.BooleanSupplier;

/**
 * Detects when this member has caught up after a restart. Used by one agent.
 *
 * <p>One completed read barrier is not enough. If the member receives a snapshot, the barrier's read index may be older
 * than the snapshot. The barrier then completes as soon as the snapshot is installed. At that point, the member has not
 * yet applied the entries that were committed during the transfer. The barrier is therefore repeated until it completes
 * quickly, which shows that the member was only slightly behind. The apply backlog must also be small, or the consensus
 * engine would refuse client requests. So would a member that its last health check found to be behind.
 */
final class CatchUpDetector {
    /** Well below the apply backlog at which a consensus engine refuses proposals. */
    static final long MAX_APPLY_BACKLOG = 1000;

    private final ConsensusNode consensus;
    private final LinearizableReads reads;
    private final Agent agent;
    private final Clock clock;
    private final long maxBarrierNanos;
    private final Runnable caughtUp;
    private boolean barrierPending;
    private boolean over;

    /**
     * Creates the detector.
     *
     * @param agent the agent that owns this object
     * @param maxBarrierNanos the barrier latency below which the member counts as up to date
     * @param caughtUp runs once, on the agent
     */
    CatchUpDetector(
            ConsensusNode consensus,
            LinearizableReads reads,
            Agent agent,
            Clock clock,
            long maxBarrierNanos,
            Runnable caughtUp) {
        this.consensus = consensus;
        this.reads = reads;
        this.agent = agent;
        this.clock = clock;
        this.maxBarrierNanos = maxBarrierNanos;
        this.caughtUp = caughtUp;
    }

    boolean isOver() {
        return over;
    }

    /**
     * Starts a read barrier unless one is pending. Call periodically.
     *
     * @param isBehind returns true while the member refuses calls because of its lag
     */
    void poll(BooleanSupplier isBehind) {
        if (over || barrierPending || consensus.status().leaderId() == 0) {
            return;
        }
        barrierPending = true;
        long startNanos = clock.nanoTime();
        reads.barrier(
                Priority.URGENT,
                () -> agent.offer(() -> onResponse(clock.nanoTime() - startNanos, isBehind)),
                error -> agent.offer(() -> barrierPending = false));
    }

    private void onResponse(long nanos, BooleanSupplier isBehind) {
        barrierPending = false;
        ConsensusStatus status = consensus.status();
        if (nanos < maxBarrierNanos
                && status.commitIndex() - status.appliedIndex() <= MAX_APPLY_BACKLOG
                && !isBehind.getAsBoolean()) {
            over = true;
            caughtUp.run();
        }
    }
}
