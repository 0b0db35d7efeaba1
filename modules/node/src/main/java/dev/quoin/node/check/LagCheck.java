package dev.quoin.node.check;

import dev.quoin.api.consensus.ConsensusStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Reports this member if it applies entries late, and on the leader also the members that store them late. Lag is
 * measured in time, because a number of entries means nothing without the rate.
 */
final class LagCheck implements Check {
    private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** A new learner first loads the whole store. */
    private static final long MAX_LEARNER_LAG_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long MAX_SAMPLES = MAX_LEARNER_LAG_NANOS / HealthChecks.INTERVAL_NANOS + 1;

    private final MemberFacts facts;

    /** The commit index at each run, oldest first. Ages are counted in runs, so a pause of this process adds none. */
    private final Deque<Long> committed = new ArrayDeque<>();

    private long term;
    private long runsInTerm;

    LagCheck(MemberFacts facts) {
        this.facts = facts;
    }

    @Override
    public List<Problem> run() {
        ConsensusStatus status = facts.status();
        runsInTerm = status.term() == term ? runsInTerm + 1 : 0;
        term = status.term();
        committed.add(status.commitIndex());
        if (committed.size() > MAX_SAMPLES) {
            committed.remove();
        }
        List<Problem> problems = new ArrayList<>();
        long ownId = facts.context().id();
        judge(status, ownId, status.appliedIndex(), Long.MAX_VALUE, "applied").ifPresent(problems::add);
        new TreeMap<>(status.matchIndex()).forEach((id, index) -> {
            if (id != ownId) {
                judge(status, id, index, facts.peers().activeNanos(id), "stored")
                        .ifPresent(problems::add);
            }
        });
        return problems;
    }

    private Optional<Problem> judge(ConsensusStatus status, long id, long index, long connectedNanos, String verb) {
        long runs = committed.stream().filter(commit -> commit > index).count() - 1;
        // A new leader knows no index of a member until that member responds.
        long lag = Math.min(
                (index == 0 ? Math.min(runs, runsInTerm) : runs) * HealthChecks.INTERVAL_NANOS, connectedNanos);
        boolean isVoter = status.membership().voters().contains(id);
        if (lag < (isVoter ? MAX_LAG_NANOS : MAX_LEARNER_LAG_NANOS)) {
            return Optional.empty();
        }
        String name = facts.names().of(id);
        return Optional.of(Problem.warning(
                name,
                "Member " + name + " lags behind the cluster.",
                "It has not " + verb + " writes that were committed at least "
                        + CheckText.duration(Duration.ofNanos(lag)) + " ago. Its log index is " + index
                        + ", and the commit index is " + status.commitIndex() + ".",
                "Check the disk, the CPU and the network of member " + name + "."
                        + (isVoter ? " Do not stop another member until it has caught up." : "")));
    }
}
