package dev.quoin.core.cluster;

import java.util.List;

/**
 * The description of a cluster that a node without data fetches from one of its members.
 *
 * @param id the cluster ID
 * @param members the members
 */
public record KnownCluster(long id, List<KnownMember> members) {
    /** Copies the list. */
    public KnownCluster {
        members = List.copyOf(members);
    }
}
