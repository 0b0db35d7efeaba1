package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.host.Knobs;

/**
 * This module's optimizations. Zero or false disables one; benchmarks/shared-log measures the effect.
 *
 * @param ownRecords a member applies its own record as soon as it is acknowledged directly after the known ones. This
 *     lowers a single client's latency; the record is verified when it is read
 * @param gatherCommands a busy member collects up to this many commands before it appends. The log commits less often,
 *     but a command waits until the member's earlier commands are applied
 */
record Tuning(boolean ownRecords, int gatherCommands) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("shared-log.own-records"), knobs.number("shared-log.gather-commands", 256));
    }
}
