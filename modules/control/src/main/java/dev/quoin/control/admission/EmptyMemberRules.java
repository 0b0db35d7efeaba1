package dev.quoin.control.admission;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.control.admission.Applicant.State;
import dev.quoin.control.admission.RepairResponse.Kind;
import dev.quoin.control.admission.Verdict.Cause;
import dev.quoin.control.admission.Verdict.Refuse;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.MemberVersion;
import dev.quoin.protocol.rpc.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Predicate;

/** The part of {@link AdmissionRules#decide} for a process without usable data. See docs/internals/admission.md. */
final class EmptyMemberRules {
    /** Much longer than the leader needs to notice that the previous process of this member has ended. */
    private static final Duration DUPLICATE_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration REMOVED_TIMEOUT = Duration.ofSeconds(10);
    private static final Refuse REMOVED = new Refuse(Cause.NOT_A_MEMBER, "the member has been removed");
    private static final String FIRST_START =
            "; if this member has never run and the majority needs it, start it once without --auto-repair";
    private static final String QUORUM_LOSS = "; if a majority of the members has lost its data, follow \"Recover from"
            + " quorum loss\" in docs/recovery.md";

    private final Evidence.Empty round;
    private final Applicant applicant;
    private final SortedMap<String, KnownCluster> lists;

    EmptyMemberRules(Evidence.Empty round) {
        this.round = round;
        this.applicant = round.applicant();
        this.lists = round.lists();
    }

    Verdict decide() {
        if (applicant.repairs() && applicant.others().isEmpty()) {
            String reason = applicant.reason() + ", and --initial-cluster names no other member to repair it from: list"
                    + " the other members, or found a one-member cluster without --auto-repair";
            return applicant.state() == State.REMOVED ? REMOVED : new Refuse(Cause.OTHER_MEMBERS, reason);
        }
        if (lists.isEmpty()) {
            return round.isNew() ? found(false) : withoutCluster();
        }
        for (MemberVersion version : round.versions().values()) {
            String conflict = version.incompatibility(applicant.apiVersion());
            if (conflict != null) {
                return new Refuse(Cause.OTHER_VERSION, "incompatible with current running cluster: " + conflict);
            }
        }
        return applicant.repairs()
                ? askLeader()
                : applicant.state() == State.NEW ? foundOrJoinRestore() : joinAsAdded();
    }

    /**
     * Applies the founding rule: no peer may know that this member has started. As in etcd, a silent peer is taken to
     * know nothing. That does not hold with automatic repair, which restarts members that have lost their data: they
     * look like new ones, and the silent peer may have the last copy.
     *
     * @param confirmed whether the cluster has confirmed that the member's ID is unused
     */
    private Verdict found(boolean confirmed) {
        MemberIdentity identity = applicant.initial().identity(applicant.name());
        if (hasStarted(identity.memberId(), list -> true)) {
            return AdmissionRules.alreadyStarted(identity.memberId());
        }
        List<List<String>> silent = missing(applicant.others(), list -> list.id() == 0);
        if (confirmed || silent.isEmpty() || !applicant.repairs()) {
            return new Verdict.Found(identity);
        }
        String reason = "a new cluster needs all initial members, and those at " + silent
                + " do not respond; if the cluster existed before, start them" + QUORUM_LOSS;
        return await(Cause.NO_RESPONSE, reason);
    }

    private Verdict withoutCluster() {
        if (applicant.repairs()) {
            return await(Cause.NO_RESPONSE, "no member of this member's cluster responds" + QUORUM_LOSS);
        }
        String reason = "cannot fetch cluster info from peer urls: could not retrieve cluster information from the"
                + " given URLs";
        return applicant.others().isEmpty() ? new Refuse(Cause.NO_RESPONSE, reason) : await(Cause.NO_RESPONSE, reason);
    }

    /** Prefers a restored peer, because the others may have kept their old data. A restore may derive other IDs. */
    private Verdict foundOrJoinRestore() {
        return lists.values().stream()
                .filter(list -> list.restored() || (list.restoredHistory() && applicant.self(list) != null))
                .findFirst()
                .map(this::takeListedId)
                .orElseGet(() -> found(false));
    }

    /** Skips the lists that do not match, because their senders may not have applied the addition yet. */
    private Verdict joinAsAdded() {
        List<Verdict> verdicts =
                lists.values().stream().map(this::joinIfConfigured).toList();
        return verdicts.stream()
                .filter(verdict -> !(verdict instanceof Refuse refuse && refuse.cause() == Cause.OTHER_MEMBERS))
                .findFirst()
                .orElse(verdicts.getFirst());
    }

