package dev.quoin.distribution.host;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param yieldMicros threads yield around their sleep while a yield takes less than this. Batches grow under load; a
 *     single client pays for the calls
 * @param preloadLibraries libraries are loaded while the configuration is read. A start takes less time, and two
 *     threads more
 * @param trimMemory a node that has become quiet returns memory to the system. It stands still for one full collection
 */
public record Tuning(int yieldMicros, boolean preloadLibraries, boolean trimMemory) {
    /** Reads the knobs. */
    public static Tuning of(Knobs knobs) {
        return new Tuning(
                knobs.number("server.yield-micros", 1000),
                knobs.isOn("server.preload-libraries"),
                knobs.isOn("server.trim-memory"));
    }
}
