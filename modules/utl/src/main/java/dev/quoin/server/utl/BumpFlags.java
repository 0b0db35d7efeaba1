package dev.quoin.server.utl;

import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.core.maintenance.ClockRevision;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The flags with which a restore raises the revision and marks the history as compacted. Without a bump, revisions
 * repeat, and a client that resumes its watch skips events without an error.
 *
 * @param likeEtcdutl true if the revision stays by default, and a bump needs both flags
 */
record BumpFlags(boolean likeEtcdutl) {
    static final String BUMP = "bump-revision";
    private static final String MARK = "mark-compacted";

    /** The clocks of two machines may differ by this much. */
    private static final Duration MAX_CLOCK_WAIT = Duration.ofMinutes(1);

    /** Leaves half of the positive range for the revision itself and for later writes. */
    private static final long MAX = Long.MAX_VALUE / 2;

    static final BumpFlags QUOIN = new BumpFlags(false);

    Flag[] flags() {
        return new Flag[] {
            Flag.number(
                    BUMP,
                    0,
                    likeEtcdutl
                            ? "the amount to add to the revision"
                            : "the amount to add to the revision; 0 keeps the history; if not given, the cluster"
                                    + " chooses a revision that it has never used"),
            Flag.toggle(
                    MARK, "marks all history as compacted; " + (likeEtcdutl ? "needs --" + BUMP : "implied by a bump"))
        };
    }

    /** Returns the amount to add to the revision, or {@link ClockRevision#AMOUNT}. */
    long read(ToolArguments given) {
        if (!likeEtcdutl && !isGiven(given, BUMP) && (!isGiven(given, MARK) || given.on(MARK))) {
            return ClockRevision.AMOUNT;
        }
        long amount = given.number(BUMP);
        if (amount < 0 || amount > MAX) {
            throw new UsageException("invalid value \"" + amount + "\" for --" + BUMP + ": "
                    + (amount < 0 ? "must not be negative" : "must not exceed " + MAX));
        }
        if ((likeEtcdutl || isGiven(given, MARK)) && amount > 0 != given.on(MARK)) {
            throw ExitException.badArguments("--mark-compacted required if --revision-bump > 0");
        }
        return amount;
    }

    /** Waits briefly until a bump to the clock exceeds a revision that was issued, or else fails. */
    static void awaitClock(long issued) throws IOException {
        Instant now = Instant.now();
        Duration wait = ClockRevision.untilAbove(issued, now.toEpochMilli());
        if (wait.compareTo(MAX_CLOCK_WAIT) > 0) {
            throw new IOException("a restored cluster takes its revision from the clock, which shows "
                    + now.truncatedTo(ChronoUnit.SECONDS) + " and passes the used revision " + issued + " only at "
                    + now.plus(wait).truncatedTo(ChronoUnit.SECONDS) + ": set the time, or pass a --" + BUMP
                    + " that exceeds the number of lost revisions");
        }
        try {
            Thread.sleep(wait);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the clock");
        }
    }

    private static boolean isGiven(ToolArguments given, String flag) {
        return given.read().flags().isGiven(flag);
    }
}
