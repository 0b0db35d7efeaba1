package dev.quoin.node.check;

import java.util.List;

/** Reports that the process has opened most of the files that it may. */
final class DescriptorCheck implements Check {
    private static final long WARNING_PERCENT = 80;

    /** Counting lists every descriptor, so it is done only at every 5th run. */
    private static final int RUNS_PER_COUNT = 5;

    private final MemberFacts facts;
    private List<Problem> last = List.of();
    private int runs;

    DescriptorCheck(MemberFacts facts) {
        this.facts = facts;
    }

    @Override
    public List<Problem> run() {
        if (runs % RUNS_PER_COUNT == 0) {
            last = facts.machine().descriptors().stream()
                    .filter(use -> CheckText.percent(use.open(), use.limit()) >= WARNING_PERCENT)
                    .map(this::problem)
                    .toList();
        }
        runs++;
        return last;
    }

    private Problem problem(MachineFacts.DescriptorUse use) {
        return Problem.warning(
                facts.name(),
                "Member " + facts.name() + " uses " + CheckText.percent(use.open(), use.limit())
                        + "% of its file descriptors.",
                "It has " + use.open() + " open, and its limit is " + use.limit() + ". Each connection takes one.",
                "Raise the limit on open files (LimitNOFILE= or ulimit -n), or fix the clients that leave connections"
                        + " open.");
    }
}
