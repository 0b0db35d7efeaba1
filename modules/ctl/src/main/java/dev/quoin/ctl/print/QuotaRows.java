package dev.quoin.ctl.print;

import dev.quoin.api.config.ConfigType;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitUsage;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.QuotaUsage;
import java.util.List;
import java.util.function.LongFunction;

/** Builds the rows of the tables of prefix quotas and client limits. */
final class QuotaRows {
    static final List<String> TITLES = List.of("PREFIX", "BYTES", "KEYS", "WRITES/S PER MEMBER", "REJECTED");
    static final List<String> LIMIT_TITLES =
            List.of("CLIENT", "LIMITS PER MEMBER", "UNTIL", "OPEN WATCHES", "DELAYED", "REJECTED");

    private QuotaRows() {}

    static List<String> of(QuotaUsage usage) {
        QuotaRule rule = usage.getRule();
        String bound = usage.getCounting() ? "at least " : "";
        return List.of(
                GoQuote.quote(Bytes.raw(rule.getPrefix())),
                bound + share(usage.getUsedBytes(), rule.getMaxBytes(), ConfigType::bytes),
                bound + share(usage.getUsedKeys(), rule.getMaxKeys(), Long::toString),
                rule.getMaxWritesPerSecond() == 0 ? "unlimited" : Long.toString(rule.getMaxWritesPerSecond()),
                Long.toString(usage.getSpaceRejections() + usage.getRateRejections()));
    }

    static List<String> of(LimitUsage usage) {
        LimitRule rule = usage.getRule();
        return List.of(
                LimitText.target(rule),
                LimitText.limits(rule),
                rule.getExpiresMillis() == 0 ? "no end" : LimitText.end(rule),
                Long.toString(usage.getWatches()),
                Long.toString(usage.getDelayed()),
                Long.toString(usage.getRejected()));
    }

    private static String share(long used, long limit, LongFunction<String> format) {
        return format.apply(used) + (limit == 0 ? "" : " of " + format.apply(limit));
    }
}
