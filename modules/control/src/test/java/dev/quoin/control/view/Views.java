package dev.quoin.control.view;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.Membership;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds views for table tests. */
public final class Views {
    private static final long INDEX = 10_000;

    private Views() {}

    /**
     * Returns the view of the leader, whose ID is 1. Each word describes one member, in the order of their IDs. It
     * consists of traits that are joined by a plus sign; a number is a priority.
     */
    public static ClusterView of(String text) {
        Map<Long, MemberState> members = new HashMap<>();
        Map<Long, Long> matches = new HashMap<>();
        Set<Long> voters = new HashSet<>();
        Set<Long> learners = new HashSet<>();
        for (String word : text.split(" ", -1)) {
            long id = members.size() + 1L;
            List<String> traits = List.of(word.split("\\+", -1));
            long seconds = traits.contains("down") ? -1 : traits.contains("recent") ? 1 : 60;
            members.put(id, new MemberState(Duration.ofSeconds(seconds).toNanos(), health(traits)));
            matches.put(id, traits.contains("behind") ? 0 : INDEX);
            (traits.contains("learner") ? learners : voters).add(id);
        }
        ConsensusStatus status = new ConsensusStatus(
                1,
                1,
                true,
                false,
                INDEX,
                INDEX,
                1,
                INDEX,
                0,
                new Membership(voters, learners, Set.of(), Set.of(), false),
                matches);
        return new ClusterView(1, status, true, members);
    }

    private static Health health(List<String> traits) {
        if (traits.contains("down")) {
            return Health.UNREACHABLE;
        }
        if (traits.contains("unknown")) {
            return Health.UNKNOWN;
        }
        Space space = traits.contains("full") ? Space.FULL : traits.contains("low") ? Space.LOW : Space.AMPLE;
        int priority = traits.getLast().matches("\\d+") ? Integer.parseInt(traits.getLast()) : 100;
        return Health.of(
                !traits.contains("starting"),
                space,
                traits.contains("stalled"),
                traits.contains("busy") ? 1001 : 1000,
                priority);
    }
}
