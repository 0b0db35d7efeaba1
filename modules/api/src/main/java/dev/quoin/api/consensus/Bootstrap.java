package dev.quoin.api.consensus;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a log is initialized.
 *
 * @param initialMembers the members of a new cluster: one {@link MemberChange.Kind#ADD_VOTER} for each, in the same
 *     order on all members. These become the first entries of every member's log. The list is empty for a joining
 *     member, which learns everything from its peers. It is ignored if a log exists.
 * @param alone normally null. Otherwise an existing log continues as a single-member cluster
 *     ({@code --force-new-cluster}): all entries are kept, because any of them may have been acknowledged, and all
 *     other members are removed. If this member is a learner, it is promoted; if it is not a member, it is added with
 *     this change.
 */
public record Bootstrap(
        List<MemberChange> initialMembers, @Nullable MemberChange alone) {
    /** Copies the list. */
    public Bootstrap {
        initialMembers = List.copyOf(initialMembers);
    }

    /** Creates a bootstrap that initializes an empty log and leaves an existing one unchanged. */
    public Bootstrap(List<MemberChange> initialMembers) {
        this(initialMembers, null);
    }
}
