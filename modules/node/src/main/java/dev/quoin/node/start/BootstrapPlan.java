package dev.quoin.node.start;

import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownMember;
import java.util.List;

/**
 * Describes how a member enters its cluster.
 *
 * @param identity the member and cluster IDs
 * @param bootstrap the initial log content, used if the log is empty
 * @param known the members that the cluster reported when this member joined. This list is not available after a
 *     restart. Until its own state lists its peers, a restarted member learns of them from their incoming connections
 * @param joinsRestore true if this member started without data and found a restored peer that marks its messages
 */
public record BootstrapPlan(
        MemberIdentity identity, Bootstrap bootstrap, List<KnownMember> known, boolean joinsRestore) {
    /** Returns the plan for a founding member. */
    public static BootstrapPlan founder(MemberIdentity identity, InitialMembers founders) {
        return new BootstrapPlan(identity, new Bootstrap(founders.changes()), List.of(), false);
    }

    /**
     * Returns the plan for a restart. If the member has an identity file but no log yet, it bootstraps as it would on
     * its first start.
     */
    public static BootstrapPlan again(MemberIdentity identity, StartOptions options, boolean joinsRestore) {
        InitialMembers founders = options.founders();
        boolean founder = !joinsRestore && !options.existing() && founders.include(identity);
        List<MemberChange> initial = founder ? founders.changes() : List.of();
        MemberChange alone =
                options.forceNew() ? InitialMembers.addition(identity.memberId(), options.advertisedUrls()) : null;
        return new BootstrapPlan(identity, new Bootstrap(initial, alone), List.of(), joinsRestore);
    }
}
