package dev.quoin.transport.grpc.client;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param keptPieces pieces of memory that stay for the next large answer. A list maps and zeroes less; up to 64 MiB
 *     stay for some seconds
 * @param gatherMessages small messages of a stream go to the event loop together. Many events cost one task and one
 *     frame; each is copied once more
 */
record Tuning(int keptPieces, boolean gatherMessages) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.number("grpc.kept-pieces", 256), knobs.isOn("grpc.gather-messages"));
    }
}
