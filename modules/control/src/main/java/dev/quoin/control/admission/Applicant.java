package dev.quoin.control.admission;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A process that has no usable data and needs a member ID.
 *
 * @param initial the members in {@code --initial-cluster}
 * @param repairs whether automatic repair is enabled
 * @param former the identity in the process's data directory, or null if there is none or it cannot be read
 * @param reason one line that describes the state, for the logs
 */
public record Applicant(
        String name,
        List<String> peerUrls,
        InitialMembers initial,
        String apiVersion,
        boolean repairs,
        State state,
        @Nullable MemberIdentity former,
        String reason) {
    /** The reasons for needing an ID. */
    public enum State {
        /** The data directory shows no trace of a member, and the process is configured to found a cluster. */
        NEW,
        /** The cluster exists: the process is configured to join it, or has lost its data. */
        EXISTING,
        /** The data is intact, but its member has been removed, by an operator or by a repair. */
        REMOVED
    }

    /** Returns the other members in {@code --initial-cluster}. */
    public List<KnownMember> others() {
        return initial.members().stream()
                .filter(member -> !member.getName().equals(name))
                .map(KnownMember::of)
                .toList();
    }

    /** Returns the listed members that have other peer URLs than this process. */
    public List<KnownMember> others(KnownCluster list) {
        return list.members().stream().filter(member -> !isAt(member, peerUrls)).toList();
    }

    @Nullable
    KnownMember self(KnownCluster list) {
        return list.members().stream()
                .filter(member -> isAt(member, peerUrls))
                .findFirst()
                .orElse(null);
    }

    static boolean isAt(KnownMember member, List<String> urls) {
        return Set.copyOf(member.peerUrls()).equals(Set.copyOf(urls));
    }
}
