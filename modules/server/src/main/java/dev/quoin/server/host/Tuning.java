package dev.quoin.server.host;

import dev.quoin.api.host.Knobs;

/**
 * The settings for this module's optimizations. A value of zero or false disables the optimization. The benchmark in
 * benchmarks/bench optimizations measures the effect.
 *
 * @param yieldMicros the duration above which a yield counts as slow. As long as yields are not slow, a thread with
 *     costly batches yields before and after parking. Yielding enlarges batches under load, but adds system calls if
 *     there is only one client
 * @param trimMemory whether an idle node returns memory to the system, at the cost of one full GC pause
 */
public record Tuning(int yieldMicros, boolean trimMemory) {
    public static Tuning of(Knobs knobs) {
        return new Tuning(knobs.number("server.yield-micros", 1000), knobs.isOn("server.trim-memory"));
    }
}
