package dev.quoin.core.cluster;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.storage.ReadView;
import dev.quoin.protocol.rpc.Member;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares the stored Raft configuration with the member table. The two are always changed in the same transaction, so
 * only a faulty import can make them differ. When an earlier version of Quoin imported an etcd database that had been
 * restored from a backup, Quoin adopted the voters recorded in that backup. An affected member computes quorums from
 * the wrong voters. Its log may have diverged already, so correcting the configuration would not be safe.
 */
public final class StoredMembership {
    private StoredMembership() {}

    /** Returns one line that describes the difference and the remedy, or null if the two agree. */
    public static @Nullable String conflict(ReadView view) {
        Membership configuration = ClusterTable.configuration(view);
        List<Member> members = ClusterTable.members(view);
        List<Long> all = members.stream().map(Member::getID).toList();
        List<Long> voting = members.stream()
                .filter(member -> !member.getIsLearner())
                .map(Member::getID)
                .toList();
        // A Raft voter may be a learner in the table: some etcd 3.5 releases did not save promotions there.
        if (configuration.voters().containsAll(voting) && all.containsAll(configuration.voters())) {
            return null;
        }
        return "the Raft voters " + format(configuration.voters()) + " differ from the voting members " + format(voting)
                + " in this data directory, which an earlier version imported incorrectly; it may hold writes that the"
                + " cluster lacks: save them with quoinutl snapshot save, then remove this member and add it again";
    }

    /** Formats member IDs for a message, sorted and in hexadecimal. */
    public static String format(Collection<Long> ids) {
        return ids.stream()
                .sorted(Long::compareUnsigned)
                .map(Long::toHexString)
                .toList()
                .toString();
    }
}
