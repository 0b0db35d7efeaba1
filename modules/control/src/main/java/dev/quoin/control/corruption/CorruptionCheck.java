package dev.quoin.control.corruption;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.control.corruption.HashReply.State;
import dev.quoin.core.cluster.AlarmRaiser;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.store.Store;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically compares the members' hashes while this member is the leader, and stops those that a majority of the
 * voters contradicts. Other differences raise a CORRUPT alarm. Hashing reads the whole store, so the pause between
 * comparisons is 20 times the duration of the last hash, unless a repair waits for the result.
 *
 * <p>This class drives the comparisons. {@link CheckSchedule} chooses their points, {@link HashRound} gathers the
 * hashes, and {@link CorruptionRules} decides what follows. A member without peers scans too, because that reveals
 * damaged files.
 *
 * <p>A member with a large store also runs its {@linkplain BackgroundCheck initial check} here, whatever its role.
 */
public final class CorruptionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionCheck.class);
    private static final long SECOND = 1_000_000_000L;
    private static final long TICK = SECOND / 2;
    /** The maximum tick interval while no comparison is running. */
    private static final long MAX_TICK_NANOS = 5 * SECOND;
    /** The minimum number of ticks per comparison period. */
    private static final long TICKS_PER_PERIOD = 10;

    /**
     * The wait for slower members once the voters have decided an urgent comparison, in addition to the hashing time.
     */
    private static final long GRACE_NANOS = 5 * SECOND;
    /** The timeout of a comparison, in addition to twice this member's hashing time. Slower members are skipped. */
    private static final long TIMEOUT_NANOS = 600 * SECOND;

    /** How long a comparison confirms this member's hash for a repair. */
    private static final long CONFIRMED_NANOS = 30 * SECOND;

    private final Store store;
    private final ConsensusNode consensus;
    private final PeerTransport peers;
    private final CheckResults results;
    private final CheckPause pause = new CheckPause();
    private final DivergentMembers divergent;
    private final BackgroundCheck initial;
    private final HashKeeper hashes;
    private final long ownId;
    private final CheckSchedule schedule;
    private final Clock clock;
    private final Agent agent;
    private final long pollNanos;
    private @Nullable Comparison running;
    private boolean confirmationWanted;
    /** The time at which a majority of the voters last had this leader's current hash, or null. */
    private @Nullable Long confirmedAt;

    /** A comparison in progress. */
    private static final class Comparison {
        private final HashRound round;
        private final boolean isAtPresent;
        private HashReply own = HashReply.PENDING;
        /** The time at which the round was {@linkplain HashRound#isDecided decided}, or null. */
        private @Nullable Long decidedAt;

        Comparison(HashRound round, boolean isAtPresent) {
            this.round = round;
            this.isAtPresent = isAtPresent;
        }
    }

    /**
     * Creates a check that runs on the member's shared agent. The agent only polls and sends requests; it never
     * computes a hash.
     */
    public CorruptionCheck(
            MemberContext context,
            PeerTransport peers,
            AlarmRaiser alarms,
            DivergentMembers divergent,
            BackgroundCheck initial,
            HashKeeper hashes,
            CheckSchedule schedule,
            boolean repairs) {
        this.agent = context.agent();
        this.clock = context.clock();
        this.store = context.store();
        this.consensus = context.consensus();
        this.ownId = context.id();
        this.peers = peers;
        this.results = new CheckResults(alarms, hashes.host());
        this.divergent = divergent;
        this.initial = initial;
        this.hashes = hashes;
        this.schedule = schedule;
        this.pollNanos =
                repairs ? TICK : Math.clamp(schedule.shortestPeriod() / TICKS_PER_PERIOD, TICK, MAX_TICK_NANOS);
    }

    /**
     * Takes over the initial corruption check if the store is too large for the quorum to wait for its hash. The member
     * then replicates and votes during the check. Called before {@link #start}.
     *
     * @return false if the caller must run the {@link InitialCheck}
     */
    public boolean takeOverInitialCheck() {
        int maxBytes = store.tuning().checkAfterStartBytes();
        boolean isLarge = maxBytes > 0 && store.inUseBytes() > maxBytes;
        if (isLarge && !PeerDirectory.others(store, ownId).isEmpty()) {
            initial.begin();
        }
        return isLarge;
    }

    /** Returns true while the initial check has no result, so that this member must not serve its data. Thread-safe. */
    public boolean withholdsData() {
        return initial.state().holdsSnapshots();
    }

    /** Runs a task as soon as this member {@linkplain #withholdsData withholds} no data. The task must not block. */
    public void whenChecked(Runnable task) {
        initial.whenReleased(task);
    }

    /** Starts the periodic check. */
    public void start() {
        agent.offer(() -> {
            schedule.restartPeriods();
            tick();
        });
    }

    /**
     * Returns true if a recent comparison showed that a majority of the voters has this leader's hash. Otherwise,
     * requests such a comparison. Must be called on the member's shared agent.
     */
    public boolean confirmOwnHash() {
        confirmationWanted = confirmedAt == null || now() - confirmedAt >= CONFIRMED_NANOS;
        return !confirmationWanted;
    }

    private void tick() {
        if (initial.state() == CheckState.DIVERGED) {
            return;
        }
        agent.schedule(running == null && !initial.state().isRunning() ? pollNanos : TICK, this::tick);
        if (initial.state() == CheckState.SETTLING && !results.hasClusterAlarm()) {
            initial.settled();
        }
        boolean leader = consensus.status().leader();
        if (!leader) {
            follow();
        }
        boolean isUrgent = confirmationWanted || initial.state().isRunning() || (!leader && divergent.hasReport());
        if (running != null) {
            proceed(running);
        } else if ((isUrgent || leader) && (pause.isOver(now(), isUrgent) || initial.isAwaited())) {
            CheckSchedule.Plan plan = isUrgent ? planUrgent(leader) : schedule.periodic();
            if (plan != null) {
                begin(plan);
            }
        }
    }

    /** Drops the state that only a leader needs. */
    private void follow() {
        confirmedAt = null;
        confirmationWanted = false;
        if (initial.state().isDue() && consensus.needsQuorum()) {
            initial.notLeading();
        }
        if (!initial.state().isRunning()) {
            schedule.forgetScan();
        }
    }

    /** Plans a comparison for a repair, for the initial check, or of a report that this member's hash is wrong. */
    private CheckSchedule.@Nullable Plan planUrgent(boolean leader) {
        // A report may be outdated, or not come from the leader.
        HashPoint reported = leader || initial.state().isRunning() ? null : divergent.takeReport();
        // After a move or a migration, a shared log may have no leader until the delayed snapshots have been sent.
        boolean needsLeader = consensus.needsQuorum() || !initial.delaysSnapshot();
        if (reported == null && needsLeader && consensus.status().leaderId() == 0) {
            return null;
        }
        pause.urgentAttemptBegan();
        confirmationWanted = false;
        return reported == null ? schedule.urgent() : new CheckSchedule.Plan(reported, false);
    }

    private void begin(CheckSchedule.Plan plan) {
        Map<Long, List<URI>> others = PeerDirectory.others(store, ownId);
        if (!others.isEmpty() || plan.point().isScan() || initial.state().isDue()) {
            running = new Comparison(new HashRound(plan.point(), now(), others), plan.isAtPresent());
            proceed(running);
        } else {
            schedule.forgetScan();
        }
    }

    private void proceed(Comparison current) {
        HashRound round = current.round;
        if (current.own.state() != State.KNOWN) {
            current.own = hashes.ownHash(round);
        }
        ConsensusStatus status = consensus.status();
        initial.skipWaiting(round, status.membership().voters(), current.own.state() != State.KNOWN);
        round.query(peers);
        boolean isLate = !hashes.isComputing() && now() - round.begunNanos() > TIMEOUT_NANOS + 2 * hashes.lastNanos();
        if (current.own.state() == State.KNOWN) {
            awaitPeers(current, status, isLate);
        } else if (current.own.state() == State.GONE || isLate || isBlockedScan(round.point())) {
            end();
            if (round.point().isScan()) {
                schedule.scanAbandoned();
            } else {
                initial.inconclusive(true);
            }
        }
    }

    /** A scan waits for the end of a compaction, which never comes if compactions overlap. A hash does not. */
    private boolean isBlockedScan(HashPoint point) {
        return point.isScan()
                && (confirmationWanted || initial.state().isDue())
                && schedule.isCompacting()
                && !hashes.isComputing();
    }

    private void awaitPeers(Comparison current, ConsensusStatus status, boolean isLate) {
        HashRound round = current.round;
        Set<Long> voters = status.membership().voters();
        int ownHash = current.own.hash();
        if (!round.findings(ownId, ownHash, voters).isContradicted()) {
            // After a difference, the stalled voter may be the one that completes a majority.
            initial.skipStalled(round, status, now(), hashes.lastNanos());
        }
        // Responses arrive on other threads, so test for the end before reading them.
        boolean isOver = isLate || round.isOver();
        boolean isDecided = round.isDecided(ownId, ownHash, voters);
        Findings found = round.findings(ownId, ownHash, voters);
        if (isDecided && current.decidedAt == null) {
            current.decidedAt = now();
            if (found.isConfirmed() && current.isAtPresent) {
                confirmed();
            }
        }
        if (!found.isConfirmed() && (isDecided || isOver)) {
            confirmedAt = null;
        }
        if (isOver || skipsSlowMembers(current.decidedAt, status, found)) {
            end();
            conclude(current, status, found);
        }
    }

    private void confirmed() {
        confirmedAt = now();
        confirmationWanted = false;
        if (initial.state() != CheckState.SETTLING) {
            pause.confirmed();
        }
    }

    /** Only a leader's routine comparison without a difference waits until the timeout for a stalled member. */
    private boolean skipsSlowMembers(@Nullable Long decidedAt, ConsensusStatus status, Findings found) {
        boolean isRoutine = status.leader() && !initial.state().isDue() && !found.hasDifference();
        return decidedAt != null
                && (confirmationWanted || (!isRoutine && now() - decidedAt > GRACE_NANOS + hashes.lastNanos()));
    }

    private void end() {
        running = null;
        pause.begin(now(), hashes.lastNanos());
    }

    private void conclude(Comparison current, ConsensusStatus status, Findings found) {
        HashRound round = current.round;
        CorruptionRules.Self self = new CorruptionRules.Self(status.leader(), status.learner());
        CorruptionRules.Decision decision = CorruptionRules.decide(initial.state(), self, found);
        List<Long> suspects = schedule.ended(round, found, initial.state().isDue());
        Runnable act = () -> act(decision.action(), round, found, suspects);
        if (decision.clearsAlarm() && results.hasClusterAlarm()) {
            // Unlike an offer, a timer is never refused. A lost task would leave a diverged member running.
            results.clearClusterAlarm(() -> agent.schedule(0, act));
        } else {
            act.run();
        }
        initial.compared(decision.next(), found);
    }

    private void act(CorruptionRules.Action action, HashRound round, Findings found, List<Long> suspects) {
        HashPoint point = round.point();
        switch (action) {
            case NONE -> {}
            case REPORT -> results.report(round, found.verdict(), suspects);
            case COMPARE_HASHES -> {
                results.checksumsDiffer(point);
                pause.skip();
            }
            case WARN -> logDifference();
            case STOP_OUTVOTED -> {
                // One member's start must not stop the writes of all, so only the leader falls back to the alarm.
                boolean leads = consensus.status().leader();
                for (long id : found.outvoted()) {
                    Runnable alarm = () -> agent.offer(() -> results.raise(id, point));
                    divergent.tell(id, round.urls(id), point, leads ? alarm : () -> {});
                }
            }
            case STOP_SELF -> divergent.diverge(point);
            case YIELD -> {
                logDifference();
                divergent.yieldToVoter(point);
            }
        }
    }

    private static void logDifference() {
        LOG.error("initial corruption check found different hashes, and no majority agrees");
    }

    private long now() {
        return clock.nanoTime();
    }
}
