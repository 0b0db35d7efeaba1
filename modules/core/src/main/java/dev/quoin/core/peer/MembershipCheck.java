package dev.quoin.core.peer;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.storage.ReadView;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.StoredMembership;
import dev.quoin.protocol.rpc.Member;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's member list with the lists of its peers, after this member's data was imported. The check runs
 * before this member votes or serves clients. The peers may run etcd or Quoin.
 *
 * <p>A member list carries no log index, and either side may lag, so different lists prove nothing by themselves. But
 * member IDs are never reused. A peer is therefore ahead if it lists an ID that this member does not know. A peer is
 * behind if it lists an ID that this member knows to be removed. This member refuses to start if a peer is both ahead
 * and behind, or if a peer is ahead and no longer lists this member. It also refuses to start if so many voters belong
 * to another cluster that the remaining voters cannot form a quorum.
 *
 * <p>Peers that do not respond are ignored. They may be running the same check, during which they do not respond.
 *
 * <p>After {@link #begin}, only the check's agent uses this object. Transport threads only complete the futures.
 */
public final class MembershipCheck {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipCheck.class);
    private static final int INBOX = 4;
    private static final long POLL_NANOS = 10_000_000L;
    /** A Quoin member rejects requests from another cluster with this text. */
    private static final String OTHER_CLUSTER = "cluster ID mismatch";

    private final Host host;
    private final MemberIdentity self;
    private final List<Member> members;
    private final List<Long> memberIds;
    private final List<Long> removed;
    private final List<Query> queries = new ArrayList<>();

    private record Query(Member peer, URI url, CompletableFuture<KnownCluster> response) {}

    /** Creates a check and reads the local member list from {@code state}. Keeps no reference to {@code state}. */
    public MembershipCheck(Host host, MemberIdentity self, ReadView state) {
        this.host = host;
        this.self = self;
        this.members = ClusterTable.members(state);
        this.memberIds = members.stream().map(Member::getID).toList();
        this.removed = ClusterTable.removed(state);
    }

    /**
     * Starts the check.
     *
     * @param timeoutNanos how long to wait for responses
     * @param done receives null if the member may start, or else one line with the reason; called on an agent
     */
    public void begin(PeerTransport transport, long timeoutNanos, Consumer<@Nullable String> done) {
        for (Member member : members) {
            if (member.getID() != self.memberId()) {
                for (URI url : PeerDirectory.urls(member)) {
                    queries.add(new Query(member, url, MembersRpc.query(transport, url)));
                }
            }
        }
        long deadline = host.clock().nanoTime() + timeoutNanos;
        Agent agent = host.startAgent("membership-check", INBOX, () -> {});
        agent.offer(() -> poll(agent, deadline, done));
    }

    private void poll(Agent agent, long deadline, Consumer<@Nullable String> done) {
        boolean waiting = queries.stream().anyMatch(query -> !query.response().isDone());
        if (waiting && host.clock().nanoTime() - deadline < 0) {
            agent.schedule(POLL_NANOS, () -> poll(agent, deadline, done));
            return;
        }
        agent.close();
        done.accept(refusal());
    }

    private @Nullable String refusal() {
        Set<Long> foreign = new HashSet<>();
        for (Query query : queries) {
            CompletableFuture<KnownCluster> response = query.response();
            boolean responded = response.isDone() && !response.isCompletedExceptionally();
            if (responded && response.resultNow().id() == self.clusterId()) {
                String conflict = conflict(query, response.resultNow());
                if (conflict != null) {
                    return conflict;
                }
            } else if (responded || isRejectedByOtherCluster(response)) {
                foreign.add(query.peer().getID());
                warn(query, "peer URL belongs to another cluster");
            } else {
                warn(query, "cannot compare membership with remote peer; it does not respond");
            }
        }
        List<Long> voters = members.stream()
                .filter(member -> !member.getIsLearner())
                .map(Member::getID)
                .toList();
        foreign.retainAll(voters);
        if (foreign.isEmpty() || voters.size() - foreign.size() > voters.size() / 2) {
            return null;
        }
        return "this imported member cannot reach a quorum in cluster " + Long.toHexString(self.clusterId())
                + ": the peer URLs of members " + StoredMembership.format(foreign) + " belong to another cluster;"
                + " check that the right directory was imported, and that all members were restored with the same"
                + " --initial-cluster and --initial-cluster-token";
    }

    private static boolean isRejectedByOtherCluster(CompletableFuture<KnownCluster> response) {
        return response.isCompletedExceptionally()
                && String.valueOf(response.exceptionNow().getMessage()).contains(OTHER_CLUSTER);
    }

    private @Nullable String conflict(Query query, KnownCluster theirs) {
        List<Long> listed = theirs.members().stream().map(KnownMember::id).toList();
        boolean ahead = listed.stream().anyMatch(id -> !memberIds.contains(id) && !removed.contains(id));
        boolean behind = listed.stream().anyMatch(removed::contains);
        boolean droppedSelf = memberIds.contains(self.memberId()) && !listed.contains(self.memberId());
        if (!ahead || !(behind || droppedSelf)) {
            return null;
        }
        return "this imported member disagrees with its peer at " + query.url() + " on the membership: it has "
                + StoredMembership.format(memberIds) + " and the peer has " + StoredMembership.format(listed)
                + "; this member was removed, or one of the two was restored or forced into a new cluster: add it to"
                + " the cluster again with an empty data directory";
    }

    private static void warn(Query query, String message) {
        LOG.atWarn()
                .addKeyValue("remote-peer-id", Long.toHexString(query.peer().getID()))
                .addKeyValue("address", query.url())
                .log(message);
    }
}
