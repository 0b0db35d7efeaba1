package dev.quoin.distribution.host;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param yieldMicros threads yield around their sleep while a yield takes less than this. Batches grow under load; a
 *     single client pays for the calls
 * @param visitMillis a thread runs the batch of the agent that it would wake, while hand-overs are less than this
 *     apart. Few clients cost fewer wake-ups; a timer can be this late when such a batch blocks
 * @param preloadLibraries libraries are loaded while the configuration is read. A start takes less time, and two
 *     threads more
 * @param trimMemory a node that has become quiet returns memory to the system. It stands still for one full collection
 */
public record Tuning(int yieldMicros, int visitMillis, boolean preloadLibraries, boolean trimMemory) {
    /** Reads the knobs. */
    public static Tuning of(Knobs knobs) {
        return new Tuning(
                knobs.number("server.yield-micros", 1000),
                knobs.number("server.visit-millis", 25),
                knobs.isOn("server.preload-libraries"),
                knobs.isOn("server.trim-memory"));
    }
}
