package dev.quoin.api.consensus;

import java.util.Set;

/**
 * The configuration of the cluster. A joint change replaces one set of voters with another, by way of a configuration
 * that contains both sets. An engine without joint changes leaves the last three fields empty.
 *
 * @param voters the members that vote; in a joint change, those of the new configuration
 * @param learners the members that replicate the log but do not vote
 * @param outgoingVoters in a joint change, the voters of the old configuration; otherwise empty
 * @param nextLearners in a joint change, the outgoing voters that become learners when the change ends
 * @param autoLeave true if the leader ends the joint change automatically
 */
public record Membership(
        Set<Long> voters, Set<Long> learners, Set<Long> outgoingVoters, Set<Long> nextLearners, boolean autoLeave) {
    /** Copies the sets. */
    public Membership {
        voters = Set.copyOf(voters);
        learners = Set.copyOf(learners);
        outgoingVoters = Set.copyOf(outgoingVoters);
        nextLearners = Set.copyOf(nextLearners);
    }

    /** Returns the configuration without any members, which is in effect before the first entry. */
    public static Membership empty() {
        return new Membership(Set.of(), Set.of(), Set.of(), Set.of(), false);
    }
}
