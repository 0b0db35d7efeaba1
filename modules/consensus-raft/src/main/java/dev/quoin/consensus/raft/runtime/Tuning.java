package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Knobs;

/**
 * Settings for the optimizations of this module. A value of 0 or false disables an optimization. The benchmarks in
 * {@code benchmarks/bench optimizations} measure the effect of each one.
 *
 * @param writeWindowBytes limits in-flight writes while clients are reading. Lowers read latency at the cost of write
 *     throughput
 * @param spareMessages omits heartbeats between appends, and responses to appends that carry only the commit index. In
 *     a three-member cluster, it also counts a follower's read request as a confirmation of the leader. Saves messages
 *     but adds cases to the algorithm
 * @param commitDelayMicros how long the leader may delay a commit index so that it can be sent with the next entries.
 *     The leader delays the index only if no request waits for it, and if {@link CommitDelay} expects entries soon.
 *     Saves messages under load, but then delays watches on followers by up to this time
 * @param slowTicksAlone reduces ticks to one per election timeout if the leader has no followers. Lowers idle cost, but
 *     timeouts may fire up to one election timeout late
 * @param uncacheSettled evicts entries from the cache once they are applied and fully replicated. Reduces GC copying
 *     and heap size, but a new leader must read a slow follower's missing entries from disk
 * @param messageBytes the size limit of the entries in one append, which always holds at least one entry
 * @param inflightMessages the maximum number of unacknowledged appends to one follower; at least 1
 */
record Tuning(
        int writeWindowBytes,
        boolean spareMessages,
        int commitDelayMicros,
        boolean slowTicksAlone,
        boolean uncacheSettled,
        int messageBytes,
        int inflightMessages) {
    /** Reads the settings from the knobs. */
    static Tuning of(Knobs knobs, RaftOptions options) {
        return new Tuning(
                knobs.number("raft.write-window-bytes", options.writeWindowBytes()),
                knobs.isOn("raft.spare-messages"),
                knobs.number("raft.commit-delay-micros", 2000),
                knobs.isOn("raft.rest-alone"),
                knobs.isOn("raft.uncache-settled"),
                Math.max(1, knobs.number("raft.message-bytes", 512 << 10)),
                Math.max(1, knobs.number("raft.inflight-messages", 512)));
    }
}
