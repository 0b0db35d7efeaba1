package dev.quoin.control.repair;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.storage.ReadView;
import dev.quoin.control.membership.ChangeQueue;
import dev.quoin.control.membership.QuorumGuard;
import dev.quoin.control.view.ClusterView;
import dev.quoin.core.cluster.AlarmRaiser;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.LearnerLimit;
import dev.quoin.core.cluster.MemberChanges;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.core.cluster.Repair;
import dev.quoin.core.cluster.RepairTable;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.Member;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the membership changes of the active repair while this member leads. The next step depends only on the
 * replicated state, so any leader can continue a repair. A step that is proposed twice, or by a former leader, is
 * vetoed the second time, because member IDs are never reused. Confined to the member's shared agent.
 */
public final class RepairSteps {
    private static final Logger LOG = LoggerFactory.getLogger(RepairSteps.class);

    private final MemberContext context;
    private final PeerTransport peers;
    private final ChangeQueue changes;
    private final AlarmRaiser alarms;
    private final StateRules rules;
    private final ClusterOptions options;
    private final PeerVersions versions;
    private final Map<Step, Meters.Counter> counters = new EnumMap<>(Step.class);

    /** The step that the guard keeps refusing, so that the refusal is logged once. */
    private @Nullable Step refused;

    private boolean proposing;
    private volatile boolean clearing;
    /** The commit index at the previous tick. A learner that has reached it keeps up with the log. */
    private long recentCommit = Long.MAX_VALUE;

    private volatile boolean active;

    private enum Step {
        BEGIN("began to repair a member"),
        REMOVE("removed the old ID of the member under repair"),
        ADD("added the member under repair as a learner"),
        PROMOTE("promoted the member under repair; the repair is complete");

        private final String message;

        Step(String message) {
            this.message = message;
        }
    }

    /** Creates the steps and registers their metrics. */
    public RepairSteps(
            MemberContext context,
            PeerTransport peers,
            ChangeQueue changes,
            AlarmRaiser alarms,
            StateRules rules,
            ClusterOptions options,
            PeerVersions versions,
            Meters meters) {
        this.context = context;
        this.peers = peers;
        this.changes = changes;
        this.alarms = alarms;
        this.rules = rules;
        this.options = options;
        this.versions = versions;
        for (Step step : Step.values()) {
            counters.put(
                    step,
                    meters.counter(
                            "quoin_repair_steps_total",
                            "Steps of automatic repairs that this member made as the leader.",
                            new Label("step", step.name().toLowerCase(Locale.ROOT))));
        }
        meters.gauge(
                "quoin_repair_in_progress", "Whether a member of the cluster is being repaired.", () -> active ? 1 : 0);
    }

    /** Advances the active repair now, and then twice per election timeout. */
    void tick() {
        context.agent().schedule(options.electionTimeout().toNanos() / 2, this::tick);
        advance();
        if (context.leads() && !clearing) {
            clearAlarmOfReplacedMember();
        }
        recentCommit = context.leads() ? context.consensus().status().commitIndex() : Long.MAX_VALUE;
    }

    /** Proposes a new repair. The log ignores it if another repair begins first. */
    void begin(Repair repair, String reason) {
        if (!proposing) {
            LOG.atWarn()
                    .addKeyValue("member-id", Long.toHexString(repair.oldId()))
                    .addKeyValue("attempt", repair.attempt())
                    .addKeyValue("reason", reason)
                    .log("a member has asked to be repaired");
            propose(Step.BEGIN, repair, repair.beginning());
        }
    }

    /** Clears one automatic alarm of an ID that a repair has removed. Such an alarm would block writes forever. */
    private void clearAlarmOfReplacedMember() {
        List<Repair> repairs;
        try (StoreView view = context.store().openView()) {
            repairs = RepairTable.all(view.backend());
        }
        for (Repair repair : repairs) {
            for (AlarmType type : List.of(AlarmType.NOSPACE, AlarmType.CORRUPT)) {
                if (repair.oldRemoved() && alarms.isOwn(type, repair.oldId())) {
                    LOG.atWarn()
                            .addKeyValue("old-member-id", Long.toHexString(repair.oldId()))
                            .addKeyValue("alarm", type.name())
                            .log("clearing the alarm of a member that a repair has replaced");
                    clearing = true;
                    alarms.clear(type, repair.oldId(), () -> clearing = false);
                    return;
                }
            }
        }
    }

