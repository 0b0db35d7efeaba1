package dev.quoin.node.check;

import dev.quoin.core.health.Condition;
import java.time.Duration;
import java.util.List;

/** Reports a lasting {@link Condition} of this member that no other check explains. */
final class MemberStateCheck implements Check {
    private static final Duration MIN_IMPAIRED_AGE = Duration.ofSeconds(16);
    private static final Duration MIN_SLOW_AGE = Duration.ofSeconds(26);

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
        // A learner that only trails is left to the check for lag, which gives it time to load the store.
        boolean isLearner =
                !facts.status().membership().voters().contains(facts.context().id());
        boolean isImpaired = condition.isImpaired() && !(isLearner && fault.isEmpty());
        boolean isSlow = condition.has(Condition.Cause.SLOW) && !isLearner;
        String name = facts.name();
        return streaks.lasted("", isImpaired || isSlow, isImpaired ? MIN_IMPAIRED_AGE : MIN_SLOW_AGE).stream()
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
