package dev.quoin.core.maintenance;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Meters;
import dev.quoin.core.cluster.AlarmRaiser;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.maintenance.PeerVolumes.Space;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.protocol.rpc.AlarmType;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a full volume concerns the cluster or only this member.
 *
 * <p>If a majority of the voters has ample space, a full member steps aside: it gives up leadership, fails its
 * readiness check, and applies entries for as long as they fit. After that it is stuck, and sends its clients to other
 * members. Without such a majority, it raises the NOSPACE alarm, which preserves the space that deletions need. A
 * learner never raises it. Confined to the member's shared agent, except where noted.
 */
public final class VolumePolicy {
    private static final Logger LOG = LoggerFactory.getLogger(VolumePolicy.class);
    private static final String FULL = "a volume of this member is nearly full";
    /** The pause between leadership transfers, each of which delays writes. */
    private static final long TRANSFER_PAUSE_NANOS = 5_000_000_000L;

    /** The time without progress in applying entries after which a full member is stuck. */
    private static final long STUCK_NANOS = 5_000_000_000L;

    private final MemberContext context;
    private final Volumes volumes;
    private final PeerVolumes others;
    private final AlarmRaiser alarms;
    private final LongConsumer transfer;
    private final MemberRole role;
    private volatile Space own = Space.AMPLE;
    private volatile boolean isAside;
    private volatile boolean isClearing;
    private long transferredAt;
    private long appliedIndex;
    private long progressAt;

    /** Creates the policy. {@code transfer} transfers leadership to a voter. */
    public VolumePolicy(
            MemberContext context,
            PeerHub peers,
            LogTrimmer syncs,
            AlarmRaiser alarms,
            LongConsumer transfer,
            MemberRole role,
            Meters meters) {
        this.role = role;
        this.context = context;
        this.alarms = alarms;
        this.transfer = transfer;
        this.volumes = new Volumes(context.store(), context.consensus(), syncs);
        this.others = new PeerVolumes(context, peers, () -> own);
        this.transferredAt = context.clock().nanoTime() - TRANSFER_PAUSE_NANOS;
        meters.gauge("quoin_volume_full", "Whether a volume of this member is nearly full.", () -> isFull() ? 1 : 0);
    }

    /** Returns true if a volume of this member was full at the last check. Thread-safe. */
    public boolean isFull() {
        return own == Space.FULL;
    }

    /** Returns the reason why this member has stepped aside, or an empty string if it has not. Thread-safe. */
    public String trouble() {
        return isAside ? FULL : "";
    }

    /**
     * Checks the volumes, and returns true if this member's NOSPACE alarm must be active because of them.
     *
     * @param belowQuota true if the data is small enough for an alarm to be cleared
     */
    boolean needsAlarm(boolean belowQuota) {
        own = volumes.areFull() ? Space.FULL : volumes.wereAmple() ? Space.AMPLE : Space.LOW;
        ConsensusStatus status = context.consensus().status();
        role.setStuck(isStuck(status));
        if (isFull()) {
            return decideWhileFull(status);
        }
        if (isAside) {
            LOG.info("the volumes of this member have free space again");
            isAside = false;
        }
        List<Long> owners = status.leader() && belowQuota ? alarms.owners(AlarmType.NOSPACE) : List.of();
        if (owners.isEmpty()) {
            others.forget();
        } else {
            others.ask();
            owners.forEach(owner -> clearIfAbandoned(status, owner));
        }
        return false;
    }

    private boolean isStuck(ConsensusStatus status) {
        long now = context.clock().nanoTime();
        if (!isAside || status.appliedIndex() != appliedIndex || appliedIndex >= status.commitIndex()) {
            appliedIndex = status.appliedIndex();
            progressAt = now;
        }
        return isAside
                && (now - progressAt >= STUCK_NANOS
                        || !context.consensus().trouble().isEmpty());
    }

    private boolean decideWhileFull(ConsensusStatus status) {
        if (status.membership().voters().contains(context.id())) {
            if (status.leaderId() == 0) {
                // This member may be the one that is cut off. Its alarm would reach a healthy majority later.
                others.forget();
            } else {
                others.ask();
            }
            int missing = missingVoters(status);
            if (missing > 0) {
                // The alarm stays as it is while outstanding responses could still make a majority.
                boolean needed = missing > voters(status, Space.UNKNOWN).size()
                        || alarms.isRaised(AlarmType.NOSPACE, context.id());
                isAside = isAside && !needed;
                return needed;
            }
        }
        if (!isAside) {
            LOG.error(FULL + "; it is not ready until the volume has free space, and the other members continue");
            isAside = true;
        }
        long now = context.clock().nanoTime();
        if (status.leader() && now - transferredAt >= TRANSFER_PAUSE_NANOS) {
            transferredAt = now;
            voters(status, Space.AMPLE).stream()
                    .max(Comparator.comparingLong(id -> status.matchIndex().getOrDefault(id, 0L)))
                    .ifPresent(transfer::accept);
        }
        return false;
    }

    /**
     * A member that is down cannot clear its alarm. Nor can one whose volume is too full to apply the alarm's entry.
     */
    private void clearIfAbandoned(ConsensusStatus status, long owner) {
        Space space = others.of(owner);
        if ((space == Space.UNREACHABLE || space == Space.FULL) && missingVoters(status) <= 0 && !isClearing) {
            LOG.atWarn()
                    .addKeyValue("member-id", Long.toHexString(owner))
                    .log("clearing the NOSPACE alarm of another member, because a majority has space");
            isClearing = true;
            alarms.clear(AlarmType.NOSPACE, owner, () -> isClearing = false);
        }
    }

    /** Returns the number of further voters that need ample space for writes to continue. */
    private int missingVoters(ConsensusStatus status) {
        int needed =
                context.consensus().needsQuorum() ? status.membership().voters().size() / 2 + 1 : 1;
        return needed - voters(status, Space.AMPLE).size();
    }

    private List<Long> voters(ConsensusStatus status, Space space) {
        return status.membership().voters().stream()
                .filter(id -> (id == context.id() ? own : others.of(id)) == space)
                .sorted()
                .toList();
    }
}
