package dev.quoin.server.node;

import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.core.cost.CostTable;
import dev.quoin.core.cost.CostTable.PrefixTotal;
import dev.quoin.core.quota.QuotaMetric;
import dev.quoin.server.config.FeatureGates;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.data.DamagedFiles;
import dev.quoin.server.metrics.PrometheusMeters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Registers the metrics whose values are available only to the code that assembles the node. */
final class ServerMetrics {
    private ServerMetrics() {}

    static void prefixes(PrometheusMeters meters, CostTable costs) {
        meters.changing(
                "quoin_key_prefix_requests_total",
                "Requests for keys with the busiest prefixes.",
                "prefix",
                () -> values(costs, PrefixTotal::requests));
        meters.changing(
                "quoin_key_prefix_bytes_total",
                "Bytes of requests for keys with the busiest prefixes, and of their responses.",
                "prefix",
                () -> values(costs, PrefixTotal::bytes));
    }

    private static Map<String, Double> values(CostTable costs, ToLongFunction<PrefixTotal> figure) {
        Map<String, Double> values = new LinkedHashMap<>();
        costs.busiestPrefixes().forEach((prefix, total) -> values.put(prefix, (double) figure.applyAsLong(total)));
        return values;
    }

    static void quotas(PrometheusMeters meters, List<QuotaMetric> metrics) {
        for (QuotaMetric metric : metrics) {
            if (metric.isCounter()) {
                meters.changing(metric.name(), metric.help(), "prefix", metric.values());
            } else {
                meters.changingGauge(metric.name(), metric.help(), "prefix", metric.values());
            }
        }
    }

    /** Exports the state of every feature gate, as etcd does. */
    static void features(PrometheusMeters meters, ConfigValues values) {
        FeatureGates gates = FeatureGates.parse(values.text("feature-gates"));
        FeatureGates.all()
                .forEach((name, stage) -> meters.gauge(
                        "etcd_server_feature_enabled",
                        "Whether or not a feature is enabled. 1 is enabled, 0 is not.",
                        () -> gates.isOn(name) ? 1 : 0,
                        new Label("name", name),
                        new Label("stage", stage)));
    }

    /** Registers the number of repairs whose old files are still in the data directory. */
    static void damagedCopies(Meters meters, NodeOptions.Identity identity) {
        DamagedFiles files = new DamagedFiles(identity.dataDir(), identity.walDir());
        // Count once, because a scrape must not wait for the disk.
        meters.gauge("quoin_repair_kept_copies", "Damaged copies in the data directory when this member started.")
                .set((double) files.keptCount());
    }
}
