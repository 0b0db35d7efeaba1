package dev.quoin.core.cost;

import static dev.quoin.core.cost.CostKey.OTHERS;

import org.jspecify.annotations.Nullable;

/**
 * The ways to group costs, in the order of {@code CostListRequest.Grouping}. Each has its own summary. A client that
 * spreads its load over a million prefixes has no heavy row in {@link #ALL}, but it has one in {@link #CLIENT}.
 */
enum Grouping {
    ALL,
    USER,
    CLIENT,
    PREFIX,
    METHOD;

    /** Returns the key with only the columns of this grouping. */
    CostKey project(CostKey key) {
        return switch (this) {
            case ALL -> key;
            case USER -> new CostKey(key.user(), "", "", "");
            case CLIENT -> new CostKey("", key.client(), "", "");
            case PREFIX -> new CostKey("", "", "", key.prefix());
            case METHOD -> new CostKey("", "", key.method(), "");
        };
    }

    /** Returns the row that takes over a light row, or null for the last one, which collects the rest. */
    @Nullable
    CostKey coarser(CostKey key) {
        if ((this == ALL || this == PREFIX) && !key.prefix().equals(OTHERS)) {
            return key.withParentPrefix();
        }
        if (this == ALL && !key.client().equals(OTHERS)) {
            return new CostKey(key.user(), OTHERS, key.method(), OTHERS);
        }
        CostKey rest = project(new CostKey(OTHERS, OTHERS, OTHERS, OTHERS));
        return key.equals(rest) ? null : rest;
    }
}
