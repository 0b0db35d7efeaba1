package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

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

    /** Returns the IDs of the voters and learners, sorted. */
    public static List<Long> all(Membership membership) {
        return Stream.concat(membership.voters().stream(), membership.learners().stream())
                .sorted()
                .toList();
    }

    /** Returns whether a condition holds for more than half of the voters. */
    public static boolean isMajority(Membership membership, LongPredicate counts) {
        return 2 * membership.voters().stream().filter(counts::test).count()
                > membership.voters().size();
    }
}
