package dev.quoin.ctl.command.record;

import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/** Counts the differences between a recording and its replay, and prints the first few. */
final class Findings {
    private static final int SHOWN = 10;

    private final PrintStream err;
    private long sent;
    private long differences;
    private @Nullable String stop;

    Findings(PrintStream err) {
        this.err = err;
    }

    synchronized void sent() {
        sent++;
    }

    synchronized void differs(String where, String what, Object recorded, Object now) {
        if (!recorded.equals(now)) {
            differences++;
            if (differences <= SHOWN) {
                err.println(where + ": " + what + " was " + recorded + ", is " + now);
            }
        }
    }

    /** Stops the replay because the outcome of a request is unknown. */
    synchronized void stop(String why) {
        if (stop == null) {
            stop = why;
        }
    }

    synchronized @Nullable String stopped() {
        return stop;
    }

    synchronized long count() {
        return sent;
    }

    synchronized long differences() {
        return differences;
    }
}
