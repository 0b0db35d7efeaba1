package dev.quoin.node.check;

import dev.quoin.core.cost.CostJournal;
import dev.quoin.core.cost.Crash;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reports for some time after the start that the previous process did not stop cleanly. */
final class CrashCheck implements Check {
    private static final Duration SHOWN_FOR = Duration.ofMinutes(10);

    private final MemberFacts facts;
    private final long startNanos;

    CrashCheck(MemberFacts facts) {
        this.facts = facts;
        this.startNanos = facts.clock().nanoTime();
    }

    @Override
    public List<Problem> run() {
        Optional<CostJournal> journal = facts.journal().get();
        if (journal.isEmpty() || facts.clock().nanoTime() - startNanos > SHOWN_FOR.toNanos()) {
            return List.of();
        }
        if (!journal.get().isCrashKnown()) {
            throw new IllegalStateException("the record of the previous process has not been read");
        }
        return journal.get().reportCrash().stream().map(this::problem).toList();
    }

    private Problem problem(Crash crash) {
        String member = "Member " + facts.name();
        String alive = CheckText.time(crash.aliveMillis());
        String restart = ", and the member started again at " + CheckText.time(crash.restartMillis()) + ".";
        String unclean = "Its previous process ended after " + alive + " without a clean stop" + restart;
        return switch (crash.cause()) {
            case OUT_OF_MEMORY ->
                Problem.warning(
                        facts.name(),
                        member + " crashed, because it ran out of memory.",
                        unclean,
                        "Raise --memory. `quoinctl top --by=all --window=15m` shows the load before the crash.");
            case FATAL_ERROR ->
                Problem.warning(
                        facts.name(),
                        member + " crashed after a fatal error.",
                        "Its previous process exited at " + alive + restart,
                        "Search its log for \"exiting after a fatal error\", and look up the error in docs/errors.md.");
            case UNKNOWN ->
                Problem.warning(
                        facts.name(),
                        member + " crashed or was killed.",
                        unclean,
                        "Look for the cause in the logs of the member, its supervisor and the kernel, which names the"
                                + " processes that it kills for lack of memory.");
        };
    }
}