    /** Checks {@code --initial-cluster} against a member list. The rules and messages are etcd's. */
    private Verdict joinIfConfigured(KnownCluster cluster) {
        List<Member> configured = applicant.initial().members();
        if (cluster.members().size() != configured.size()) {
            return mismatch(cluster, "member count is unequal");
        }
        for (KnownMember member : cluster.members()) {
            if (configured.stream().noneMatch(other -> Applicant.isAt(member, other.getPeerURLsList()))) {
                String shown = Long.toHexString(member.id()) + ", " + member.peerUrls();
                return mismatch(cluster, "PeerURLs: no match found for existing member (" + shown + ")");
            }
        }
        return takeListedId(cluster);
    }

    private Verdict takeListedId(KnownCluster cluster) {
        KnownMember self = applicant.self(cluster);
        if (self == null) {
            return mismatch(cluster, "no existing member has the URLs " + applicant.peerUrls());
        }
        return hasStarted(self.id(), list -> isRestored(list) || !isRestored(cluster))
                ? AdmissionRules.alreadyStarted(self.id())
                : admit(cluster, self.id());
    }

    private Verdict askLeader() {
        Map<String, RepairResponse> repairs = round.repairs();
        if (lists.values().stream().map(KnownCluster::id).distinct().count() > 1) {
            return await(Cause.OTHER_CLUSTER, "the members at " + lists.keySet() + " belong to different clusters");
        } else if (round.obstacle() != null) {
            return await(Cause.LOCAL_OBSTACLE, round.obstacle());
        } else if (repairs == null) {
            return new Verdict.Repair(applicant.reason());
        }
        String decider = repairs.isEmpty()
                ? lists.firstKey()
                : Collections.min(
                                repairs.entrySet(),
                                Map.Entry.comparingByValue(Comparator.comparing(RepairResponse::kind)))
                        .getKey();
        RepairResponse response = repairs.getOrDefault(decider, RepairResponse.of(Kind.NO_OPINION));
        KnownCluster list = Objects.requireNonNull(lists.get(decider));
        return follow(
                response,
                response.kind() == Kind.NO_OPINION
                        ? lists.values().stream()
                                .filter(this::isLatest)
                                .findFirst()
                                .orElse(list)
                        : list);
    }

    private Verdict follow(RepairResponse response, KnownCluster cluster) {
        KnownMember self = applicant.self(cluster);
        return switch (response.kind()) {
            case JOIN -> admit(cluster, response.memberId());
            case WAIT, CONNECTED -> {
                boolean duplicate = round.past().contested().compareTo(DUPLICATE_TIMEOUT) >= 0;
                yield new Verdict.Wait(duplicate ? Cause.DUPLICATE_PROCESS : Cause.REPAIR_PENDING, response.reason());
            }
            case NOT_A_MEMBER -> {
                String reason = "the cluster has no member with the peer URLs " + applicant.peerUrls()
                        + "; it was removed or never added: add it with quoinctl member add";
                yield applicant.former() != null ? REMOVED : await(Cause.NOT_A_MEMBER, reason);
            }
            case NEEDS_LEADER, NO_OPINION -> {
                String reason =
                        "no leader with --auto-repair responds, and a repair needs a healthy majority of the members";
                if (self == null || isKnownToBeUsed(self)) {
                    yield await(Cause.NO_LEADER, reason + QUORUM_LOSS);
                }
                // Unless one list is known to be the latest, any may be, and each allows different quorums.
                boolean isUnused = isLatest(cluster)
                        ? isUnused(cluster, self)
                        : lists.values().stream().allMatch(list -> isUnused(list, self));
                yield response.kind() == Kind.NO_OPINION && isUnused
                        ? admit(cluster, self.id())
                        : await(Cause.NO_LEADER, reason + FIRST_START + QUORUM_LOSS);
            }
        };
    }

    private boolean isKnownToBeUsed(KnownMember self) {
        MemberIdentity former = applicant.former();
        return hasStarted(self.id(), list -> true) || (former != null && former.memberId() == self.id());
    }

