package dev.quoin.api.consensus;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a log is initialized.
 *
 * @param initialMembers one {@link MemberChange.Kind#ADD_VOTER} change for each member of a new cluster, in the same
 *     order on all members. These changes become the first entries of every member's log. The list is empty for a
 *     joining member, which learns everything from its peers. The list is ignored if a log exists.
 * @param alone null, unless this member must continue its existing log as a single-member cluster
 *     ({@code --force-new-cluster}). In that case, the engine removes all other members. It keeps all log entries,
 *     because any entry may have been acknowledged. If this member is a learner, the engine promotes it. If this member
 *     is not in the membership at all, the engine adds it by applying the change in {@code alone}.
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
