package dev.quoin.node.check;

import dev.quoin.core.health.Condition;
import java.time.Duration;
import java.util.List;

/** Reports a lasting {@link Condition} of this member that no other check explains. */
final class MemberStateCheck implements Check {
    private static final Duration MIN_IMPAIRED_AGE = Duration.ofSeconds(16);
    private static final Duration MIN_SLOW_AGE = Duration.ofSeconds(26);

    /** A new learner first loads the whole store. */
    private static final Duration MIN_TRAILING_LEARNER_AGE = Duration.ofMinutes(10);

    private final MemberFacts facts;
    private final Streaks<String> streaks;

    MemberStateCheck(MemberFacts facts) {
        this.facts = facts;
        this.streaks = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        Condition condition = facts.health().condition();
        String fault = facts.health().describeFault();
        boolean isLearner =
                !facts.status().membership().voters().contains(facts.context().id());
        boolean isImpaired = condition.isImpaired();
        Duration minAge = isLearner && fault.isEmpty() ? MIN_TRAILING_LEARNER_AGE : MIN_IMPAIRED_AGE;
        boolean isSlow = condition.has(Condition.Cause.SLOW) && !isLearner;
        String name = facts.name();
        return streaks.lasted("", isImpaired || isSlow, isImpaired ? minAge : MIN_SLOW_AGE).stream()
                .map(age -> Problem.warning(
                                name,
                                "Member " + name + " " + describe(condition) + ".",
                                "It has not been healthy for " + CheckText.duration(age) + ", and its state is "
                                        + condition.state().label()
                                        + (fault.isEmpty() ? "." : ": " + CheckText.cut(fault) + "."),
                                "Check the disk, the CPU and the network of member " + name + ". See \"Member states\""
                                        + " in docs/monitoring.md.")
                        .asErrorIf(isImpaired))
                .toList();
    }

    private static String describe(Condition condition) {
        if (condition.has(Condition.Cause.FULL_VOLUME)) {
            return "has a full volume, and the others continue without it";
        }
        if (condition.has(Condition.Cause.SHARED_LOG_FAULT)) {
            return "cannot use its shared log";
        }
        if (condition.has(Condition.Cause.STALL)) {
            return "is stalled: it cannot write its log or apply entries";
        }
        return condition.isImpaired() ? "cannot keep up with the cluster" : "responds later than the other members";
    }
}
