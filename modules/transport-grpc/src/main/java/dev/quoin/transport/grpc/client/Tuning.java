package dev.quoin.transport.grpc.client;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param keptPieces pieces of memory that stay for the next large answer. A list maps and zeroes less; up to 64 MiB
 *     stay for some seconds
 */
record Tuning(int keptPieces) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.number("grpc.kept-pieces", 256));
    }
}
