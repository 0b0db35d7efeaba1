package dev.quoin.core.peer;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Sends RPCs to the current leader, and retries during leader changes until the timeout. Thread-safe; never blocks. */
public final class LeaderCalls {
    private static final int MAX_PENDING = 8192;
    private static final long RETRY = 100_000_000L;

    private final PeerTransport peers;
    private final ConsensusNode consensus;
    private final Store store;
    private final Agent agent;
    private final Clock clock;
    private final long timeoutNanos;
    private final AtomicInteger open = new AtomicInteger();

    /** The RPCs that await a response. Whoever removes one decides how it continues. */
    private final Set<Attempt> sent = Collections.synchronizedSet(new LinkedHashSet<>());

    /** The URL that responded last. RPCs begin there, because another URL of the leader may drop packets. */
    private volatile @Nullable URI lastResponding;

    /** Owned by the agent. */
    private boolean isWatching;

    /**
     * Creates a client for leader RPCs.
     *
     * @param context provides the agent that runs the attempts; its inbox must fit all pending RPCs
     * @param timeoutNanos the timeout of an RPC
     */
    public LeaderCalls(PeerTransport peers, MemberContext context, long timeoutNanos) {
        this.peers = peers;
        this.consensus = context.consensus();
        this.store = context.store();
        this.agent = context.agent();
        this.clock = context.clock();
        this.timeoutNanos = timeoutNanos;
    }

    /** Sends an RPC. Fails with {@link Reason#LEADER_CHANGED} if this member becomes the leader in the meantime. */
    public void query(String method, byte[] request, Completion<byte[]> done) {
        PendingRpc pendingRpc = new PendingRpc(method, request, done, clock.nanoTime() + timeoutNanos);
        if (open.incrementAndGet() > MAX_PENDING || !agent.offer(pendingRpc)) {
            open.decrementAndGet();
            done.failed(new ClusterException(Reason.OVERLOADED, "too many RPCs to the leader are pending"));
        }
    }

    /**
     * Sends RPCs again if their leader was replaced. If it is frozen or cut off, they would wait longer than a lease
     * lasts.
     */
    private void watchLeader() {
        long leader = consensus.status().leaderId();
        for (Attempt attempt : sent.toArray(new Attempt[0])) {
            if (leader != 0 && leader != attempt.leader && sent.remove(attempt)) {
                attempt.rpc.run();
            }
        }
        isWatching = !sent.isEmpty();
        if (isWatching) {
            agent.schedule(RETRY, this::watchLeader);
        }
    }

    private List<URI> urls(long leader) {
        if (leader == 0) {
            return List.of();
        }
        try (StoreView view = store.openView()) {
            Member member = ClusterTable.member(view.backend(), leader);
            return member == null ? List.of() : PeerDirectory.urls(member);
        }
    }

    private final class Attempt implements Completion<byte[]> {
        private final PendingRpc rpc;
        private final long leader;
        private final URI url;

        Attempt(PendingRpc rpc, long leader, URI url) {
            this.rpc = rpc;
            this.leader = leader;
            this.url = url;
        }

        @Override
        public void done(byte[] reply) {
            lastResponding = url;
            if (sent.remove(this)) {
                rpc.done(reply);
            }
        }

        @Override
        public void failed(ClusterException cause) {
            if (sent.remove(this)) {
                rpc.failed(cause);
            }
        }
    }

    private final class PendingRpc implements Runnable, Completion<byte[]> {
        private final String method;
        private final byte[] request;
        private final Completion<byte[]> done;
        private final long deadline;
        private int attempts;

        PendingRpc(String method, byte[] request, Completion<byte[]> done, long deadline) {
            this.method = method;
            this.request = request;
            this.done = done;
            this.deadline = deadline;
        }

        @Override
        public void run() {
            if (consensus.status().leader()) {
                end(new ClusterException(Reason.LEADER_CHANGED, "this member leads now"));
                return;
            }
            long leader = consensus.status().leaderId();
            List<URI> urls = urls(leader);
            if (urls.isEmpty()) {
                again(new ClusterException(Reason.NO_LEADER, "there is no leader"));
            } else {
                URI preferred = lastResponding;
                int first = preferred == null ? 0 : Math.max(0, urls.indexOf(preferred));
                Attempt attempt = new Attempt(this, leader, urls.get((first + attempts++) % urls.size()));
                sent.add(attempt);
                if (!isWatching) {
                    isWatching = true;
                    agent.schedule(RETRY, LeaderCalls.this::watchLeader);
                }
                peers.call(attempt.url, method, request, attempt);
            }
        }

        @Override
        public void done(byte[] reply) {
            open.decrementAndGet();
            done.done(reply);
        }

        private void end(ClusterException cause) {
            open.decrementAndGet();
            done.failed(cause);
        }

        @Override
        public void failed(ClusterException cause) {
            switch (cause.reason()) {
                case REJECTED, OVERLOADED, BAD_TRANSFEREE, CORRUPT, UNSUPPORTED -> end(cause);
                default -> again(cause);
            }
        }

        private void again(ClusterException cause) {
            if (clock.nanoTime() - deadline > 0) {
                end(new ClusterException(Reason.TIMEOUT, String.valueOf(cause.getMessage()), cause));
            } else {
                agent.schedule(RETRY, this);
            }
        }
    }
}
