package dev.quoin.core.cluster;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.protocol.rpc.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The initial members of a cluster, with IDs derived from their URLs and the cluster token. All members compute the
 * same IDs from the same configuration.
 */
public final class InitialMembers {
    private final List<Member> members = new ArrayList<>();
    private final long clusterId;

    /**
     * Computes the IDs.
     *
     * @param peerUrlsByName the initial cluster
     * @param clusterToken distinguishes clusters that have the same URLs
     */
    public InitialMembers(Map<String, ? extends Collection<String>> peerUrlsByName, String clusterToken) {
        peerUrlsByName.forEach((name, urls) -> {
            List<String> sorted = urls.stream().sorted().toList();
            members.add(Member.newBuilder()
                    .setID(ClusterIds.member(sorted, clusterToken))
                    .setName(name)
                    .addAllPeerURLs(sorted)
                    .build());
        });
        members.sort((one, other) -> Long.compareUnsigned(one.getID(), other.getID()));
        clusterId = ClusterIds.cluster(members.stream().map(Member::getID).toList());
    }

    /** Returns the members in unsigned ID order. */
    public List<Member> members() {
        return members;
    }

    /** Returns the identity of the named member, which must exist. */
    public MemberIdentity identity(String name) {
        return members.stream()
                .filter(member -> member.getName().equals(name))
                .findFirst()
                .map(member -> new MemberIdentity(clusterId, member.getID()))
                .orElseThrow(() -> new IllegalArgumentException("no initial member is named " + name));
    }

    /** Returns true if the identity is that of a founding member of this cluster. */
    public boolean include(MemberIdentity identity) {
        return identity.clusterId() == clusterId
                && members.stream().anyMatch(member -> member.getID() == identity.memberId());
    }

    /** Returns the membership changes at the start of every member's log. */
    public List<MemberChange> changes() {
        return members.stream()
                .map(member -> new MemberChange(
                        MemberChange.Kind.ADD_VOTER,
                        member.getID(),
                        member.toBuilder().clearName().build().toByteArray()))
                .toList();
    }

    /** Creates a change that adds a voter without agreement from other members, such as when forcing a new cluster. */
    public static MemberChange addition(long id, List<String> peerUrls) {
        Member member = Member.newBuilder().setID(id).addAllPeerURLs(peerUrls).build();
        return new MemberChange(MemberChange.Kind.ADD_VOTER, id, member.toByteArray());
    }
}
