package dev.quoin.ctl.command.diagnose;

import dev.quoin.protocol.cost.CostRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * The normal load, with which a troubled minute is compared.
 *
 * @param recent the calm minutes just before the trouble, or just after it if there are none
 * @param all all calm minutes, except those next to trouble, in which a flood may have begun or ended
 */
record Baseline(List<Slice> recent, List<Slice> all) {
    private static final int RECENT_MINUTES = 5;

    static Baseline of(Slice troubled, List<Slice> calm) {
        List<Slice> before = calm.stream()
                .filter(slice -> slice.startMillis() < troubled.startMillis())
                .toList();
        List<Slice> recent = (before.isEmpty() ? calm : before.reversed())
                .stream().limit(RECENT_MINUTES).toList();
        Set<Long> starts = calm.stream().map(Slice::startMillis).collect(Collectors.toSet());
        return new Baseline(
                recent,
                calm.stream()
                        .filter(slice -> starts.contains(slice.startMillis() + Slice.MINUTE_MILLIS)
                                && (starts.contains(slice.startMillis() - Slice.MINUTE_MILLIS)
                                        || slice.startMillis()
                                                == calm.getFirst().startMillis()))
                        .toList());
    }

    /** Returns the median work of each group in the recent minutes. */
    <K> Map<K, Double> work(Function<CostRow, K> column) {
        Map<K, double[]> works = new HashMap<>();
        for (int i = 0; i < recent.size(); i++) {
            for (Map.Entry<K, Rows> group : recent.get(i).rows().groupBy(column).entrySet()) {
                works.computeIfAbsent(group.getKey(), _ -> new double[recent.size()])[i] =
                        group.getValue().work();
            }
        }
        Map<K, Double> medians = new HashMap<>();
        works.forEach((key, values) -> medians.put(key, Timeline.median(DoubleStream.of(values))));
        return medians;
    }

    /** Returns the highest rate that any calm minute shows without doubt. */
    double peak(ToDoubleFunction<Rows> rate) {
        return Math.max(
                Timeline.median(recent.stream().map(Slice::rows).mapToDouble(rate)),
                all.stream().map(Slice::rows).mapToDouble(rate).max().orElse(0));
    }
}
