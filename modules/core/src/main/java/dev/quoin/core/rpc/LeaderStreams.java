package dev.quoin.core.rpc;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.auth.rules.MethodRules.StreamKind;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.core.relay.Referrals;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.error.EtcdError;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Ends the open streams that this member cannot serve, so that their clients move in time. Thread-safe.
 *
 * <ul>
 *   <li>A stream that requires a leader ends after three consecutive election timeouts without one. This delay gives an
 *       election time to finish, because reopening a stream costs more than retrying a request.
 *   <li>An isolated member ends its renewals and waiting ranges at once, and its other watches after the same delay.
 *       Their clients may renew their leases through other members, and must not be left without events.
 *   <li>A stuck member ends all streams, except those that are already sending its data.
 * </ul>
 */
public final class LeaderStreams {
    private static final int CHECKS_PER_TIMEOUT = 4;
    private static final int MAX_LEADERLESS_CHECKS = 3 * CHECKS_PER_TIMEOUT;

    private final ConsensusNode consensus;
    private final MemberRole role;
    private final long electionNanos;
    private final Agent agent;

    /** Streams end in the order in which they opened, so that a simulation can be repeated. Iterate over a copy. */
    private final Map<LeaderBoundCall, Stream> open = Collections.synchronizedMap(new LinkedHashMap<>());

    /** True while a check is scheduled. At most one is scheduled at a time. */
    private final AtomicBoolean pollScheduled = new AtomicBoolean();

    private int leaderlessChecks;
    private int isolatedChecks;

    /** A stream that opens during isolation is {@code late}. Its client may know no other member. */
    private record Stream(LeaderBoundCall call, StreamKind kind, boolean needsLeader, boolean late) {}

    /**
     * Creates an empty set of streams.
     *
     * @param agent checks for a leader while a stream is open
     */
    public LeaderStreams(Agent agent, ConsensusNode consensus, MemberRole role, long electionNanos) {
        this.role = role;
        this.consensus = consensus;
        this.electionNanos = electionNanos;
        this.agent = agent;
    }

    /** Closes the streams that need this member to apply entries. */
    public void memberStuck(boolean othersContinue) {
        for (Stream stream : List.copyOf(open.values())) {
            Consumer<Call> refusal = call -> refuse(stream.kind, call);
            if (stream.kind == StreamKind.READ || stream.kind == StreamKind.BACKUP && othersContinue) {
                stream.call.abortIfWaiting(refusal);
            } else if (stream.kind != StreamKind.BACKUP) {
                stream.call.abort(refusal);
            }
        }
    }

    /** Ends a stream of a stuck member, on its event loop. */
    static void refuse(StreamKind kind, Call call) {
        switch (kind) {
            case READ -> Referrals.stream(call);
            // After UNAVAILABLE, etcd's Go client would ask for the snapshot again without end.
            case BACKUP -> sendAway(call, StatusCode.FAILED_PRECONDITION, Referrals.STUCK);
            case PLAIN, EVENTS, WATCH, RENEWALS -> sendAway(call, StatusCode.UNAVAILABLE, Referrals.STUCK);
        }
    }

    private static void sendAway(Call call, StatusCode code, String reason) {
        call.preferOtherMembers();
        call.fail(code, reason);
    }

    /** Opens a stream on a handler, and tracks it if it depends on the cluster. */
    CallListener open(Call call, StreamHandler handler, StreamKind kind, boolean needsLeader) {
        if (kind == StreamKind.PLAIN && !needsLeader) {
            return handler.open(call);
        }
        LeaderBoundCall bound = new LeaderBoundCall(call, open::remove);
        open.put(bound, new Stream(bound, kind, needsLeader, consensus.isIsolated()));
        schedulePoll();
        return bound.open(handler);
    }

    private void schedulePoll() {
        if (pollScheduled.compareAndSet(false, true)) {
            agent.schedule(electionNanos / CHECKS_PER_TIMEOUT, this::poll);
        }
    }

    private void poll() {
        pollScheduled.set(false);
        if (open.isEmpty()) {
            leaderlessChecks = 0;
            isolatedChecks = 0;
            return;
        }
        leaderlessChecks = role.hasLeader(consensus.status()) ? 0 : leaderlessChecks + 1;
        isolatedChecks = consensus.isIsolated() ? isolatedChecks + 1 : 0;
        if (isolatedChecks > 0 || leaderlessChecks >= MAX_LEADERLESS_CHECKS) {
            List.copyOf(open.values()).forEach(this::check);
        }
        schedulePoll();
    }

    private void check(Stream stream) {
        if (stream.needsLeader && leaderlessChecks >= MAX_LEADERLESS_CHECKS) {
            stream.call.abort(call -> CallResponses.fail(call, EtcdError.NO_LEADER));
        } else if (isolatedChecks > 0 && stream.kind == StreamKind.READ) {
            stream.call.abortIfWaiting(Referrals::stream);
        } else if (isolatedChecks > 0 && mustLeaveIsolation(stream)) {
            stream.call.abort(call -> sendAway(call, StatusCode.UNAVAILABLE, EtcdError.TIMEOUT.text()));
        }
    }

    private boolean mustLeaveIsolation(Stream stream) {
        // The pause between two rounds lets a client without another member read the history.
        boolean isDue = isolatedChecks >= MAX_LEADERLESS_CHECKS && isolatedChecks % CHECKS_PER_TIMEOUT == 0;
        return switch (stream.kind) {
            case RENEWALS -> !stream.late || isDue;
            case WATCH, EVENTS -> !stream.needsLeader && isDue;
            case PLAIN, READ, BACKUP -> false;
        };
    }
}
