package dev.quoin.core.relay;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.core.peer.PeerHub;
import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this member relays requests, and finds the leader's URL that accepts them. Relaying begins when the
 * member stalls or its volume is full, and ends when it has recovered and caught up. Owned by the relay agent, except
 * where noted.
 */
final class LeaderRoute {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderRoute.class);
    private static final int CHECKS_PER_TIMEOUT = 10;

    /** As long as etcd waits before it ends the streams that require a leader. */
    private static final int GRACE_TIMEOUTS = 3;

    private static final int LOST_TIMEOUTS = 3;

    /** With the default timeouts, a call that has waited since the isolation began has failed by then. */
    private static final int ISOLATED_TIMEOUTS = 8;

    private final MemberContext context;
    private final MemberInfo member;
    private final MemberRole role;
    private final PeerHub peers;
    private final long electionNanos;
    private final Runnable onChange;
    private final Lag lag;
    private final Set<URI> probing = new HashSet<>();
    private volatile boolean active;
    private volatile boolean behind;
    private volatile boolean lost;
    private volatile boolean staysStuck;
    private volatile boolean staysIsolated;
    private long connectedAt;
    private long unstuckAt;
    private boolean asking;
    private long reachedAt;

    /** The term to which the next three fields refer. */
    private long term;

    private @Nullable URI url;
    private boolean declined;
    private boolean rejected;
    private long leaderApplied;
    private Agent.@Nullable Timer timer;

    LeaderRoute(
            MemberContext context,
            MemberInfo member,
            MemberRole role,
            PeerHub peers,
            long electionNanos,
            Runnable onChange) {
        this.context = context;
        this.member = member;
        this.role = role;
        this.peers = peers;
        this.electionNanos = electionNanos;
        this.onChange = onChange;
        this.lag = new Lag(electionNanos);
        this.unstuckAt = context.clock().nanoTime();
        this.connectedAt = unstuckAt;
    }

    /** Returns true if the log or the store makes no progress. Trouble with a shared log is not local. Thread-safe. */
    boolean isStalled() {
        return context.consensus().needsQuorum()
                && !context.consensus().trouble().isEmpty();
    }

    /** Returns true if the leader should serve this member's clients. Thread-safe. */
    boolean isActive() {
        return active || isStalled() || role.isAside();
    }

    /** Returns true if a healthy leader is so far ahead that this member's events are too late. Thread-safe. */
    boolean isBehind() {
        return behind;
    }

    /** Returns true if this member cannot follow the others, which continue without it. Thread-safe. */
    boolean isStuck() {
        return behind || role.isStuck();
    }

    /** Returns true if this member has been stuck for longer than a short stall lasts. Thread-safe. */
    boolean staysStuck() {
        return staysStuck;
    }

    /** Returns true if this member was isolated at each of its recent checks. Thread-safe. */
    boolean staysIsolated() {
        return staysIsolated;
    }

    /** Returns true if no leader has accepted relayed calls for longer than an election takes. Thread-safe. */
    boolean isLost() {
        return lost;
    }

    /** Returns true if another member leads or may soon lead, and is within reach. Thread-safe. */
    boolean mayExist() {
        ConsensusStatus status = context.consensus().status();
        return !status.leader()
                && !context.consensus().isIsolated()
                && (status.leaderId() == 0 || peers.language(status.leaderId()) == PeerLanguage.OWN);
    }

    /** Returns the URL at which the current leader has accepted a probe, or null. */
    @Nullable
    URI url() {
        ConsensusStatus status = context.consensus().status();
        return status.term() == term && status.leaderId() != 0 && mayExist() ? url : null;
    }

    /** Returns true if there is no reason to wait for a URL. */
    boolean isHopeless() {
        return !active
                || lost
                || !mayExist()
                || declined && context.consensus().status().term() == term;
    }

    /** Stops using a URL until it has accepted another probe. */
    void failed(URI target) {
        if (target.equals(url)) {
            use(null);
        }
    }

    /** Starts to look for the leader now, instead of at the next periodic check. */
    void wake() {
        if (!active) {
            check();
        }
    }

    private void check() {
        ConsensusStatus status = context.consensus().status();
        long now = context.clock().nanoTime();
        boolean lags = status.appliedIndex() < leaderApplied;
        if (!active || url() != null) {
            reachedAt = now;
        }
        lost = now - reachedAt >= LOST_TIMEOUTS * electionNanos;
        active = isStalled() || role.isAside() || active && lags;
        if (!active || status.term() != term) {
            term = status.term();
            use(null);
            declined = false;
            rejected = false;
        }
        boolean cannotProbe = active
                && status.leaderId() != 0
                && !status.leader()
                && !context.consensus().isIsolated()
                && (rejected || peers.language(status.leaderId()) == PeerLanguage.ETCD);
        // An election among the others must not let this member renew anything.
        boolean othersContinue = url() != null || cannotProbe || behind && !lost && mayExist();
        behind = lag.isExcessive(status.appliedIndex(), leaderApplied, now) && othersContinue;
        noteStuck(now);
        if (!context.consensus().isIsolated()) {
            connectedAt = now;
        }
        staysIsolated = now - connectedAt >= ISOLATED_TIMEOUTS * electionNanos;
        if (cannotProbe) {
            askCommitIndex();
        }
        if (active && mayExist()) {
            peers.urls(status.leaderId()).forEach(this::probe);
        }
        if (timer != null) {
            timer.cancel();
        }
        timer = context.agent().schedule(active ? electionNanos / CHECKS_PER_TIMEOUT : electionNanos, this::check);
        onChange.run();
    }

    private void noteStuck(long now) {
        if (!isStuck()) {
            unstuckAt = now;
        }
        boolean stays = now - unstuckAt >= GRACE_TIMEOUTS * electionNanos;
        if (stays && !staysStuck) {
            LOG.warn("this member cannot keep up with the cluster, and refuses client requests until it has recovered");
        }
        staysStuck = stays;
    }

    /** etcd and early releases accept no probe, but their commit index also shows that the others continue. */
    private void askCommitIndex() {
        if (asking) {
            return;
        }
        asking = true;
        context.consensus().readIndex(new Completion<>() {
            @Override
            public void done(Long index) {
                context.agent().offer(() -> {
                    asking = false;
                    leaderApplied = Math.max(leaderApplied, active ? index : 0);
                });
            }

            @Override
            public void failed(ClusterException cause) {
                done(0L);
            }
        });
    }

    private void probe(URI target) {
        if (url != null && !target.equals(url) || !probing.add(target)) {
            return;
        }
        long asked = term;
        call(target, RelayRequest.probe(member), reply -> probed(target, asked, reply), cause -> {
            // An earlier release rejects the RPC.
            boolean isRejected = cause.reason() == ClusterException.Reason.REJECTED;
            rejected |= isRejected && asked == term;
            probed(target, asked, isRejected ? RelayReply.DECLINED : null);
        });
    }

    private void probed(URI target, long asked, @Nullable RelayReply reply) {
        probing.remove(target);
        if (asked != term || !active || url != null && !target.equals(url)) {
            return;
        }
        if (reply != null) {
            declined = reply.isDeclined();
            leaderApplied = Math.max(leaderApplied, reply.applied());
        }
        use(reply == null || declined ? null : target);
        onChange.run();
    }

    private void use(@Nullable URI target) {
        if (target != null && url == null) {
            LOG.atWarn()
                    .addKeyValue("url", target)
                    .log("relaying client requests to the leader until this member has recovered");
        } else if (target == null && url != null) {
            LOG.info("stopped relaying client requests");
        }
        url = target;
    }

    /** Sends the RPC once, and runs one of the callbacks on the agent. Its inbox has space for all RPCs in flight. */
    void call(URI target, byte[] request, Consumer<RelayReply> onReply, Consumer<ClusterException> onFailure) {
        peers.call(target, RelayRequest.RPC, request, new Completion<>() {
            @Override
            public void done(byte[] response) {
                try {
                    RelayReply reply = RelayReply.parse(response);
                    context.agent().offer(() -> onReply.accept(reply));
                } catch (RuntimeException e) {
                    failed(new ClusterException(ClusterException.Reason.IO, "malformed response from " + target, e));
                }
            }

            @Override
            public void failed(ClusterException cause) {
                context.agent().offer(() -> onFailure.accept(cause));
            }
        });
    }
}
