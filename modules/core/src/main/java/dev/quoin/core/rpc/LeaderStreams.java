package dev.quoin.core.rpc;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.auth.rules.MethodRules;
import dev.quoin.core.auth.rules.MethodRules.StreamKind;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.protocol.error.EtcdError;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * The streams whose clients require a leader. The streams are closed after three consecutive election timeouts without
 * a leader. This delay gives an election time to finish, which is worthwhile because reopening a stream costs more than
 * retrying a request. A stuck member closes all watches, and an isolated one its lease renewals, so that their clients
 * move in time. Thread-safe.
 */
public final class LeaderStreams {
    /** Clients resume a watch on another member after this error, whereas "no leader" ends the watch. */
    static final String STUCK = "etcdserver: this member cannot keep up with the cluster; use another member";

    private static final int MAX_LEADERLESS_CHECKS = 3;

    private final ConsensusNode consensus;
    private final MemberRole role;
    private final long electionNanos;
    private final Agent agent;
    private final Set<LeaderBoundCall> open = orderedSet();
    private final Set<LeaderBoundCall> otherWatches = orderedSet();
    /** True while a leader check is scheduled. At most one is scheduled at a time. */
    private final AtomicBoolean pollScheduled = new AtomicBoolean();

    private int leaderlessChecks;

    private final Set<LeaderBoundCall> renewals = orderedSet();
    private final AtomicBoolean isolationPollScheduled = new AtomicBoolean();

    /**
     * Creates an empty set of streams.
     *
     * @param agent checks for a leader once per election timeout while a stream is open
     */
    public LeaderStreams(Agent agent, ConsensusNode consensus, MemberRole role, long electionNanos) {
        this.role = role;
        this.consensus = consensus;
        this.electionNanos = electionNanos;
        this.agent = agent;
    }

    /** Closes the streams that need this member to apply entries. */
    public void memberStuck() {
        Stream.concat(List.copyOf(open).stream(), List.copyOf(otherWatches).stream())
                .filter(LeaderStreams::needsEntries)
                .forEach(call -> call.abort(STUCK));
    }

    private static boolean needsEntries(Call call) {
        MethodRules rules = MethodRules.find(call.method());
        return rules == null || (rules.stream() != StreamKind.RENEWALS && rules.stream() != StreamKind.BACKUP);
    }

    /** Opens a stream that ends when the leader is lost. */
    CallListener open(Call call, StreamHandler handler) {
        LeaderBoundCall bound = new LeaderBoundCall(call, open::remove);
        open.add(bound);
        schedulePoll();
        return bound.open(handler);
    }

    /** Opens a stream that survives the loss of the leader, but ends if this member is stuck. */
    CallListener openWatch(Call call, StreamHandler handler) {
        LeaderBoundCall bound = new LeaderBoundCall(call, otherWatches::remove);
        otherWatches.add(bound);
        return bound.open(handler);
    }

    /** Opens a stream of lease renewals, which ends if this member is isolated. */
    CallListener openRenewals(Call call, StreamHandler handler, boolean needsLeader) {
        LeaderBoundCall bound = new LeaderBoundCall(call, ended -> {
            renewals.remove(ended);
            open.remove(ended);
        });
        if (needsLeader) {
            open.add(bound);
            schedulePoll();
        }
        renewals.add(bound);
        scheduleIsolationPoll();
        return bound.open(handler);
    }

    private void scheduleIsolationPoll() {
        if (!renewals.isEmpty() && isolationPollScheduled.compareAndSet(false, true)) {
            agent.schedule(electionNanos / 4, () -> {
                isolationPollScheduled.set(false);
                if (consensus.isIsolated()) {
                    List.copyOf(renewals).forEach(call -> sendAway(call, EtcdError.TIMEOUT.text()));
                }
                scheduleIsolationPoll();
            });
        }
    }

    private static void sendAway(LeaderBoundCall call, String reason) {
        call.preferOtherMembers();
        call.abort(reason);
    }

    private void schedulePoll() {
        if (pollScheduled.compareAndSet(false, true)) {
            agent.schedule(electionNanos, this::poll);
        }
    }

    private void poll() {
        pollScheduled.set(false);
        if (open.isEmpty()) {
            leaderlessChecks = 0;
            return;
        }
        leaderlessChecks = role.hasLeader(consensus.status()) ? 0 : leaderlessChecks + 1;
        if (leaderlessChecks >= MAX_LEADERLESS_CHECKS) {
            List.copyOf(open).forEach(call -> call.abort(EtcdError.NO_LEADER.text()));
        }
        schedulePoll();
    }

    /** Streams end in the order in which they opened, so that a simulation can be repeated. Iterate over a copy. */
    private static Set<LeaderBoundCall> orderedSet() {
        return Collections.synchronizedSet(new LinkedHashSet<>());
    }
}
