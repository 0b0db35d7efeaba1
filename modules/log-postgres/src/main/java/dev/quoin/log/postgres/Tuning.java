package dev.quoin.log.postgres;

import dev.quoin.api.host.Knobs;

/**
 * This module's optimizations. False disables one; benchmarks/shared-log measures the effect.
 *
 * @param announce an appender notifies readers of the position that it has confirmed, so they need no commits of their
 *     own. If it dies before notifying, its records are read after the next append
 */
record Tuning(boolean announce) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("postgres.announce"));
    }
}
