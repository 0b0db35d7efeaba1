package dev.quoin.node.check;

import java.util.List;

/** Reports a store that is near its quota. */
final class StoreQuotaCheck implements Check {
    private static final long WARNING_PERCENT = 80;
    private static final long ERROR_PERCENT = 95;

    private final MemberFacts facts;

    StoreQuotaCheck(MemberFacts facts) {
        this.facts = facts;
    }

    @Override
    public List<Problem> run() {
        long quota = facts.quotaBytes().getAsLong();
        long used = facts.store().inUseBytes();
        long percent = quota <= 0 ? 0 : CheckText.percent(used, quota);
        if (percent < WARNING_PERCENT) {
            return List.of();
        }
        return List.of(Problem.warning(
                        "store",
                        "The store uses " + percent + "% of its quota.",
                        "It holds " + CheckText.bytes(used) + " of " + CheckText.bytes(quota) + ", including history."
                                + " Above the quota, the cluster rejects new data.",
                        "Find what fills the store with `quoinctl du`, and follow \"Free space\" in docs/recovery.md.")
                .asErrorIf(percent >= ERROR_PERCENT));
    }
}
