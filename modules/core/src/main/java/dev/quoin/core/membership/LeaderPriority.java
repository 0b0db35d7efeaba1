package dev.quoin.core.membership;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.PeerHub;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership to a healthy voter with a higher priority (Raft thesis, section 3.10). Priorities do not affect
 * elections, so a member with a low priority is elected as quickly as any other, and keeps leading if no other can. The
 * default priority is the highest, so a leader with the default sends no RPCs until it stops. Confined to the member's
 * shared agent, except for the RPC handler and {@link #leave}.
 */
public final class LeaderPriority {
    /** The highest priority. It is also the priority of members that do not report one. */
    public static final int MAX = 100;

    private static final Logger LOG = LoggerFactory.getLogger(LeaderPriority.class);
    private static final String METHOD = "leader-priority";
    /** The priority that a member reports while it should not lead. */
    private static final byte UNFIT = -1;

    private static final long MAX_APPLY_BACKLOG = 1000;
    /** The pause after a transfer, in election timeouts. A transfer delays writes, and its target may hand it back. */
    private static final long MIN_PAUSE = 5;

    private static final long MAX_PAUSE = 320;

    /** The time that a stopping leader waits for the priorities. */
    private static final long LEAVE_TIMEOUT_NANOS = 200_000_000L;

    private final MemberContext context;
    private final PeerHub peers;
    private final LeadershipTransfers transfers;
    private final int own;
    private final long electionNanos;
    private final Meters.Counter attempts;
    /** The priorities that voters have reported since the last tick. Sorted, so that the choice is deterministic. */
    private final Map<Long, Integer> reported = new TreeMap<>();

    private final Set<Long> inFlight = new HashSet<>();

    private volatile boolean ready;
    private volatile BooleanSupplier unfit = () -> false;
    private long recentCommit;
    private long pauseNanos;
    private long pausedUntil;
    private int ticks;

    /** Registers the RPC handler and the metric. */
    public LeaderPriority(
            MemberContext context,
            PeerHub peers,
            LeadershipTransfers transfers,
            ClusterOptions options,
            Meters meters) {
        this.context = context;
        this.peers = peers;
        this.transfers = transfers;
        this.own = options.leaderPriority();
        this.electionNanos = options.electionTimeout().toNanos();
        this.attempts = meters.counter(
                "quoin_priority_leader_transfers_total",
                "Leadership transfers that this member began because another voter has a higher priority.");
        peers.respond(METHOD, (request, respond) -> respond.done(new byte[] {isFit() ? (byte) own : UNFIT}));
    }

    /** Starts to report this member's priority and to act on it. Call this on the agent, once the member is ready. */
    public void start() {
        ready = true;
        pausedUntil = context.clock().nanoTime();
        if (own < MAX) {
            tick();
        }
    }

    /** Keeps other members from choosing this one as leader while a condition holds. */
    public void unfitWhile(BooleanSupplier condition) {
        unfit = condition;
    }

    private boolean isFit() {
        ConsensusStatus status = context.consensus().status();
        return ready
                && !unfit.getAsBoolean()
                && context.consensus().trouble().isEmpty()
                && status.commitIndex() - status.appliedIndex() <= MAX_APPLY_BACKLOG;
    }

    private void tick() {
        context.agent().schedule(electionNanos / 2, this::tick);
        ConsensusStatus status = context.consensus().status();
        if (status.leader() && context.clock().nanoTime() - pausedUntil >= 0) {
            reported.entrySet().stream()
                    .filter(voter -> voter.getValue() > own && hasCaughtUp(status, voter.getKey()))
                    .max(Map.Entry.comparingByValue())
                    .ifPresentOrElse(voter -> transfer(voter.getKey(), voter.getValue()), () -> query(status));
        }
        reported.clear();
        recentCommit = status.commitIndex();
    }

    private boolean hasCaughtUp(ConsensusStatus status, long voter) {
        // Not every engine tracks the progress of followers.
        return status.matchIndex().isEmpty() || status.matchIndex().getOrDefault(voter, 0L) >= recentCommit;
    }

    private void query(ConsensusStatus status) {
        ticks++;
        new TreeMap<>(PeerDirectory.others(context.store(), context.id())).forEach((id, urls) -> {
            if (status.membership().voters().contains(id) && !urls.isEmpty() && inFlight.add(id)) {
                query(id, urls, priority -> {
                    inFlight.remove(id);
                    reported.put(id, priority);
                });
            }
        });
    }

    private void query(long voter, List<URI> urls, IntConsumer result) {
        peers.call(urls.get(Math.floorMod(ticks, urls.size())), METHOD, new byte[0], new Completion<>() {
            @Override
            public void done(byte[] response) {
                onResponse(result, response.length == 0 ? UNFIT : response[0]);
            }

            @Override
            public void failed(ClusterException cause) {
                // etcd and earlier versions of Quoin do not know the RPC.
                boolean unknown = cause.reason() == Reason.REJECTED || cause.reason() == Reason.UNSUPPORTED;
                onResponse(result, unknown && peers.activeNanos(voter) >= 0 ? MAX : UNFIT);
            }
        });
    }

    private void onResponse(IntConsumer result, int priority) {
        context.agent().schedule(0, () -> result.accept(priority));
    }

    /**
     * Transfers leadership before this member stops, preferably to the healthy voter with the highest priority.
     * Thread-safe.
     *
     * @param done runs after success or failure; must not block
     */
    public void leave(Runnable done) {
        if (context.leads()) {
            context.agent().schedule(0, () -> queryAndLeave(done));
        } else {
            done.run();
        }
    }

    private void queryAndLeave(Runnable done) {
        ConsensusStatus status = context.consensus().status();
        Map<Long, List<URI>> voters = new TreeMap<>(PeerDirectory.others(context.store(), context.id()));
        voters.entrySet()
                .removeIf(voter -> !status.membership().voters().contains(voter.getKey())
                        || voter.getValue().isEmpty()
                        || peers.activeNanos(voter.getKey()) < 0);
        Map<Long, Integer> priorities = new TreeMap<>();
        AtomicBoolean chosen = new AtomicBoolean();
        Runnable choose = () -> {
            if (!chosen.getAndSet(true)) {
                transfers.leave(id -> isFarBehind(status, id) ? UNFIT : priorities.getOrDefault(id, (int) UNFIT), done);
            }
        };
        if (voters.size() < 2) {
            choose.run();
            return;
        }
        context.agent().schedule(LEAVE_TIMEOUT_NANOS, choose);
        voters.forEach((id, urls) -> query(id, urls, priority -> {
            priorities.put(id, priority);
            if (priorities.size() == voters.size()) {
                choose.run();
            }
        }));
    }

    private static boolean isFarBehind(ConsensusStatus status, long voter) {
        long match = status.matchIndex().getOrDefault(voter, status.commitIndex());
        return status.commitIndex() - match > MAX_APPLY_BACKLOG;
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
