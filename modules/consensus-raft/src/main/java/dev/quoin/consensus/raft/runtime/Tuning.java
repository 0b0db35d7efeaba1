package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param writeWindowBytes writes in flight while somebody reads. Reads wait less; there are fewer writes
 * @param spareMessages a commit index needs no answer, and the question of a follower confirms the leader of three.
 *     Members send less; the algorithm has more cases
 * @param commitDelayMicros a commit index for which nobody waits goes with the next entries. Members send less; a watch
 *     on a follower sees a write so much later
 * @param lazyReports log and apply wake the raft thread only when it waits for them. Threads are woken less; the status
 *     may be a tick old
 * @param restAlone a member that leads nobody ticks once in an election timeout. An idle member costs less; time limits
 *     end that much later
 * @param uncacheSettled entries leave the memory once they are applied and no follower lacks them. The collector need
 *     not copy them, and the heap stays small; a new leader reads from disk what a slow follower lacks
 */
record Tuning(
        int writeWindowBytes,
        boolean spareMessages,
        int commitDelayMicros,
        boolean lazyReports,
        boolean restAlone,
        boolean uncacheSettled) {
    /** Reads the knobs. */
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
