package dev.quoin.control.admission;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.control.admission.Verdict.Cause;
import dev.quoin.control.admission.Verdict.Refuse;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.StoredMembership;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides whether a starting process founds, joins, waits, is repaired or refuses to start. */
public final class AdmissionRules {
    private AdmissionRules() {}

    /** Returns the verdict, which depends on nothing but the evidence. */
    public static Verdict decide(Evidence evidence) {
        return switch (evidence) {
            case Evidence.Empty empty -> new EmptyMemberRules(empty).decide();
            case Evidence.Imported imported -> compareMembers(imported);
            case Evidence.Hashes hashes -> compareHashes(hashes);
            case Evidence.Restored restored -> compareRestored(restored);
        };
    }

    /** Returns the refusal of a member that has lost its data, and so its vote and the entries that it acknowledged. */
    public static Refuse alreadyStarted(long memberId) {
        String reason = "member " + Long.toHexString(memberId)
                + " has already been bootstrapped, with another data directory: remove the member and add it again";
        return new Refuse(Cause.ALREADY_STARTED, reason);
    }

    /**
     * Compares member lists. Either side may lag, so a difference proves nothing by itself. But IDs are never reused: a
     * peer is ahead if it lists an unknown ID, and behind if it lists a removed one. It cannot be both.
     */
    private static Verdict compareMembers(Evidence.Imported own) {
        List<Long> ids = own.members().stream().map(KnownMember::id).toList();
        long self = own.self().memberId();
        Set<Long> foreignVoters = new TreeSet<>();
        for (KnownMember peer : own.members()) {
            for (String url : peer.peerUrls()) {
                KnownCluster list = own.lists().get(url);
                if (list != null && list.id() == own.self().clusterId()) {
                    List<Long> listed =
                            list.members().stream().map(KnownMember::id).toList();
                    boolean ahead = !listed.stream()
                            .allMatch(id -> ids.contains(id) || own.removed().contains(id));
                    boolean behind = listed.stream().anyMatch(own.removed()::contains);
                    if (ahead && (behind || (ids.contains(self) && !listed.contains(self)))) {
                        return new Refuse(Cause.OTHER_MEMBERS, disagreement(url, ids, listed));
                    }
                } else if (list != null && list.id() != 0 && !peer.isLearner()) {
                    foreignVoters.add(peer.id());
                }
            }
        }
        long voters = own.members().stream().filter(peer -> !peer.isLearner()).count();
        if (foreignVoters.isEmpty() || voters - foreignVoters.size() > voters / 2) {
            return new Verdict.Join(own.self(), List.of(), false);
        }
        String reason = "this imported member cannot reach a quorum in cluster "
                + Long.toHexString(own.self().clusterId())
                + ": the peer URLs of members " + StoredMembership.format(foreignVoters) + " belong to another cluster;"
                + " check that the right directory was imported, and that all members were restored with the same"
                + " --initial-cluster and --initial-cluster-token";
        return new Refuse(Cause.OTHER_CLUSTER, reason);
    }

    private static String disagreement(String url, List<Long> own, List<Long> listed) {
        return "this imported member disagrees with its peer at " + url + " on the membership: it has "
                + StoredMembership.format(own) + " and the peer has " + StoredMembership.format(listed)
                + "; this member was removed, or one of the two was restored or forced into a new cluster: add it to"
                + " the cluster again with an empty data directory";
    }

    /** A majority decides which member is wrong. Without one, refuses on any difference, as etcd always does. */
    private static Verdict compareHashes(Evidence.Hashes hashes) {
        long self = hashes.self().memberId();
        String reason = Long.toHexString(self) + " found data inconsistency with peers";
        List<Long> outvoted = hashes.outvoted();
        if (outvoted != null && outvoted.contains(self)) {
            return hashes.repairs()
                    ? new Verdict.Repair(reason + ": a majority of the voters has a different hash")
                    : new Refuse(Cause.OTHER_DATA, reason);
        }
        return outvoted == null && hashes.differs()
                ? new Refuse(Cause.OTHER_DATA, reason)
                : new Verdict.Join(hashes.self(), List.of(), false);
    }

    /**
     * Joins a peer only if its log starts from exactly the restored state. The hash excludes an empty founder and
     * unrelated data. The member list excludes the snapshot's source, whose log would apply its writes twice. The
     * revision excludes later writes, which this member would lack, or erase as the leader.
     */
    private static Verdict compareRestored(Evidence.Restored own) {
        KnownCluster list = own.list();
        String reason;
        if (!own.hasWrites()) {
            reason = "a snapshot without writes has the same hash as an empty cluster";
        } else if (own.sourceAwaitsMember()) {
            reason = "a member had not started when the snapshot was taken, so it may be the snapshot's source";
        } else if (Boolean.FALSE.equals(own.sameHash())) {
            reason = "it has another hash at the restored revision, or has compacted its history to another revision";
        } else if (own.sameHash() == null || list == null || own.hasLaterRevision() == null) {
            return new Verdict.Wait(Cause.NO_RESPONSE, "it has not reached the restored revision, or is still hashing");
        } else if (list.members().stream().noneMatch(member -> member.id() == own.memberId() && !member.hasStarted())) {
            reason = "this member has already started in its cluster, or is not part of it";
        } else if (own.hasLaterRevision()) {
            reason = "it was restored from a later snapshot, or has taken writes since the restore";
        } else {
            return new Verdict.Join(new MemberIdentity(list.id(), own.memberId()), List.of(), false);
        }
        return new Refuse(Cause.OTHER_DATA, reason);
    }
}
