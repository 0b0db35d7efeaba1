package dev.quoin.core.cluster;

import dev.quoin.api.storage.ReadView;
import dev.quoin.protocol.rpc.Member;
import java.util.List;

/**
 * The description of a member that a node without data fetches from its peers.
 *
 * @param id the member ID
 * @param peerUrls the member's peer URLs
 * @param hasStarted whether the member has ever published its attributes
 * @param isLearner whether the member is a learner
 */
public record KnownMember(long id, List<String> peerUrls, boolean hasStarted, boolean isLearner) {
    /** Copies the URLs. */
    public KnownMember {
        peerUrls = List.copyOf(peerUrls);
    }

    /** Returns the members in a store. */
    public static List<KnownMember> all(ReadView store) {
        return ClusterTable.members(store).stream().map(KnownMember::of).toList();
    }

    /** Converts a member reported by a peer. */
    public static KnownMember of(Member member) {
        return new KnownMember(
                member.getID(), member.getPeerURLsList(), member.getClientURLsCount() > 0, member.getIsLearner());
    }
}
