package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.Metrics;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** A condition that etcd's stock alerts or dashboard show, evaluated between two scrapes of one member. */
@SuppressWarnings("ImmutableEnumChecker") // the conditions have no state
enum Symptom {
    LEADER(positive("etcd_server_has_leader")),
    LEADER_CHANGES(rises("etcd_server_leader_changes_seen_total")),
    MEMORY(positive("process_resident_memory_bytes")),
    PEER_BYTES_IN(rises("etcd_network_peer_received_bytes_total")),
    PEER_BYTES_OUT(rises("etcd_network_peer_sent_bytes_total")),
    SEND_FAILURES(rises("etcd_network_peer_sent_failures_total")),
    SLOW_PEERS(slow("etcd_network_peer_round_trip_time_seconds", "", "0.1024")),
    CLIENT_BYTES_IN(rises("etcd_network_client_grpc_received_bytes_total")),
    CLIENT_BYTES_OUT(rises("etcd_network_client_grpc_sent_bytes_total")),
    CALLS(rises("grpc_server_started_total.*unary")),
    FAILED_CALLS(rises("grpc_server_handled_total.*grpc_code=\""
            + "(Unknown|FailedPrecondition|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded)")),
    SLOW_CALLS(slow("grpc_server_handling_seconds", ".*unary", "0.25")),
    ONE_WATCH_STREAM(oneStream("Watch")),
    ONE_LEASE_STREAM(oneStream("Lease")),
    PENDING_PROPOSALS(positive("etcd_server_proposals_pending")),
    FAILED_PROPOSALS(rises("etcd_server_proposals_failed_total")),
    COMMITTED_PROPOSALS(rises("etcd_server_proposals_committed_total")),
    APPLIED_PROPOSALS(rises("etcd_server_proposals_applied_total")),
    FSYNCS(rises("etcd_disk_wal_fsync_duration_seconds_count")),
    SLOW_FSYNCS(slow("etcd_disk_wal_fsync_duration_seconds", "", "0.512")),
    COMMITS(rises("etcd_disk_backend_commit_duration_seconds_count")),
    SLOW_COMMITS(slow("etcd_disk_backend_commit_duration_seconds", "", "0.256")),
    SIZE_AT_QUOTA(fills("etcd_mvcc_db_total_size_in_bytes", 0.95)),
    USE_ABOVE_HALF_OF_QUOTA(fills("etcd_mvcc_db_total_size_in_use_in_bytes", 0.5));

    private final BiPredicate<Metrics, Metrics> condition;

    Symptom(BiPredicate<Metrics, Metrics> condition) {
        this.condition = condition;
    }

    boolean holds(Metrics before, Metrics after) {
        return condition.test(before, after);
    }

    private static BiPredicate<Metrics, Metrics> positive(String series) {
        return (before, after) -> after.sum(series) > 0;
    }

    private static BiPredicate<Metrics, Metrics> rises(String series) {
        return (before, after) -> sum(after, series) > sum(before, series);
    }

    /** Holds if the p99 of the new observations exceeds the bound of a bucket. */
    private static BiPredicate<Metrics, Metrics> slow(String histogram, String labels, String bound) {
        String all = histogram + "_count" + labels;
        String fast = histogram + "_bucket" + labels + ".*le=\"" + bound + "\"";
        return (before, after) -> sum(after, fast) - sum(before, fast) < 0.99 * (sum(after, all) - sum(before, all));
    }

    private static BiPredicate<Metrics, Metrics> oneStream(String service) {
        String labels = ".*etcdserverpb." + service + ".*bidi_stream";
        return (before, after) ->
                sum(after, "grpc_server_started_total" + labels) - sum(after, "grpc_server_handled_total" + labels)
                        == 1;
    }

    private static BiPredicate<Metrics, Metrics> fills(String size, double fraction) {
        return (before, after) -> after.sum(size) > fraction * after.sum("etcd_server_quota_backend_bytes");
    }

    /** Sums the series that begin with a pattern. There may be none, because etcd creates a series on first use. */
    private static double sum(Metrics metrics, String pattern) {
        Pattern series = Pattern.compile(pattern);
        return metrics.lines().stream()
                .filter(line -> series.matcher(line).lookingAt())
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
