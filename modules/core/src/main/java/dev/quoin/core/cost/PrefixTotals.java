package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.cost.CostTable.PrefixTotal;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The counters of the prefix metrics, whose prefixes have up to two path segments. The counters run since the start,
 * but the prefixes are chosen by the last two minutes, so that a new flood appears on an old member. Not thread-safe.
 */
final class PrefixTotals {
    private static final Set<String> METHODS = Stream.of(
                    EtcdMethods.KV_RANGE,
                    EtcdMethods.KV_RANGE_STREAM,
                    EtcdMethods.KV_PUT,
                    EtcdMethods.KV_DELETE_RANGE,
                    EtcdMethods.KV_TXN)
            .map(CostKey::methodName)
            .collect(Collectors.toUnmodifiableSet());
    private static final PrefixTotal NOTHING = new PrefixTotal(0, 0);

    private final int shown;
    private final HeavyRows sinceStart = new HeavyRows(Grouping.PREFIX);
    private HeavyRows thisMinute = new HeavyRows(Grouping.PREFIX);
    private HeavyRows lastMinute = new HeavyRows(Grouping.PREFIX);

    PrefixTotals(int shown) {
        this.shown = shown;
    }

    void add(CostKey key, Tally tally) {
        if (shown > 0 && METHODS.contains(key.method())) {
            String prefix = key.prefix();
            int second = prefix.indexOf('/', prefix.indexOf('/', 1) + 1);
            CostKey row = new CostKey("", "", "", second < 0 ? prefix : prefix.substring(0, second + 1));
            sinceStart.add(row, tally);
            thisMinute.add(row, tally);
        }
    }

    void endMinute() {
        lastMinute = thisMinute;
        thisMinute = new HeavyRows(Grouping.PREFIX);
    }

    /** Takes prefixes in turn from the rankings by bytes and by requests. */
    Map<String, PrefixTotal> busiest() {
        Map<String, PrefixTotal> totals = sum(sinceStart);
        Map<String, PrefixTotal> recent = sum(lastMinute, thisMinute);
        List<List<String>> rankings =
                List.of(rank(totals, recent, PrefixTotal::bytes), rank(totals, recent, PrefixTotal::requests));
        Map<String, PrefixTotal> busiest = new LinkedHashMap<>();
        for (int i = 0; i < 2 * totals.size() && busiest.size() < shown; i++) {
            String prefix = rankings.get(i % 2).get(i / 2);
            busiest.put(prefix, totals.getOrDefault(prefix, NOTHING));
        }
        return busiest;
    }

    private static List<String> rank(
            Map<String, PrefixTotal> totals, Map<String, PrefixTotal> recent, ToLongFunction<PrefixTotal> measure) {
        return totals.keySet().stream()
                .sorted(Comparator.comparingLong((String key) -> measure.applyAsLong(recent.getOrDefault(key, NOTHING)))
                        .thenComparingLong(key -> measure.applyAsLong(totals.getOrDefault(key, NOTHING)))
                        .reversed())
                .toList();
    }

    /** Sums the rows by label. Prefixes that are not valid UTF-8 can have the same label. */
    private static Map<String, PrefixTotal> sum(HeavyRows... summaries) {
        Map<String, PrefixTotal> sums = new HashMap<>();
        for (HeavyRows rows : summaries) {
            rows.forEach((key, tally) -> sums.merge(
                    new String(key.prefix().getBytes(ISO_8859_1), UTF_8),
                    new PrefixTotal(
                            tally.get(Measure.CALLS),
                            tally.get(Measure.REQUEST_BYTES) + tally.get(Measure.RESPONSE_BYTES)),
                    (a, b) -> new PrefixTotal(a.requests() + b.requests(), a.bytes() + b.bytes())));
        }
        return sums;
    }
}
