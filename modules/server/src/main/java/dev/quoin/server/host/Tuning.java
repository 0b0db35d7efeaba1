package dev.quoin.server.host;

import dev.quoin.api.host.Knobs;

/**
 * This module's optimizations. Zero or false disables one; benchmarks/tricks measures the effect.
 *
 * @param yieldMicros threads yield before and after parking as long as a yield takes less than this. This enlarges
 *     batches under load, but adds system calls for a single client
 * @param visitMillis a thread runs another agent's batch instead of waking it, as long as handoffs are less than this
 *     apart. This saves wakeups with few clients, but can delay a timer by this much if the batch blocks
 * @param preloadLibraries loads libraries on two extra threads while the configuration is read, to speed up startup
 * @param trimMemory an idle node returns memory to the system, at the cost of one full GC pause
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
