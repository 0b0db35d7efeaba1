package dev.quoin.server.host;

import dev.quoin.api.host.Knobs;

/**
 * The settings for this module's optimizations. A value of zero or false disables the optimization. The benchmark in
 * benchmarks/bench optimizations measures the effect.
 *
 * @param trimMemory whether an idle node returns memory to the system, at the cost of one full GC pause
 */
public record Tuning(boolean trimMemory) {
    public static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("server.trim-memory"));
    }
}
