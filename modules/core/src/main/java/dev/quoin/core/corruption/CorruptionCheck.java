package dev.quoin.core.corruption;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.AlarmRaiser;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.corruption.HashReply.State;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically compares the members' hashes while this member is the leader, and raises a CORRUPT alarm for members
 * that differ. Hashing reads the whole store, so the pause between comparisons is 20 times the duration of the last
 * hash, unless a repair waits for the result. With automatic repair, a member that a majority of the voters contradicts
 * is told to stop instead.
 *
 * <p>If {@link HashPolicy} prefers it, the members first compare the much cheaper scan checksum, and compute hashes
 * only if the checksums differ. A member without peers scans too, because that reveals damaged files.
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
    private final CorruptionOptions options;
    private final HashPolicy policy;
    private final StateRules rules;
    private final Clock clock;
    private final Agent agent;
    private final long pollNanos;
    private @Nullable HashRound round;
    private HashPoint complete = new HashPoint(-1, -1);
    private long lastAtCompaction;
    private long lastAtPresent;
    /** This member's part of the current round. */
    private HashReply own = HashReply.PENDING;
    /** The time at which the current round was {@linkplain HashRound#isDecided decided}, or null. */
    private @Nullable Long decidedAt;

    private boolean roundIsAtPresent;
    private boolean confirmationWanted;
    /** True if the last scan found a difference or missed a member, so that the next comparison needs hashes. */
    private boolean isHashDue;
    /** The members whose checksum differed, until their hashes have been compared. ID 0 stands for all members. */
    private List<Long> suspects = List.of();
    /** The time at which a majority of the voters last had this leader's current hash, or null. */
    private @Nullable Long confirmedAt;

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
            CorruptionOptions options,
            HashPolicy policy,
            StateRules rules) {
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
        this.options = options;
        this.policy = policy;
        this.rules = rules;
        this.pollNanos = divergent.isEnabled()
                ? TICK
                : Math.clamp(shortestPeriod(options) / TICKS_PER_PERIOD, TICK, MAX_TICK_NANOS);
    }

    private static long shortestPeriod(CorruptionOptions options) {
        return Math.min(orNever(options.atCompactions()), orNever(options.atPresent()));
    }

    private static long orNever(Duration period) {
        return period.isZero() ? Long.MAX_VALUE : period.toNanos();
    }

    /**
     * Takes over the initial corruption check if the store is too large for the start to wait for its hash. Called
     * before {@link #start}.
     *
     * @return false if the caller must run the {@link InitialCheck}
     */
    public boolean takeOverInitialCheck() {
        int maxBytes = store.tuning().checkAfterStartBytes();
        if (maxBytes > 0 && store.inUseBytes() > maxBytes) {
            initial.begin();
        }
        return initial.isDue();
    }

    /** Starts the periodic check. */
    public void start() {
        agent.offer(() -> {
            lastAtCompaction = now();
            lastAtPresent = now();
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
        agent.schedule(round == null ? pollNanos : TICK, this::tick);
        boolean leader = consensus.status().leader();
        if (!leader) {
            confirmedAt = null;
            confirmationWanted = false;
        }
        if (!leader && initial.isDue() && consensus.needsQuorum()) {
            initial.notLeading();
        }
        if (initial.isSettling() && !results.hasClusterAlarm()) {
            initial.settled();
        }
        if (!judges()) {
            forgetScan();
        }
        boolean isUrgent = confirmationWanted || isStarting() || (!leader && divergent.hasReport());
        if (round != null) {
            proceed(round);
        } else if (pause.isOver(now(), isUrgent) || initial.isAwaited()) {
            if (isUrgent) {
                beginUrgent();
            } else if (leader) {
                beginIfDue();
            }
        }
    }

    /** Returns true if this member acts on the differences of all members, and not only on its own. */
    private boolean judges() {
        return isStarting() || consensus.status().leader();
    }

    private boolean isStarting() {
        return initial.isDue() || initial.isSettling();
    }

    /** Begins a comparison for a repair, for the initial check, or of a report that this member's hash is wrong. */
    private void beginUrgent() {
        // A report may be outdated, or not come from the leader.
        HashPoint reported = judges() ? null : divergent.takeReport();
        if (reported == null && consensus.status().leaderId() == 0) {
            return;
        }
        pause.urgentAttemptBegan();
        confirmationWanted = false;
        roundIsAtPresent = reported == null;
        lastAtPresent = now();
        if (reported != null) {
            begin(reported);
        } else {
            begin(
                    policy.prefersScan() && !isHashDue && !isCompacting()
                            ? present().ofScan()
                            : present());
        }
    }

    private boolean isCompacting() {
        return store.compactedDone() < store.compacted();
    }

    private void beginIfDue() {
        if (isHashDue) {
            roundIsAtPresent = true;
            begin(present());
            return;
        }
        if (policy.prefersScan()) {
            beginScanIfDue();
            return;
        }
        if (isDue(options.atCompactions().toNanos(), lastAtCompaction)) {
            lastAtCompaction = now();
            HashPoint compaction = compaction();
            if (compaction.revision() > 0 && !compaction.equals(complete)) {
                roundIsAtPresent = false;
                begin(compaction);
                return;
            }
        }
        if (isDue(options.atPresent().toNanos(), lastAtPresent)) {
            roundIsAtPresent = true;
            lastAtPresent = now();
            begin(present());
        }
    }

    private void beginScanIfDue() {
        boolean isCompacted =
                isDue(options.atCompactions().toNanos(), lastAtCompaction) && store.compacted() > complete.compacted();
        if (isCompacted || isDue(options.atPresent().toNanos(), lastAtPresent)) {
            lastAtCompaction = now();
            lastAtPresent = now();
            roundIsAtPresent = true;
            begin(present().ofScan());
        }
    }

    /**
     * Returns the hash point for the last compaction. This is normally the point that was captured when the compaction
     * began. The captured point cannot be used if this member has restarted since then, or if some members do not
     * capture such points. In those two cases, this method returns the point just after the compaction. The hashes of
     * etcd members cannot be compared at that later point.
     */
    private HashPoint compaction() {
        HashPoint found = rules.isEtcdCompatible() ? hashes.lastCompaction() : null;
        return found == null ? new HashPoint(store.compacted(), store.compacted()) : found;
    }

    /**
     * Returns the current hash point. Reads both of its revisions from one view, because a compaction could run between
     * two separate reads of the store.
     */
    private HashPoint present() {
        try (StoreView view = store.openView()) {
            return new HashPoint(view.revision(), view.compacted());
        }
    }

    private boolean isDue(long every, long last) {
        return every > 0 && now() - last >= every;
    }

    private void begin(HashPoint point) {
        Map<Long, List<URI>> others = PeerDirectory.others(store, ownId);
        if (!others.isEmpty() || point.isScan() || initial.isDue()) {
            HashRound begun = new HashRound(point, now(), others);
            round = begun;
            own = HashReply.PENDING;
            decidedAt = null;
            proceed(begun);
        } else {
            forgetScan();
        }
    }

    private void proceed(HashRound current) {
        boolean isScan = current.point().isScan();
        if (own.state() != State.KNOWN) {
            own = hashes.query(current.point());
        }
        Set<Long> voters = consensus.status().membership().voters();
        initial.skipWaiting(current, voters, own.state() != State.KNOWN);
        current.query(peers);
        boolean late = !hashes.isComputing() && now() - current.begunNanos() > TIMEOUT_NANOS + 2 * hashes.lastNanos();
        if (own.state() != State.KNOWN) {
            // A scan waits for the end of a compaction, which never comes if compactions overlap. A hash does not.
            if (own.state() == State.GONE
                    || late
                    || (isScan && (confirmationWanted || initial.isDue()) && isCompacting() && !hashes.isComputing())) {
                end();
                isHashDue |= isScan;
                if (!isScan) {
                    initial.inconclusive(true);
                }
            }
            return;
        }
        if (!current.contradicts(own.hash(), voters)) {
            // After a difference, the stalled voter may be the one that completes a majority.
            initial.skipStalled(current, consensus.status(), now(), hashes.lastNanos());
        }
        // Responses arrive on other threads, so test for the end before reading them.
        boolean isOver = late || current.isOver();
        boolean isDecided = current.isDecided(ownId, own.hash(), voters);
        List<Long> outvoted = HashVerdict.outvoted(current.hashes(ownId, own.hash()), voters);
        boolean isConfirmed = outvoted != null && !outvoted.contains(ownId);
        if (isDecided && decidedAt == null) {
            decidedAt = now();
            if (isConfirmed && roundIsAtPresent) {
                confirmedAt = now();
                confirmationWanted = false;
                if (!initial.isSettling()) {
                    pause.confirmed();
                }
            }
        }
        if (!isConfirmed && (isDecided || isOver)) {
            confirmedAt = null;
        }
        if (isOver || skipsSlowMembers(current)) {
            end();
            if (isScan) {
                endScan(current, voters);
            } else {
                endHash(current, voters, outvoted);
            }
            if (current.contradicts(own.hash(), voters)) {
                initial.contradicted();
            } else if (initial.isSettling()
                    && outvoted != null
                    && outvoted.isEmpty()
                    && !current.missedRunningMember()) {
                results.clearClusterAlarm(() -> {
                    // If the proposal fails, the next comparison repeats it.
                });
            }
            if (initial.isDue() && isConfirmed && (!isScan || suspects.isEmpty())) {
                initial.passed(!List.of().equals(outvoted));
            } else if (!isScan && !current.contradicts(own.hash(), voters)) {
                initial.inconclusive(current.missedRunningMember());
            }
        }
    }

    /** Only a leader's routine comparison without a difference waits until the timeout for a stalled member. */
    private boolean skipsSlowMembers(HashRound current) {
        boolean isRoutine = consensus.status().leader()
                && !initial.isDue()
                && Set.copyOf(current.hashes(ownId, own.hash()).values()).size() == 1;
        return decidedAt != null
                && (confirmationWanted || (!isRoutine && now() - decidedAt > GRACE_NANOS + hashes.lastNanos()));
    }

    private void endHash(HashRound over, Set<Long> voters, @Nullable List<Long> outvoted) {
        suspects = suspects.stream()
                .filter(id -> id == 0 || id == ownId || over.members().contains(id))
                .toList();

        if (outvoted != null
                && !outvoted.isEmpty()
                && (divergent.isEnabled() || (isStarting() && divergent.canStop()))) {
            Runnable stop = divergent.isEnabled()
                    ? () -> stopOutvoted(over, outvoted)
                    : () -> stopIfOutvoted(over.point(), outvoted);
            if (initial.isDue()
                    && outvoted.equals(List.of(ownId))
                    && !over.missedRunningMember()
                    && results.hasClusterAlarm()) {
                // The other members may have no initial check that would clear the alarm.
                results.clearClusterAlarm(() -> agent.offer(stop));
            } else {
                stop.run();
            }
        } else if (judges()) {
            judge(over, over.verdict(ownId, own.hash(), voters));
        }
        // A suspect that did not respond is compared again.
        if (over.hashes(ownId, own.hash()).keySet().containsAll(suspects) || suspects.contains(0L)) {
            forgetScan();
        }
    }

    /** Ends a comparison of checksums. Only etcd's hash decides which member is corrupt. */
    private void endScan(HashRound over, Set<Long> voters) {
        HashVerdict verdict = over.verdict(ownId, own.hash(), voters);
        if (verdict.corrupt().isEmpty()) {
            judge(over, verdict); // An etcd member is silent in a scan, and may not have reported its version yet.
            isHashDue = over.missedRunningMember() || (initial.isDue() && !verdict.complete());
        } else if (judges()) {
            results.checksumsDiffer(over.point());
            suspects = verdict.corrupt();
            isHashDue = true;
            pause.skip();
        }
    }

    private void forgetScan() {
        isHashDue = false;
        suspects = List.of();
    }

    private void end() {
        round = null;
        pause.begin(now(), hashes.lastNanos());
    }

    /** Stops the members that a majority of the voters contradicts. */
    private void stopOutvoted(HashRound over, List<Long> outvoted) {
        HashPoint point = over.point();
        for (long member : outvoted) {
            if (judges()) {
                divergent.tell(member, over.urls(member), point, () -> agent.offer(() -> results.raise(member, point)));
            } else if (member == ownId) {
                divergent.diverge(point);
            }
        }
    }

    /** Raises no alarm, because one member's start must not stop the writes of all. */
    private void stopIfOutvoted(HashPoint point, List<Long> outvoted) {
        LOG.atError()
                .addKeyValue(
                        "member-ids", outvoted.stream().map(Long::toHexString).toList())
                .log("initial corruption check found members whose hash differs from that of the majority");
        if (outvoted.contains(ownId)) {
            initial.failed();
            divergent.diverge(point);
        }
    }

    private void judge(HashRound over, HashVerdict verdict) {
        if (verdict.complete() && verdict.corrupt().isEmpty()) {
            complete = over.point();
        }
        results.report(over, verdict, suspects);
    }

    private long now() {
        return clock.nanoTime();
    }
}
