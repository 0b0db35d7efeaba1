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
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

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

    private List<URI> leaderUrls() {
        long leader = consensus.status().leaderId();
        if (leader == 0) {
            return List.of();
        }
        try (StoreView view = store.openView()) {
            Member member = ClusterTable.member(view.backend(), leader);
            return member == null ? List.of() : PeerDirectory.urls(member);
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
            List<URI> urls = leaderUrls();
            if (urls.isEmpty()) {
                again(new ClusterException(Reason.NO_LEADER, "there is no leader"));
            } else {
                peers.call(urls.get(attempts++ % urls.size()), method, request, this);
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
