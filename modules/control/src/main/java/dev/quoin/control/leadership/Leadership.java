package dev.quoin.control.leadership;

import dev.quoin.api.host.Meters;
import dev.quoin.control.view.ClusterView;
import dev.quoin.control.view.Health;
import dev.quoin.control.view.MemberMonitor;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.membership.LeadershipTransfers;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership to the {@link Successor} (Raft thesis, section 3.10). Priorities do not affect elections, so a
 * member with a low priority is elected as quickly as any other, and keeps leading if no other can. Confined to the
 * member's shared agent, except where noted.
 */
public final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    /** The pause after a transfer, in election timeouts. A transfer delays writes, and its target may hand it back. */
    private static final long MIN_PAUSE = 5;

    private static final long MAX_PAUSE = 320;

    /** The pause between the transfers of a leader whose volume is full. */
    private static final long FULL_PAUSE_NANOS = 5_000_000_000L;

    /** The time that a stopping leader waits for the priorities. */
    private static final long LEAVE_TIMEOUT_NANOS = 200_000_000L;

    private final MemberContext context;
    private final MemberMonitor monitor;
    private final LeadershipTransfers transfers;
    private final int own;
    private final long electionNanos;
    private final Meters.Counter attempts;
    private long recentCommit;
    private long pauseNanos;
    private long pausedUntil;
    private long leftFullAt;

    /** Registers the metric. */
    public Leadership(
            MemberContext context,
            MemberMonitor monitor,
            LeadershipTransfers transfers,
            ClusterOptions options,
            Meters meters) {
        this.context = context;
        this.monitor = monitor;
        this.transfers = transfers;
        this.own = options.leaderPriority();
        this.electionNanos = options.electionTimeout().toNanos();
        this.attempts = meters.counter(
                "quoin_priority_leader_transfers_total",
                "Leadership transfers that this member began because another voter has a higher priority.");
        this.leftFullAt = context.clock().nanoTime() - FULL_PAUSE_NANOS;
    }

    /** Starts to act on this member's priority. Call this on the agent, once the member is ready. */
    public void start() {
        pausedUntil = context.clock().nanoTime();
        if (own < ClusterOptions.MAX_PRIORITY) {
            tick();
        }
    }

    /** Returns the successor of this stalled leader among the engine's candidates. Thread-safe; never blocks. */
    public long successorAfterStall(List<Long> candidates) {
        return Successor.choose(monitor.lastView(), Successor.Cause.STALL, own, candidates);
    }

    /** Transfers leadership, if this member has it, because its volume is full. Called repeatedly. */
    public void stepAside(ClusterView view) {
        long now = context.clock().nanoTime();
        if (view.status().leader() && now - leftFullAt >= FULL_PAUSE_NANOS) {
            long successor = Successor.choose(view, Successor.Cause.FULL_VOLUME, own, view.voters());
            if (successor != 0) {
                leftFullAt = now;
                transfers.move(successor, error -> {});
            }
        }
    }

    /**
     * Transfers leadership before this member stops. Thread-safe.
     *
     * @param done runs after success or failure; must not block
     */
    public void leave(Runnable done) {
        if (context.leads()) {
            context.agent().schedule(0, () -> monitor.refresh(0, LEAVE_TIMEOUT_NANOS, view -> leave(view, done)));
        } else {
            done.run();
        }
    }

    /**
     * From now on, transfers leadership whenever this member has it and another is fit. Members that stop together
     * therefore do not pass it around. Thread-safe.
     *
     * @param beforeTransfer must not block
     */
    public void avoid(Runnable beforeTransfer) {
        context.agent().schedule(0, () -> keepAvoiding(beforeTransfer));
    }

    private void keepAvoiding(Runnable beforeTransfer) {
        context.agent().schedule(electionNanos, () -> keepAvoiding(beforeTransfer));
        if (context.leads()) {
            monitor.refresh(0, LEAVE_TIMEOUT_NANOS, view -> {
                long successor = Successor.choose(view, Successor.Cause.PRIORITY, Health.UNFIT, view.voters());
                if (successor != 0) {
                    beforeTransfer.run();
                    transfers.move(successor, error -> {});
                }
            });
        }
    }

    private void leave(ClusterView view, Runnable done) {
        long successor = Successor.choose(view, Successor.Cause.SHUTDOWN, own, view.voters());
        if (successor == 0) {
            done.run();
        } else {
            transfers.move(successor, error -> done.run());
        }
    }

    private void tick() {
        context.agent().schedule(electionNanos / 2, this::tick);
        long now = context.clock().nanoTime();
        ClusterView view = monitor.viewReceivedSince(now - electionNanos);
        if (view.status().leader() && now - pausedUntil >= 0) {
            List<Long> caughtUp = view.voters().stream()
                    .filter(id -> view.matchIndex(id) >= recentCommit)
                    .toList();
            long successor = Successor.choose(view, Successor.Cause.PRIORITY, own, caughtUp);
            if (successor == 0) {
                monitor.poll();
            } else {
                transfer(successor, view.health(successor).priority());
            }
        }
        recentCommit = view.status().commitIndex();
    }

    /** Transfers leadership. The pause doubles while transfers keep being necessary, so that they become rare. */
    private void transfer(long voter, int priority) {
        long now = context.clock().nanoTime();
        boolean repeated = now - pausedUntil < pauseNanos;
        pauseNanos = repeated ? Math.min(2 * pauseNanos, MAX_PAUSE * electionNanos) : MIN_PAUSE * electionNanos;
        pausedUntil = now + pauseNanos;
        attempts.increment();
        LOG.atInfo()
                .addKeyValue("priority", own)
                .addKeyValue("transferee-member-id", Long.toHexString(voter))
                .addKeyValue("transferee-priority", priority)
                .log("transferring leadership to a member with a higher priority");
        transfers.move(voter, error -> {});
    }
}