    /** Returns true if the lists alone show that the member has never started. There may be no quorum without it. */
    private boolean isUnused(KnownCluster cluster, KnownMember self) {
        Predicate<KnownCluster> confirms = list -> self.equals(applicant.self(list));
        boolean isLearner = self.isLearner() && confirms.test(cluster);
        List<KnownMember> others = new ArrayList<>(applicant.others(cluster));
        List<KnownMember> voters =
                others.stream().filter(peer -> !peer.isLearner()).toList();
        List<KnownMember> vouching = voters.stream().filter(this::vouches).toList();
        int confirming = vouching.size() - missing(vouching, confirms).size();
        if (others.stream().noneMatch(KnownMember::hasStarted)) {
            // The list may be incomplete, because its sender is still applying the first entries of the log.
            others.addAll(applicant.others());
        } else if (2 * confirming >= voters.size() + (isLearner ? 0 : 1)) {
            // One of these voters would belong to the majority that committed this member's attributes.
            return true;
        }
        // A peer that has joined a restore stays empty until there is a leader, whose quorum may need this member.
        Predicate<KnownCluster> awaitsRestore = list -> cluster.restored()
                && list.id() == cluster.id()
                && list.members().isEmpty();
        return missing(others, confirms.or(awaitsRestore).or(list -> list.id() == 0))
                .isEmpty();
    }

    /**
     * Returns true if a list names this member, and half of its voters vouch for the same members. They overlap each of
     * its quorums, so no later change is committed.
     */
    private boolean isLatest(KnownCluster cluster) {
        List<KnownMember> vouching = applicant.others(cluster).stream()
                .filter(peer -> !peer.isLearner() && peer.hasStarted() && vouches(peer))
                .toList();
        int agreeing = vouching.size()
                - missing(vouching, list -> list.members().equals(cluster.members()))
                        .size();
        return applicant.self(cluster) != null
                && 2L * agreeing
                        >= cluster.members().stream()
                                .filter(member -> !member.isLearner())
                                .count();
    }

    /** A peer that does not vouch may hold a membership change that allows other quorums than its list does. */
    private boolean vouches(KnownMember peer) {
        Map<String, RepairResponse> repairs = round.repairs();
        return repairs != null && peer.peerUrls().stream().map(repairs::get).anyMatch(RepairResponse.VOUCH::equals);
    }

    /** Admits the process under an unused ID. */
    private Verdict admit(KnownCluster cluster, long memberId) {
        MemberIdentity identity = new MemberIdentity(cluster.id(), memberId);
        // A member that was added after the restore gets no history mark, so it must not wait for one.
        List<KnownCluster> restored = lists.values().stream()
                .filter(list -> list.id() == cluster.id() && isRestored(list))
                .filter(list -> list.members().stream().anyMatch(member -> member.id() == memberId))
                .toList();
        // With a founder's log, a majority of empty members could elect a leader without the restored data.
        if (restored.isEmpty()
                && round.isNew()
                && identity.equals(applicant.initial().identity(applicant.name()))) {
            return found(true);
        }
        boolean awaitsRestore = restored.stream().anyMatch(KnownCluster::sendsMarks);
        return new Verdict.Join(identity, applicant.others(cluster), awaitsRestore);
    }

    private Verdict await(Cause cause, String reason) {
        boolean expired = round.past().withoutLeader().compareTo(REMOVED_TIMEOUT) >= 0;
        return applicant.state() == State.REMOVED && expired ? REMOVED : new Verdict.Wait(cause, reason);
    }

    private boolean hasStarted(long memberId, Predicate<KnownCluster> trusted) {
        return lists.values().stream()
                .filter(trusted)
                .flatMap(list -> list.members().stream())
                .anyMatch(member -> member.id() == memberId && member.hasStarted());
    }

    /** Returns the URLs of the members that have not sent an acceptable response. */
    private List<List<String>> missing(List<KnownMember> members, Predicate<KnownCluster> acceptable) {
        return members.stream()
                .map(KnownMember::peerUrls)
                .filter(urls -> urls.stream()
                        .map(round.responses()::get)
                        .noneMatch(list -> list != null && acceptable.test(list)))
                .toList();
    }

    private static boolean isRestored(KnownCluster list) {
        return list.restored() || list.restoredHistory();
    }

    private static Verdict mismatch(KnownCluster cluster, String why) {
        List<String> shown = cluster.members().stream()
                .map(member -> Long.toHexString(member.id()) + "=" + member.peerUrls())
                .toList();
        return new Refuse(Cause.OTHER_MEMBERS, "error validating peerURLs {" + String.join(", ", shown) + "}: " + why);
    }
}
