package dev.quoin.benchmarks.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings that all trials of a run share.
 *
 * @param pods the number of stored pods, or null to derive it from the number of nodes
 * @param historyGigabytes the history to load, or null for the writes of one compaction interval
 * @param singleWrites whether loading uses one guarded transaction per write
 * @param turn how long a server gets the load while the others wait, if several run at once
 * @param together whether all servers get the load at the same time; with turns, only during the warm-up
 * @param routes the routes of successive turns
 * @param watchRoute the members that serve the watches, chosen before the warm-up
 * @param compactEvery the compaction interval, or zero for no compactions
 * @param listEvery the interval between full lists, or zero for no lists
 * @param prefix the command that runs each member, or an empty list
 * @param databases the data directories of PostgreSQL, by the label of the server that uses them
 * @param folder the parent of the data directories
 * @param stopAtFailure whether a trial ends as soon as it is clear that the server does not hold the cluster
 */
public record Settings(
        int members,
        @Nullable Integer pods,
        @Nullable Double historyGigabytes,
        boolean incompressible,
        boolean singleWrites,
        Duration warmUp,
        Duration duration,
        Duration turn,
        boolean together,
        List<Route> routes,
        Route watchRoute,
        Duration compactEvery,
        Duration listEvery,
        int pageSize,
        List<String> prefix,
        Map<String, List<Path>> databases,
        Path folder,
        boolean keepData,
        boolean stopAtFailure) {
    /** Returns true if the counters of the disk and the load generator include the loads of other servers. */
    boolean measuresTogether() {
        return together && turn.isZero();
    }

    Timing timing() {
        return new Timing(warmUp, duration, compactEvery, listEvery, pageSize, historyGigabytes == null);
    }
}
