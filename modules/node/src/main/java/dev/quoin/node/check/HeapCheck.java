package dev.quoin.node.check;

import java.time.Duration;
import java.util.List;

/** Reports that the live objects have outgrown the heap's budget for longer than one large request takes. */
final class HeapCheck implements Check {
    private static final Duration MIN_AGE = Duration.ofSeconds(20);

    private final MemberFacts facts;
    private final Streaks<String> streaks;

    HeapCheck(MemberFacts facts) {
        this.facts = facts;
        this.streaks = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        long excess = facts.machine().heapExcessBytes();
        return streaks.lasted("", excess > 0, MIN_AGE).stream()
                .map(age -> Problem.warning(
                        facts.name(),
                        "The heap of member " + facts.name() + " exceeds its budget.",
                        "It has done so for " + CheckText.duration(age) + ", now by " + CheckText.bytes(excess)
                                + ". The member exits if the heap cannot grow further.",
                        "Raise --memory or the container's memory limit. `quoinctl top --by=all` shows the heaviest"
                                + " clients."))
                .toList();
    }
}
