package dev.quoin.transport.grpc.client;

import dev.quoin.api.host.Knobs;

/**
 * The optimization settings of this module. Zero or false disables one; benchmarks/tricks measures the effect.
 *
 * @param keptPieces the number of chunks pooled for the next large response. A list maps and zeroes less memory; up to
 *     64 MiB is retained for a few seconds
 */
record Tuning(int keptPieces) {
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.number("grpc.kept-pieces", 256));
    }
}
