package dev.quoin.ctl.command.migrate;

import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.rpc.MemberListResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks that all members have the same cluster ID and member list, and that at most one of them is the leader. */
final class MembershipComparison {
    /**
     * The maximum number of attempts to compare the members. An attempt can find a false disagreement if a membership
     * change or an election happens between two of its requests.
     */
    private static final int ATTEMPTS = 3;

    private MembershipComparison() {}

    /** Returns a line for each disagreement. */
    static List<String> blockers(Run run, ClusterState survey) {
        List<String> found = compare(run, survey.members());
        for (int i = 1; i < ATTEMPTS && !found.isEmpty(); i++) {
            found = compare(run, survey.refresh(run).members());
        }
        return found;
    }

    private static List<String> compare(Run run, List<MemberState> members) {
        List<String> found = new ArrayList<>();
        Map<String, List<String>> namesByView = new LinkedHashMap<>();
        for (MemberState seen : members) {
            try {
                namesByView
                        .computeIfAbsent(describe(seen.memberList(run)), view -> new ArrayList<>())
                        .add(seen.name());
            } catch (MemberState.NoResponseException e) {
                found.add(seen.name() + " does not list its members: " + e.getMessage());
            }
        }
        if (namesByView.size() > 1) {
            List<String> views = new ArrayList<>();
            namesByView.forEach((view, names) -> views.add(view + " according to " + String.join(", ", names)));
            found.add("the members disagree on the membership: " + String.join("; ", views));
        }
        // The API does not expose the voters in a member's Raft state, so check for a symptom of wrong voters instead.
        // A member that knows too few voters elects itself and becomes a second leader.
        List<String> leaders = members.stream()
                .filter(MemberState::isLeader)
                .map(MemberState::name)
                .toList();
        if (leaders.size() > 1) {
            found.add("the cluster has more than one leader: " + String.join(", ", leaders));
        }
        return found;
    }

    private static String describe(MemberListResponse list) {
        List<String> ids = list.getMembersList().stream()
                .map(member -> Long.toHexString(member.getID()) + (member.getIsLearner() ? " (learner)" : ""))
                .sorted()
                .toList();
        return "cluster " + Long.toHexString(list.getHeader().getClusterId()) + " has " + ids;
    }
}
