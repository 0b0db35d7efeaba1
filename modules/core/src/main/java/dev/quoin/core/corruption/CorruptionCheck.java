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
import dev.quoin.protocol.rpc.AlarmType;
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
 * that differ. Hashing reads the whole store, so the pause between comparisons is at least 20 times the duration of the
 * last hash. With automatic repair, a member that a majority of the voters contradicts is told to stop instead.
 *
 * <p>If {@link HashPolicy} prefers it, the members first compare the much cheaper scan checksum, and compute hashes
 * only if the checksums differ. A member without peers scans too, because that reveals damaged files.
 */
public final class CorruptionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionCheck.class);
    private static final long SECOND = 1_000_000_000L;
    private static final long TICK = SECOND / 2;
    /** The maximum tick interval while no comparison is running. */
    private static final long MAX_TICK_NANOS = 5 * SECOND;
    /** The minimum number of ticks per comparison period. */
    private static final long TICKS_PER_PERIOD = 10;

    private static final long PAUSE_FACTOR = 20;
    /** The timeout of a comparison, in addition to twice this member's hashing time. Slower members are skipped. */
    private static final long TIMEOUT_NANOS = 600 * SECOND;

    /** How long a comparison confirms this member's hash for a repair. */
    private static final long CONFIRMED_NANOS = 30 * SECOND;

    private final Store store;
    private final ConsensusNode consensus;
    private final PeerTransport peers;
    private final AlarmRaiser alarms;
    private final DivergentMembers divergent;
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
    private long pausedUntil;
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
        this.alarms = alarms;
        this.divergent = divergent;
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

    /** Starts the periodic check. */
    public void start() {
        agent.offer(() -> {
            lastAtCompaction = now();
            lastAtPresent = now();
            pausedUntil = now();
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
            forgetScan();
        }
        if (round != null) {
            proceed(round);
        } else if (now() - pausedUntil >= 0) {
            if (leader) {
                beginIfDue();
            } else {
                beginIfReported();
            }
        }
    }

    /** Verifies a report that this member's hash is wrong. The report may be outdated, or not come from the leader. */
    private void beginIfReported() {
        HashPoint reported = divergent.takeReport();
        if (reported != null) {
            roundIsAtPresent = false;
            begin(reported);
        }
    }

    private void beginIfDue() {
        if (isHashDue) {
            roundIsAtPresent = true;
            begin(present());
            return;
        }
        if (!confirmationWanted && policy.prefersScan()) {
            beginScanIfDue();
            return;
        }
        if (!confirmationWanted && isDue(options.atCompactions().toNanos(), lastAtCompaction)) {
            lastAtCompaction = now();
            HashPoint compaction = compaction();
            if (compaction.revision() > 0 && !compaction.equals(complete)) {
                roundIsAtPresent = false;
                begin(compaction);
                return;
            }
        }
        if (confirmationWanted || isDue(options.atPresent().toNanos(), lastAtPresent)) {
            confirmationWanted = false;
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
            roundIsAtPresent = false;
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
        if (!others.isEmpty() || point.isScan()) {
            HashRound begun = new HashRound(point, now(), others);
            round = begun;
            proceed(begun);
        } else {
            forgetScan();
        }
    }

    private void proceed(HashRound current) {
        HashReply own = hashes.query(current.point());
        current.query(peers);
        boolean late = !hashes.isComputing() && now() - current.begunNanos() > TIMEOUT_NANOS + 2 * hashes.lastNanos();
        if (own.state() == State.GONE || late && own.state() != State.KNOWN) {
            end();
            // A scan waits for the end of a compaction, which never comes if compactions overlap. A hash does not.
            isHashDue |= current.point().isScan();
        } else if (own.state() == State.KNOWN
                && (current.isOver() || late)
                && current.point().isScan()) {
            endScan(current, own.hash());
        } else if (own.state() == State.KNOWN && (current.isOver() || late)) {
            end();
            suspects = suspects.stream()
                    .filter(id -> id == 0 || id == ownId || current.members().contains(id))
                    .toList();
            Set<Long> voters = consensus.status().membership().voters();
            List<Long> outvoted = HashVerdict.outvoted(current.hashes(ownId, own.hash()), voters);
            if (!consensus.status().leader()) {
                if (divergent.isEnabled() && outvoted != null && outvoted.contains(ownId)) {
                    divergent.diverge(current.point());
                }
            } else if (!divergent.isEnabled() || !stopOutvoted(current, outvoted)) {
                judge(current, current.verdict(ownId, own.hash(), voters));
            }
            // A suspect that did not respond is compared again.
            if (current.hashes(ownId, own.hash()).keySet().containsAll(suspects) || suspects.contains(0L)) {
                forgetScan();
            }
        }
    }

    /** Ends a comparison of checksums. Only etcd's hash decides which member is corrupt. */
    private void endScan(HashRound over, int ownChecksum) {
        end();
        HashVerdict verdict =
                over.verdict(ownId, ownChecksum, consensus.status().membership().voters());
        if (verdict.corrupt().isEmpty()) {
            judge(over, verdict);
            isHashDue = over.missedRunningMember();
        } else if (consensus.status().leader()) {
            LOG.atWarn()
                    .addKeyValue("revision", over.point().revision())
                    .log("members have different checksums; comparing their hashes");
            suspects = verdict.corrupt();
            isHashDue = true;
            pausedUntil = now();
        }
    }

    private void forgetScan() {
        isHashDue = false;
        suspects = List.of();
    }

    private void end() {
        round = null;
        pausedUntil = now() + PAUSE_FACTOR * hashes.lastNanos();
    }

    /** Stops the members that a majority of the voters contradicts. Returns false if there are none. */
    private boolean stopOutvoted(HashRound over, @Nullable List<Long> outvoted) {
        if (outvoted == null || outvoted.contains(ownId)) {
            confirmedAt = null;
        } else if (roundIsAtPresent) {
            confirmedAt = now();
        }
        if (outvoted == null) {
            return false;
        }
        HashPoint point = over.point();
        for (long member : outvoted) {
            divergent.tell(member, over.urls(member), point, () -> agent.offer(() -> raise(member, point)));
        }
        return !outvoted.isEmpty();
    }

    private void judge(HashRound over, HashVerdict verdict) {
        HashPoint point = over.point();
        if (!verdict.corrupt().isEmpty()) {
            verdict.corrupt().forEach(member -> raise(member, point));
        } else if (verdict.complete() && !suspects.isEmpty()) {
            complete = point;
            LOG.atError()
                    .addKeyValue(
                            "member-ids",
                            suspects.stream().map(Long::toHexString).toList())
                    .log("members have different checksums but the same hash; if this repeats, replace them");
        } else if (verdict.complete()) {
            complete = point;
            LOG.atInfo()
                    .addKeyValue("revision", point.revision())
                    .addKeyValue("compact-revision", point.compacted())
                    .log(
                            over.members().isEmpty()
                                    ? "scanned the store without an error"
                                    : "all members have the same hash");
        }
    }

    private void raise(long member, HashPoint point) {
        if (alarms.isRaised(AlarmType.CORRUPT, member)) {
            return;
        }
        LOG.atError()
                .addKeyValue("member-id", Long.toHexString(member))
                .addKeyValue("revision", point.revision())
                .addKeyValue("compact-revision", point.compacted())
                .log(
                        member == 0
                                ? "members have different hashes and no majority agrees; raising the CORRUPT alarm"
                                : "a member's hash differs from that of the majority; raising the CORRUPT alarm");
        alarms.raise(AlarmType.CORRUPT, member, () -> {
            // If the proposal fails, the next comparison raises the alarm again.
        });
    }

    private long now() {
        return clock.nanoTime();
    }
}
