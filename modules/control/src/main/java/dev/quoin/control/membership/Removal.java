package dev.quoin.control.membership;

import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.MembersRpc;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.protocol.rpc.Member;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tracks whether this member was removed from the cluster, and notifies a listener. Thread-safe. */
public final class Removal {
    private static final long POLL_NANOS = 100_000_000;
    private static final long MAX_WAIT_NANOS = 30_000_000_000L;

    /** The members that remain after this member's removal. Completed when this member has applied that removal. */
    private final CompletableFuture<List<Member>> remaining = new CompletableFuture<>();

    private boolean removed;
    private @Nullable Runnable task;

    /** Creates a tracker for a member that has not been removed. */
    public Removal() {}

    /** Records that this member's own store lists it as removed. */
    public void applied(List<Member> others) {
        remaining.complete(others);
    }

    /**
     * Starts to act on {@link #applied}. The removal counts only after a remaining voter has stored it durably, or
     * after a timeout. Until then, the others may need this member's vote to learn that the removal is committed.
     */
    public void start(MemberContext context, PeerTransport peers) {
        remaining.thenAccept(others -> {
            List<Member> voters =
                    others.stream().filter(member -> !member.getIsLearner()).toList();
            if (!voters.isEmpty() && context.consensus().needsQuorum()) {
                context.agent().schedule(MAX_WAIT_NANOS, this::happened);
                voters.forEach(voter ->
                        PeerDirectory.urls(KnownMember.of(voter)).forEach(url -> awaitVoter(context, peers, url)));
            } else {
                happened();
            }
        });
    }

    private void awaitVoter(MemberContext context, PeerTransport peers, URI url) {
        context.agent()
                .schedule(
                        POLL_NANOS,
                        () -> MembersRpc.queryDurable(peers, url).whenComplete((cluster, failure) -> {
                            if (failure == null
                                    && !cluster.members().isEmpty()
                                    && cluster.members().stream().noneMatch(member -> member.id() == context.id())) {
                                happened();
                            } else {
                                RareBranch.RAFT_REMOVED_MEMBER_WAITS.reached();
                                awaitVoter(context, peers, url);
                            }
                        }));
    }

    /** Records that this member was removed. Later calls have no effect. */
    public void happened() {
        Runnable first;
        synchronized (this) {
            first = removed ? null : task;
            removed = true;
        }
        if (first != null) {
            first.run();
        }
    }

    /** Runs a task when this member is removed, or immediately if it already was. */
    public void onRemoved(Runnable wanted) {
        boolean now;
        synchronized (this) {
            task = wanted;
            now = removed;
        }
        if (now) {
            wanted.run();
        }
    }
}
