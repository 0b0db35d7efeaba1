package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.proc.ThreadGroups;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/** Tracks the JIT compilers of several servers during the warm-up. */
final class CompilerActivity {
    /** Compilation comes in bursts, so a single quiet turn proves little. */
    private static final int TURNS = 5;

    private static final double QUIET_SHARE = 0.02;

    private final Map<String, Deque<Map<String, Long>>> readings = new LinkedHashMap<>();

    /** Adds a server's cumulative CPU time by thread group after a turn. Ignores a server without compiler threads. */
    void add(String server, Map<String, Long> cpuByThread) {
        if (ThreadGroups.compilerShare(cpuByThread) > 0) {
            Deque<Map<String, Long>> recent = readings.computeIfAbsent(server, _ -> new ArrayDeque<>());
            recent.addLast(cpuByThread);
            if (recent.size() > TURNS + 1) {
                recent.removeFirst();
            }
        }
    }

    /** Returns true if the compilers used less than 2% of each server's CPU time in its last five turns. */
    boolean isQuiet() {
        for (Deque<Map<String, Long>> recent : readings.values()) {
            double share = ThreadGroups.compilerShare(ThreadGroups.used(recent.getFirst(), recent.getLast()));
            if (recent.size() <= TURNS || share >= QUIET_SHARE) {
                return false;
            }
        }
        return true;
    }
}
