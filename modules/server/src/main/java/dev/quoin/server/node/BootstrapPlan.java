package dev.quoin.server.node;

import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.server.config.NodeOptions;
import java.net.URI;
import java.util.List;

/**
 * Describes how a member enters its cluster.
 *
 * @param identity the member and cluster IDs
 * @param bootstrap the initial log content, used if the log is empty
 * @param known the members reported to a joining member. After a restart it learns of peers from their incoming
 *     connections until its own state lists them
 */
record BootstrapPlan(MemberIdentity identity, Bootstrap bootstrap, List<KnownMember> known) {
    /** Returns the plan for a founding member. */
    static BootstrapPlan founder(MemberIdentity identity, InitialMembers founders) {
        return new BootstrapPlan(identity, new Bootstrap(founders.changes()), List.of());
    }

    /** Returns the plan for a restart. A member that has only its identity bootstraps as on its first start. */
    static BootstrapPlan again(MemberIdentity identity, NodeOptions options, InitialMembers founders) {
        boolean founder = !options.joining().existing() && founders.include(identity);
        List<MemberChange> initial = founder ? founders.changes() : List.of();
        MemberChange alone = options.joining().forceNew()
                ? InitialMembers.addition(
                        identity.memberId(),
                        options.urls().advertisePeer().stream()
                                .map(URI::toString)
                                .toList())
                : null;
        return new BootstrapPlan(identity, new Bootstrap(initial, alone), List.of());
    }
}