    private void advance() {
        try (StoreView view = context.store().openView()) {
            Repair repair = RepairTable.active(view.backend());
            active = repair != null;
            if (repair != null && !proposing && context.leads()) {
                advance(view.backend(), repair);
            }
        }
    }

    private void advance(ReadView state, Repair repair) {
        ConsensusStatus status = context.consensus().status();
        Member replacement = ClusterTable.member(state, repair.newId());
        if (ClusterTable.member(state, repair.oldId()) != null) {
            propose(Step.REMOVE, repair, repair.removal());
        } else if (replacement == null) {
            MemberChange addition = addition(repair);
            // An operator may have added a learner since the repair began.
            if (MemberChanges.veto(state, addition) == null) {
                propose(Step.ADD, repair, addition);
            }
        } else if (repair.voter() && isReadyToVote(status, replacement)) {
            propose(Step.PROMOTE, repair, ChangeContext.promotion(repair.newId(), rules.isEtcdCompatible()));
        }
    }

    /** Refuses to replace a member that has returned, or to make the quorum depend on one that stores no entries. */
    private void guard(ClusterView view, Step step, Repair repair) {
        boolean isSafe = switch (step) {
            case BEGIN -> !view.member(repair.oldId()).isConnected();
            case ADD -> true;
            case REMOVE -> QuorumGuard.hasQuorumWithout(view, repair.oldId());
            case PROMOTE -> view.member(repair.newId()).isUp();
        };
        if (!isSafe && step != refused) {
            LOG.atWarn()
                    .addKeyValue("old-member-id", Long.toHexString(repair.oldId()))
                    .addKeyValue("step", step.name().toLowerCase(Locale.ROOT))
                    .addKeyValue("unhealthy-members", view.describeUnhealthy())
                    .log("a repair waits, because its next step is not safe");
        }
        refused = isSafe ? null : step;
        if (!isSafe) {
            throw new RequestException(EtcdError.UNHEALTHY);
        }
    }

    /**
     * Requires that the learner has published its data directory ID, which protects its votes, and that it has caught
     * up (Raft thesis, section 4.2.1).
     */
    private boolean isReadyToVote(ConsensusStatus status, Member learner) {
        return KnownMember.of(learner).hasStarted()
                && status.matchIndex().getOrDefault(learner.getID(), 0L) >= recentCommit;
    }

    /** Returns true for this member, and for a member that it is connected to. */
    boolean isConnected(long id) {
        return id == context.id() || peers.activeNanos(id) >= 0;
    }

    /** Respects the configured learner limit, because an etcd member would veto a learner above that limit. */
    private MemberChange addition(Repair repair) {
        Member learner = Member.newBuilder()
                .setID(repair.newId())
                .addAllPeerURLs(repair.peerUrls())
                .setIsLearner(true)
                .build();
        return ChangeContext.change(
                MemberChange.Kind.ADD_LEARNER, LearnerLimit.with(learner, maxLearners()), rules.isEtcdCompatible());
    }

    private void propose(Step step, Repair repair, MemberChange change) {
        proposing = true;
        // Unlike an offer, a timer is never refused. A lost callback would stop all repairs under this leader.
        changes.make(
                change,
                view -> guard(view, step, repair),
                error -> context.agent().schedule(0, () -> {
                    proposing = false;
                    if (error == null && isRecorded(repair)) {
                        report(step, repair);
                        advance();
                    }
                }));
    }

    private boolean isRecorded(Repair repair) {
        try (StoreView view = context.store().openView()) {
            return RepairTable.of(view.backend(), repair.newId()) != null;
        }
    }

    private void report(Step step, Repair repair) {
        Objects.requireNonNull(counters.get(step)).increment();
        LOG.atWarn()
                .addKeyValue("old-member-id", Long.toHexString(repair.oldId()))
                .addKeyValue("new-member-id", Long.toHexString(repair.newId()))
                .addKeyValue("peer-urls", repair.peerUrls())
                .log(step.message);
    }

    int maxLearners() {
        return versions.maxLearners(options.maxLearners());
    }
}
