package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/shared-log measures the cost.
 *
 * @param ownRecords a member carries out its own record once the log has put it right behind the known ones. A single
 *     client waits less; the record is compared when it is read
 * @param gatherCommands a busy member waits for up to so many commands before it appends. The log has fewer commits to
 *     make; a command waits until earlier ones of its member are carried out
 */
record Tuning(boolean ownRecords, int gatherCommands) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("shared-log.own-records"), knobs.number("shared-log.gather-commands", 256));
    }
}
