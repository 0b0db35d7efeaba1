package dev.quoin.tests.harness;

/** Provides the seeds of randomized tests. They are fixed unless {@code -Dquoin.seed} is set, as the suites do. */
public final class Seeds {
    private Seeds() {}

    /** Returns the value of a test's own system property if it is set, and otherwise the seed of the whole run. */
    public static long of(String property) {
        return Long.getLong(property, Long.getLong("quoin.seed", 1));
    }
}
