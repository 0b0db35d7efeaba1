package dev.quoin.control.admission;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.MemberVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The local state of a starting process, and the responses of its peers by peer URL. */
public sealed interface Evidence {
    /**
     * One round of requests by a process without usable data.
     *
     * @param responses the member lists. A peer without data responds with the cluster ID 0
     * @param repairs the responses to the repair request, or null if it has not been sent in this round
     * @param obstacle a local reason why a repair must not begin now, or null
     */
    record Empty(
            Applicant applicant,
            Past past,
            Map<String, KnownCluster> responses,
            Map<String, MemberVersion> versions,
            @Nullable Map<String, RepairResponse> repairs,
            @Nullable String obstacle)
            implements Evidence {
        /** Returns the responses of members that have data, and may belong to the process's cluster. */
        public SortedMap<String, KnownCluster> lists() {
            MemberIdentity former = applicant.former();
            SortedMap<String, KnownCluster> lists = new TreeMap<>(responses);
            lists.values()
                    .removeIf(list -> list.members().isEmpty() || (former != null && list.id() != former.clusterId()));
            return lists;
        }

        /** Returns true if nothing has shown so far that a member has run at the process's URLs. */
        public boolean isNew() {
            return applicant.state() == Applicant.State.NEW
                    && !past.existed()
                    && lists().values().stream()
                            .map(applicant::self)
                            .noneMatch(self -> self != null && self.hasStarted());
        }
    }

    /**
     * The facts that outlast a round.
     *
     * @param existed whether the process was not {@linkplain Empty#isNew new} in an earlier round
     * @param withoutLeader the time since a leader last took up the repair request, or else since the first round
     * @param contested for how long the leader has reported that another process runs as this member
     */
    record Past(boolean existed, Duration withoutLeader, Duration contested) {
        public static final Past NONE = new Past(false, Duration.ZERO, Duration.ZERO);
    }

    /** The member list of imported data, and those of the peers. */
    record Imported(MemberIdentity self, List<KnownMember> members, List<Long> removed, Map<String, KnownCluster> lists)
            implements Evidence {}

    /**
     * A comparison of hashes at one revision and compacted revision.
     *
     * @param differs whether any peer has another hash
     * @param outvoted the members that a majority of the voters contradicts, or null if no hash has a majority
     */
    record Hashes(
            MemberIdentity self,
            boolean repairs,
            boolean differs,
            @Nullable List<Long> outvoted) implements Evidence {}

    /** A restored member, and a peer that announces no history. The peer's responses are null until they arrive. */
    record Restored(
            long memberId,
            boolean hasWrites,
            boolean sourceAwaitsMember,
            @Nullable Boolean sameHash,
            @Nullable KnownCluster list,
            @Nullable Boolean hasLaterRevision)
            implements Evidence {}
}
