package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.host.Knobs;

/**
 * This module's optimizations. A value of 0 or false disables an optimization. The benchmarks in benchmarks/bench
 * shared-log measure the effect of each one.
 *
 * @param ownRecords whether a member applies the records that an append returns, before it has read them from the log.
 *     This saves a round trip for most requests
 */
record Tuning(boolean ownRecords) {
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("shared-log.own-records"));
    }
}
