package dev.quoin.core.peer;

import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the transport's peers in sync with the member list. A peer is removed only if it was in the list and has left
 * the list. A peer that was never in the list is kept. Such a peer may be a new member whose log entry this member has
 * not applied yet. Used by one thread at a time.
 */
public final class PeerDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDirectory.class);

    private static final long REMOVAL_DELAY_NANOS = 30_000_000_000L;

    private final PeerTransport transport;
    private final long ownId;
    private final Set<Long> members = new HashSet<>();
    private final CompletableFuture<Agent> timer = new CompletableFuture<>();
    private volatile BooleanSupplier hasUnsyncedRemoval = () -> false;
    private boolean isLearner;

    /** Creates the directory of a member's peers. */
    public PeerDirectory(PeerTransport transport, long ownId) {
        this.transport = transport;
        this.ownId = ownId;
    }

    /** Adds peers that are known from a source other than the local state. */
    public void hint(Collection<KnownMember> known) {
        known.forEach(this::dial);
    }

    /** Updates the peers to match the current members. */
    public void update(Collection<Member> now) {
        Set<Long> left = new HashSet<>(members);
        members.clear();
        for (Member member : now) {
            members.add(member.getID());
            if (member.getID() == ownId) {
                isLearner = member.getIsLearner();
            }
            dial(KnownMember.of(member));
        }
        left.removeAll(members);
        for (long id : left) {
            if (id != ownId) {
                remove(id);
            }
        }
    }

    /** Marks former members as removed, so that the transport notifies them if they reconnect. */
    public void removed(Collection<Long> ids) {
        ids.forEach(this::remove);
    }

    /** Sets the agent for delayed removals, and the test for a removal that this member has failed to sync. */
    public void start(Agent agent, BooleanSupplier hasUnsyncedRemoval) {
        this.hasUnsyncedRemoval = hasUnsyncedRemoval;
        timer.complete(agent);
    }

    /**
     * A peer exits when the transport tells it of its removal. A learner may have applied the removal before any
     * remaining voter, which would still need that peer's vote. So a learner waits. So does a voter that would forget
     * the removal in a crash.
     */
    private void remove(long id) {
        if (isLearner || hasUnsyncedRemoval.getAsBoolean()) {
            timer.thenAccept(agent -> agent.schedule(REMOVAL_DELAY_NANOS, () -> transport.removePeer(id)));
        } else {
            transport.removePeer(id);
        }
    }

    private void dial(KnownMember member) {
        List<URI> urls = urls(member);
        if (member.id() != ownId && !urls.isEmpty()) {
            transport.setPeer(member.id(), urls);
        }
    }

    /** Returns a member's peer URLs, skipping invalid ones. */
    public static List<URI> urls(Member member) {
        return urls(KnownMember.of(member));
    }

    /** Returns the peer URLs of all other stored members by ID. */
    public static Map<Long, List<URI>> others(Store store, long ownId) {
        Map<Long, List<URI>> others = new HashMap<>();
        try (StoreView view = store.openView()) {
            for (Member member : ClusterTable.members(view.backend())) {
                if (member.getID() != ownId) {
                    others.put(member.getID(), urls(member));
                }
            }
        }
        return others;
    }

    /** Returns a member's peer URLs, skipping invalid ones. */
    public static List<URI> urls(KnownMember member) {
        List<URI> urls = new ArrayList<>();
        for (String text : member.peerUrls()) {
            try {
                urls.add(new URI(text));
            } catch (URISyntaxException e) {
                LOG.warn("member {} has an invalid peer URL: {}", Long.toHexString(member.id()), text);
            }
        }
        return urls;
    }
}
