package dev.quoin.node.check;

import dev.quoin.api.consensus.ConsensusStatus;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the members to which this member has had no connection for longer than a restart takes. */
final class MemberDownCheck implements Check {
    private static final Duration MIN_AGE = Duration.ofSeconds(26);

    /** The time that an operator gets to start a learner after adding it. It does not count toward a quorum. */
    private static final Duration NEW_LEARNER_AGE = Duration.ofMinutes(10);

    private final MemberFacts facts;
    private final Streaks<Long> streaks;

    /** The members that have been connected. Those of a shared log need no connections, and may never have any. */
    private final Set<Long> seen = new HashSet<>();

    MemberDownCheck(MemberFacts facts) {
        this.facts = facts;
        this.streaks = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        ConsensusStatus status = facts.status();
        Map<Long, List<URI>> urls = facts.peers().urls();
        seen.retainAll(urls.keySet());
        List<Long> down = new ArrayList<>();
        for (long id : urls.keySet()) {
            if (id == facts.context().id() || facts.peers().activeNanos(id) >= 0) {
                seen.add(id);
            } else if (facts.context().consensus().needsQuorum() || seen.contains(id)) {
                down.add(id);
            }
        }
        List<Problem> problems = new ArrayList<>();
        streaks.update(down).forEach((id, age) -> {
            boolean isVoter = status.membership().voters().contains(id);
            if (age.compareTo(isVoter || facts.names().hasStarted(id) ? MIN_AGE : NEW_LEARNER_AGE) >= 0) {
                problems.add(problem(
                        id,
                        age,
                        urls.getOrDefault(id, List.of()),
                        facts.health().hasLeader(status)));
            }
        });
        return problems;
    }

    private Problem problem(long id, Duration age, List<URI> urls, boolean hasLeader) {
        String name = facts.names().of(id);
        return Problem.warning(
                name,
                // Without a leader, this member may be the one that is cut off.
                hasLeader
                        ? "Member " + name + " is down or unreachable."
                        : "Member " + facts.name() + " cannot reach member " + name + ".",
                "Member " + facts.name() + " has had no connection to "
                        + CheckText.cut(urls.stream().map(URI::toString).collect(Collectors.joining(", "))) + " for "
                        + CheckText.duration(age) + "."
                        + (facts.names().hasStarted(id) ? "" : " That member has never joined the cluster."),
                "Start member " + name + ", or check its log, its peer certificate and the network."
                        + (facts.status().membership().voters().contains(id)
                                ? " Do not stop another member meanwhile."
                                : ""));
    }
}
