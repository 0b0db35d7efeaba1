package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Knobs;

/**
 * The performance optimizations of this module. 0 or false disables one; benchmarks/tricks measures the effect.
 *
 * @param writeWindowBytes limits in-flight writes while clients read. Lowers read latency at the cost of write
 *     throughput
 * @param spareMessages omits responses to commit-only appends, and lets a follower's read request confirm the leader in
 *     a three-member cluster. Saves messages but adds cases to the algorithm
 * @param commitDelayMicros sends a commit index that no request waits for with the next entries. Saves messages but
 *     delays watches on followers by up to this time
 * @param lazyReports wakes the raft thread for log and apply reports only if it waits for them. Saves wakeups, but the
 *     status may be one tick old
 * @param slowTicksAlone ticks only once per election timeout on a leader without followers. Lowers idle cost, but
 *     timeouts fire up to that much later
 * @param uncacheSettled evicts entries once they are applied and fully replicated. Reduces GC copying and heap size,
 *     but a new leader must read a slow follower's missing entries from disk
 */
record Tuning(
        int writeWindowBytes,
        boolean spareMessages,
        int commitDelayMicros,
        boolean lazyReports,
        boolean slowTicksAlone,
        boolean uncacheSettled) {
    /** Reads the settings from the knobs. */
    static Tuning of(Knobs knobs, RaftOptions options) {
        return new Tuning(
                knobs.number("raft.write-window-bytes", options.writeWindowBytes()),
                knobs.isOn("raft.spare-messages"),
                knobs.number("raft.commit-delay-micros", 2000),
                knobs.isOn("raft.lazy-reports"),
                knobs.isOn("raft.rest-alone"),
                knobs.isOn("raft.uncache-settled"));
    }
}
