package dev.quoin.control.view;

import dev.quoin.api.consensus.ConsensusStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One member's immutable view of all members, including itself.
 *
 * @param needsQuorum false if the consensus engine commits without a majority of the members
 */
public record ClusterView(long ownId, ConsensusStatus status, boolean needsQuorum, Map<Long, MemberState> members) {
    /** Copies the map. */
    public ClusterView {
        members = Map.copyOf(members);
    }

    /** Returns the state of a member. An unknown member is disconnected. */
    public MemberState member(long id) {
        return members.getOrDefault(id, MemberState.ABSENT);
    }

    /** Returns a view that shows only the connections. */
    public ClusterView withoutReports() {
        Map<Long, MemberState> connections = new HashMap<>();
        members.forEach((id, member) -> connections.put(id, new MemberState(member.connectedNanos(), Health.UNKNOWN)));
        return new ClusterView(ownId, status, needsQuorum, connections);
    }

    /** Returns the report of a member. */
    public Health health(long id) {
        return member(id).health();
    }

    /** Returns the IDs of the voters. They are sorted, because a set's order differs between processes. */
    public List<Long> voters() {
        return status.membership().voters().stream().sorted().toList();
    }

    /** Returns the ID and the condition of each member that is not up, for the log. */
    public List<String> describeUnhealthy() {
        return members.keySet().stream()
                .filter(id -> !member(id).isUp())
                .sorted()
                .map(id -> Long.toHexString(id) + " is " + condition(member(id)))
                .toList();
    }

    private static String condition(MemberState unhealthy) {
        if (!unhealthy.isConnected()) {
            return "disconnected";
        }
        return unhealthy.health().space() == Space.FULL ? "full" : "stalled";
    }

    /** Returns the last index that a member is known to store, or the commit index if the engine does not track it. */
    public long matchIndex(long id) {
        return status.matchIndex().isEmpty()
                ? status.commitIndex()
                : status.matchIndex().getOrDefault(id, 0L);
    }
}
