package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.host.Knobs;

/**
 * This module's optimizations. A value of 0 or false disables an optimization. The benchmarks in benchmarks/bench
 * shared-log measure the effect of each one.
 *
 * @param ownRecords whether a member applies its own record as soon as the log acknowledges it. The record must
 *     directly follow the last known record. This lowers the latency for a single client. The record is verified later,
 *     when it is read back
 */
record Tuning(boolean ownRecords) {
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("shared-log.own-records"));
    }
}
