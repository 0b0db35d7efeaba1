package dev.quoin.log.postgres;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. False switches one off; benchmarks/shared-log measures the cost.
 *
 * @param announce an appender tells all readers what it has confirmed. They need no commits of their own; the records
 *     of an appender that dies before it has told are read with the next append
 */
record Tuning(boolean announce) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("postgres.announce"));
    }
}
