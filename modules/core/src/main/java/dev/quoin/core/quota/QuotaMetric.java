package dev.quoin.core.quota;

import dev.quoin.protocol.quota.QuotaUsage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A metric with one series for each rule. The launcher exports these metrics, because the host's meters cannot remove
 * the series of a removed rule.
 *
 * @param name ends in {@code _total} for a counter
 * @param help the description
 * @param values returns the current values by the label {@code prefix}; thread-safe
 */
public record QuotaMetric(String name, String help, Supplier<Map<String, Double>> values) {
    /** Returns all metrics of the quotas. */
    public static List<QuotaMetric> all(PrefixQuotas quotas) {
        return List.of(
                of(quotas, "used_bytes", "Size of all versions of the keys.", QuotaUsage::getUsedBytes),
                of(quotas, "used_keys", "Number of keys.", QuotaUsage::getUsedKeys),
                of(
                        quotas,
                        "max_bytes",
                        "Limit for the size, or 0.",
                        q -> q.getRule().getMaxBytes()),
                of(
                        quotas,
                        "max_keys",
                        "Limit for the number of keys, or 0.",
                        q -> q.getRule().getMaxKeys()),
                of(
                        quotas,
                        "max_writes_per_second",
                        "Limit for the puts per second on each member, or 0.",
                        q -> q.getRule().getMaxWritesPerSecond()),
                of(quotas, "writes_total", "Puts that this member has accepted.", QuotaUsage::getWrites),
                of(
                        quotas,
                        "space_rejections_total",
                        "Requests rejected because of the limit for bytes or keys.",
                        QuotaUsage::getSpaceRejections),
                of(
                        quotas,
                        "rate_rejections_total",
                        "Requests rejected because of the limit for writes per second.",
                        QuotaUsage::getRateRejections));
    }

    private static QuotaMetric of(PrefixQuotas quotas, String name, String help, ToLongFunction<QuotaUsage> figure) {
        return new QuotaMetric("quoin_prefix_quota_" + name, help, () -> {
            Map<String, Double> values = new LinkedHashMap<>();
            for (QuotaUsage quota : quotas.report().getQuotasList()) {
                values.put(StoredRules.name(quota.getRule().getPrefix()), (double) figure.applyAsLong(quota));
            }
            return values;
        });
    }

    public boolean isCounter() {
        return name.endsWith("_total");
    }
}
