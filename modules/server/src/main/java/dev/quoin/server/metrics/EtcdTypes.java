package dev.quoin.server.metrics;

import java.util.List;

/**
 * Corrects the declared type of counters whose names do not end in {@code _total}. The Prometheus library exports such
 * counters as gauges.
 */
final class EtcdTypes {
    private static final List<String> COUNTERS = List.of(
            "etcd_server_health_failures",
            "etcd_server_health_success",
            "etcd_server_learner_promote_failures",
            "etcd_server_learner_promote_successes");

    private EtcdTypes() {}

    /** Rewrites a page in the Prometheus text format. */
    static String in(String page) {
        String right = page;
        for (String counter : COUNTERS) {
            right = right.replace("# TYPE " + counter + " gauge\n", "# TYPE " + counter + " counter\n");
        }
        return right;
    }
}
