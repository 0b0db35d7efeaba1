package dev.quoin.server.utl;

import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.tool.ToolArguments;

/**
 * The flags with which a restore raises the revision and marks the history as compacted. Without a bump, revisions
 * repeat, and a client that resumes its watch skips events without an error.
 *
 * @param likeEtcdutl true if the revision stays by default, and a bump needs both flags
 */
record BumpFlags(boolean likeEtcdutl) {
    static final String BUMP = "bump-revision";
    private static final String MARK = "mark-compacted";

    /**
     * The default amount. It is a constant because members restore at different times and must get the same revision.
     * It equals the amount that operators usually pass to etcdutl, so members that were restored in that way fit.
     */
    static final long DEFAULT = 1_000_000_000;

    /** Leaves half of the positive range for the revision itself and for later writes. */
    private static final long MAX = Long.MAX_VALUE / 2;

    static final BumpFlags QUOIN = new BumpFlags(false);

    Flag[] flags() {
        return new Flag[] {
            likeEtcdutl
                    ? Flag.number(BUMP, 0, "the amount to add to the revision")
                    : Flag.number(BUMP, DEFAULT, "the amount to add to the revision; 0 keeps the history"),
            Flag.toggle(
                    MARK, "marks all history as compacted; " + (likeEtcdutl ? "needs --" + BUMP : "implied by a bump"))
        };
    }

    /** Returns true if the user has left the amount to the tool. */
    static boolean isDefault(ToolArguments given) {
        return !isGiven(given, BUMP) && (!isGiven(given, MARK) || given.on(MARK));
    }

    /** Returns the amount to add to the revision. */
    long read(ToolArguments given) {
        long amount = isGiven(given, BUMP) || isDefault(given) ? given.number(BUMP) : 0;
        if (amount < 0 || amount > MAX) {
            throw new UsageException("invalid value \"" + amount + "\" for --" + BUMP + ": "
                    + (amount < 0 ? "must not be negative" : "must not exceed " + MAX));
        }
        if ((likeEtcdutl || isGiven(given, MARK)) && amount > 0 != given.on(MARK)) {
            throw ExitException.badArguments("--mark-compacted required if --revision-bump > 0");
        }
        return amount;
    }

    private static boolean isGiven(ToolArguments given, String flag) {
        return given.read().flags().isGiven(flag);
    }
}
