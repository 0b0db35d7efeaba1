package dev.quoin.core.membership;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.cluster.MemberContext;

/**
 * Tells the client services whether this member may serve requests, and whether it has a leader. Thread-safe.
 *
 * <p>A read replica is a learner that serves all requests. A learner never campaigns, so it keeps naming a leader that
 * it can no longer reach. A read replica therefore probes the leader. Otherwise, watches that require a leader would
 * stay open on an isolated replica, and their clients would not fail over.
 */
public final class MemberRole {
    /** The leader counts as lost after this many election timeouts without a successful probe. */
    private static final int MAX_SILENT_TIMEOUTS = 3;

    private final MemberContext context;
    private final VolumeStatus volumes;
    private final boolean readReplica;
    private final long electionNanos;

    private volatile long confirmedAt;
    private volatile boolean probing;
    private volatile boolean cutOff;

    /** Creates the role of a member. */
    public MemberRole(MemberContext context, ClusterOptions options, VolumeStatus volumes) {
        this.volumes = volumes;
        this.context = context;
        this.readReplica = options.readReplica();
        this.electionNanos = options.electionTimeout().toNanos();
    }

    /** Starts to probe the leader, if this member is a read replica. Call this once the member is ready. */
    public void start() {
        if (readReplica) {
            confirmedAt = context.clock().nanoTime();
            tick();
        }
    }

    /** Returns true if this member is a learner that serves only its status and its local data. */
    public boolean isRestricted(ConsensusStatus status) {
        return status.learner() && !readReplica;
    }

    /** Returns true if this member has a leader. */
    public boolean hasLeader(ConsensusStatus status) {
        return status.leaderId() != 0 && !(status.learner() && cutOff);
    }

    /** Returns true if this member's volume is full, and it is a learner or a majority of the voters has space. */
    public boolean isAside() {
        return volumes.isAside();
    }

    private void tick() {
        context.agent().schedule(electionNanos, this::tick);
        cutOff = context.clock().nanoTime() - confirmedAt > MAX_SILENT_TIMEOUTS * electionNanos;
        if (probing) {
            return;
        }
        probing = true;
        context.consensus().readIndex(new Completion<>() {
            @Override
            public void done(Long index) {
                confirmedAt = context.clock().nanoTime();
                probing = false;
            }

            @Override
            public void failed(ClusterException cause) {
                probing = false;
            }
        });
    }
}
