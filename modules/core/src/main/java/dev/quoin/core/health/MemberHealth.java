package dev.quoin.core.health;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.health.Condition.Leader;
import dev.quoin.core.health.Condition.State;
import dev.quoin.core.membership.MemberRole;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the member's {@link Condition} from the facts that the detectors report: stalls and isolation from the
 * consensus engine, a full volume from {@link MemberRole}, and the others' progress from {@link PeerProgress}.
 *
 * <p>The public methods are thread-safe. The checks run on an agent that must never wait for the disk. Durations are
 * counted in checks, so that a pause of this process does not make a fault look old.
 */
public final class MemberHealth {
    private static final Logger LOG = LoggerFactory.getLogger(MemberHealth.class);
    private static final int HEALTHY_CHECKS_PER_TIMEOUT = 4;

    private final MemberContext context;
    private final ConsensusNode consensus;
    private final MemberRole role;
    private final long electionNanos;
    private final Lag lag;

    private volatile Condition condition = Condition.HEALTHY;
    private volatile boolean impaired;

    /** {@code HEALTHY}, {@code STOPPING} or {@code STOPPED}. */
    private volatile State lifecycle = State.HEALTHY;

    private volatile Runnable check = () -> {};

    private int leaderlessChecks;
    private Agent.@Nullable Timer timer;

    /** Registers the metric. */
    public MemberHealth(MemberContext context, MemberRole role, long electionNanos, Meters meters) {
        this.context = context;
        this.consensus = context.consensus();
        this.role = role;
        this.electionNanos = electionNanos;
        this.lag = new Lag(electionNanos);
        for (State state : State.values()) {
            meters.gauge(
                    "quoin_member_condition",
                    "The state of this member: 1 for the current state, and 0 for the others.",
                    () -> condition.is(state) ? 1 : 0,
                    new Label("state", state.label()));
        }
    }

    /**
     * Starts the periodic checks. Call this after the consensus engine has started.
     *
     * @param listener receives the result of each check, on the agent; must not block
     */
    public void start(PeerProgress peers, Consumer<Condition> listener) {
        check = () -> {
            Condition next = assess(peers);
            logChange(next);
            condition = next;
            peers.poll(impaired);
            listener.accept(next);
            if (timer != null) {
                timer.cancel();
            }
            int rate = next.is(State.HEALTHY) ? HEALTHY_CHECKS_PER_TIMEOUT : Condition.CHECKS_PER_TIMEOUT;
            timer = context.agent().schedule(electionNanos / rate, check);
        };
        context.agent().schedule(0, check);
    }

    /** Returns the result of the last check, corrected for a leader that has appeared or disappeared since. */
    public Condition condition() {
        return condition.withLeader(role.hasLeader(consensus.status()));
    }

    /** Returns true if this member is healthy and knows a leader. This costs a few memory reads. */
    public boolean isHealthy() {
        return condition.is(State.HEALTHY) && role.hasLeader(consensus.status());
    }

    /** Returns true if this member is stalled, full or catching up after that, even if its state is a worse one. */
    public boolean isImpaired() {
        return impaired;
    }

    /** Returns true if this member is stuck only because it trailed the others at the last check. */
    public boolean isBehind() {
        return condition.is(State.STUCK) && !role.isAside();
    }

    /** Returns true after {@link #beginStop} or {@link #stop}. */
    public boolean isStopping() {
        return lifecycle != State.HEALTHY;
    }

    /** Makes the health checks fail. The member continues to serve. */
    public void beginStop() {
        enter(State.STOPPING);
    }

    /** Ends the streams that would otherwise stay open until their connections are closed. */
    public void stop() {
        enter(State.STOPPED);
    }

    private void enter(State state) {
        lifecycle = state;
        context.agent().schedule(0, check);
    }

    private Condition assess(PeerProgress peers) {
        ConsensusStatus status = consensus.status();
        boolean hasTrouble = !consensus.trouble().isEmpty();
        boolean isIsolated = consensus.isIsolated();
        Lag.Extent extent = lag.sample(
                status.appliedIndex(), peers.appliedIndex(), context.clock().nanoTime());

        // Without a stall, a pause of one election timeout may be only a large request.
        boolean wasImpaired = impaired && extent != Lag.Extent.NONE;
        boolean isImpaired = hasTrouble || role.isAside() || wasImpaired;
        boolean isBehind = (extent == Lag.Extent.LONG || extent == Lag.Extent.IDLE && isImpaired)
                && !isIsolated
                && !(status.leader() && consensus.needsQuorum());
        impaired = isImpaired || isBehind;

        boolean hasLeader = role.hasLeader(status);
        leaderlessChecks = hasLeader ? 0 : saturatedIncrement(leaderlessChecks);
        State state = lifecycle;
        state = worse(state, State.LEADERLESS, !hasLeader);
        state = worse(state, State.IMPAIRED, isImpaired);
        state = worse(state, State.ISOLATED, isIsolated);
        state = worse(state, State.STUCK, isBehind || hasTrouble && role.isAside());
        if (state == State.HEALTHY) {
            return Condition.HEALTHY;
        }
        return new Condition(
                state,
                condition.is(state) ? saturatedIncrement(condition.checks()) : 0,
                hasLeader ? Leader.KNOWN : isLeaderLost() ? Leader.LOST : Leader.MISSING,
                hasTrouble && peers.mayRelay(),
                isBehind || peers.isLeaderWithinReach(),
                isStopping());
    }

    private boolean isLeaderLost() {
        return leaderlessChecks >= CallTable.GRACE_TIMEOUTS * Condition.CHECKS_PER_TIMEOUT;
    }

    private static State worse(State state, State other, boolean applies) {
        return applies && other.compareTo(state) > 0 ? other : state;
    }

    private static int saturatedIncrement(int count) {
        return count == Integer.MAX_VALUE ? count : count + 1;
    }

    private void logChange(Condition next) {
        if (next.is(State.STUCK) && next.checks() == CallTable.GRACE_TIMEOUTS * Condition.CHECKS_PER_TIMEOUT) {
            LOG.warn("this member cannot keep up with the cluster, and refuses client requests until it has recovered");
        }
    }
}
