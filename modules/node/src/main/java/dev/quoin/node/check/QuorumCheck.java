package dev.quoin.node.check;

import dev.quoin.api.consensus.ConsensusStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Reports that this member has had no leader for longer than an election takes. */
final class QuorumCheck implements Check {
    private static final Duration MIN_AGE = Duration.ofSeconds(16);

    private final MemberFacts facts;
    private final Streaks<String> streaks;

    QuorumCheck(MemberFacts facts) {
        this.facts = facts;
        this.streaks = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        ConsensusStatus status = facts.status();
        return streaks.lasted("", !facts.health().hasLeader(status), MIN_AGE).stream()
                .map(age -> Problem.error(
                        facts.name(),
                        "Member " + facts.name() + " has no leader, and cannot serve writes.",
                        "It has had none for " + CheckText.duration(age) + ". " + cause(status),
                        facts.context().consensus().needsQuorum()
                                ? "Start the stopped members, and check that they can reach each other's peer port. If"
                                        + " a majority is lost for good, see \"Recover from quorum loss\" in"
                                        + " docs/recovery.md."
                                : "Check that the members can reach the shared log."))
                .toList();
    }

    private String cause(ConsensusStatus status) {
        if (!facts.context().consensus().needsQuorum()) {
            return facts.health().describeFault();
        }
        Set<Long> voters = status.membership().voters();
        long reached = voters.stream()
                .filter(id -> id == facts.context().id() || facts.peers().activeNanos(id) >= 0)
                .count();
        return "It reaches " + reached + " of " + CheckText.count(voters.size(), "voter") + ", and a quorum is "
                + (voters.size() / 2 + 1) + ".";
    }
}
