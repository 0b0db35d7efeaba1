package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import java.util.HashSet;
import java.util.Set;

/** Membership helpers. There is no voting, so a change takes one step and needs no joint configuration. */
public final class Memberships {
    private Memberships() {}

    static Membership after(Membership before, MemberChange change) {
        Set<Long> voters = new HashSet<>(before.voters());
        Set<Long> learners = new HashSet<>(before.learners());
        long member = change.memberId();
        switch (change.kind()) {
            case ADD_VOTER -> {
                learners.remove(member);
                voters.add(member);
            }
            case ADD_LEARNER -> {
                voters.remove(member);
                learners.add(member);
            }
            case REMOVE -> {
                voters.remove(member);
                learners.remove(member);
            }
            case UPDATE -> {
                // An update changes only the attributes that the state machine stores.
            }
        }
        return new Membership(voters, learners, Set.of(), Set.of(), false);
    }

    /** Returns whether a member belongs to the cluster. */
    public static boolean include(Membership membership, long member) {
        return membership.voters().contains(member) || membership.learners().contains(member);
    }

    /** Returns whether a member is the only one. */
    public static boolean isAlone(Membership membership, long member) {
        return membership.learners().isEmpty()
                && membership.voters().size() == 1
                && membership.voters().contains(member);
    }
}
