package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the rounds of a report. Ratios are computed within each round, and their median is then taken over the
 * rounds.
 */
final class Summary {
    /**
     * The rounds of a long run form at least this many batches for the interval of CPU time. A flush that one server
     * runs a round earlier than the other then cancels out, and does not count as noise.
     */
    private static final int MIN_BATCHES = 15;

    private final Report report;
    private final String baseline;

    Summary(Report report) {
        this(report, report.baseline());
    }

    /** Creates a summary whose ratios refer to the given server. */
    Summary(Report report, String baseline) {
        this.baseline = baseline;
        this.report = report;
    }

    /** Returns the titles of the phases (workload name and phase name), in the order in which the phases ran. */
    List<String> titles() {
        Set<String> titles = new LinkedHashSet<>();
        report.phases().forEach(row -> titles.add(row.title()));
        return new ArrayList<>(titles);
    }

    /** Returns the labels of the servers in the report. */
    List<String> servers() {
        return report.servers().stream().map(ServerInfo::label).toList();
    }

    List<PhaseRow> rows(String title, String server) {
        return report.phases().stream()
                .filter(row -> row.title().equals(title) && row.server().equals(server))
                .toList();
    }

    /** Returns the number of rounds in which both the server and the baseline were measured. */
    int rounds(String title, String server) {
        return Math.min(rows(title, server).size(), rows(title, baseline).size());
    }

    /** Returns the number of rounds in the run. */
    long rounds() {
        return report.phases().stream().mapToInt(PhaseRow::round).distinct().count();
    }

    List<ServerRow> states(String server) {
        return report.states().stream()
                .filter(row -> row.server().equals(server))
                .toList();
    }

    Optional<Median> median(String title, String server, Metric metric) {
        List<Double> values = rows(title, server).stream()
                .map(metric::of)
                .filter(Objects::nonNull)
                .toList();
        return values.isEmpty() ? Optional.empty() : Optional.of(Median.of(values));
    }

    /** Returns the median. For CPU time, returns the total without a spread, because it includes rare work. */
    Optional<Median> overall(String title, String server, Metric metric) {
        double total = metric == Metric.SERVER_CPU ? totalCpu(title, server) : Double.NaN;
        return Double.isFinite(total) ? Optional.of(Median.of(List.of(total))) : median(title, server, metric);
    }

    /**
     * Returns the figure that the ranking uses: like {@link #overall}, but tail latencies cover all rounds together.
     */
    Optional<Median> pooled(String title, String server, Metric metric) {
        if (metric != Metric.P99 && metric != Metric.P999) {
            return overall(title, server, metric);
        }
        return PooledLatency.micros(rows(title, server), metric == Metric.P99 ? 99 : 99.9)
                .map(micros -> Median.of(List.of(micros / 1e3)));
    }

    List<Double> stateValues(String server, Function<ServerRow, @Nullable Double> value) {
        return states(server).stream().map(value).filter(Objects::nonNull).toList();
    }

    Optional<Median> stateMedian(String server, Function<ServerRow, @Nullable Double> value) {
        List<Double> values = stateValues(server, value);
        return values.isEmpty() ? Optional.empty() : Optional.of(Median.of(values));
    }

    /**
     * Returns the median of the server's per-round ratios to the baseline. Returns empty if the server is the baseline,
     * or if no round has a value for both the server and the baseline.
     */
    Optional<Median> ratio(String title, String server, Metric metric) {
        List<Double> ratios = pairs(title, server, metric::of).ratios();
        return ratios.isEmpty() ? Optional.empty() : Optional.of(Median.of(ratios));
    }

    /** Returns the confidence interval of the server's ratio to the baseline. Returns empty after a failure. */
    Optional<Interval> interval(String title, String server, Metric metric) {
        if (errors(title, server) + errors(title, baseline) > 0 || wasDropped(server) || wasDropped(baseline)) {
            return Optional.empty();
        }
        if (metric != Metric.SERVER_CPU) {
            return Interval.of(pairs(title, server, metric::of).ratios());
        }
        Pairs pairs = pairs(title, server, this::weightedCpu);
        return Interval.ofMeans(batchSums(pairs.values()), batchSums(pairs.bases()));
    }

    /**
     * Scales a round's deviation from {@link #totalCpu} by its share of the requests. The mean of these values is that
     * total, so a stalled round with few requests does not count too much.
     */
    private @Nullable Double weightedCpu(PhaseRow row) {
        Double cpu = row.serverCpuMicros();
        if (cpu == null) {
            return null;
        }
        double total = totalCpu(row.title(), row.server());
        double usual = rows(row.title(), row.server()).stream()
                .mapToLong(PhaseRow::requests)
                .average()
                .orElseThrow();
        return total + (cpu - total) * (double) row.requests() / usual;
    }

    private static List<Double> batchSums(List<Double> values) {
        int count = values.size();
        int batches = count / Math.max(1, count / MIN_BATCHES);
        return IntStream.range(0, batches)
                .mapToObj(i -> values.subList(i * count / batches, (i + 1) * count / batches))
                .map(batch -> Interval.mean(batch) * batch.size())
                .toList();
    }

    /** The values of a server and of the baseline, in the rounds that have both. */
    private record Pairs(List<Double> values, List<Double> bases) {
        List<Double> ratios() {
            return IntStream.range(0, values.size())
                    .mapToObj(i -> values.get(i) / bases.get(i))
                    .toList();
        }
    }

    private Pairs pairs(String title, String server, Function<PhaseRow, @Nullable Double> figure) {
        Pairs pairs = new Pairs(new ArrayList<>(), new ArrayList<>());
        if (server.equals(baseline)) {
            return pairs;
        }
        for (PhaseRow row : rows(title, server)) {
            Double value = figure.apply(row);
            Double base = rows(title, baseline).stream()
                    .filter(other -> other.round() == row.round())
                    .map(other -> figure.apply(other))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
            if (value != null && base != null && base > 0) {
                pairs.values().add(value);
                pairs.bases().add(base);
            }
        }
        return pairs;
    }

    boolean wasDropped(String server) {
        return report.failures().contains(new Failure(server, Failure.Stage.RUN));
    }

    long errors(String title, String server) {
        return rows(title, server).stream().mapToLong(PhaseRow::errors).sum();
    }

    /**
     * Returns the CPU time per request over all rounds, or NaN if it is unknown. Unlike a median or a geometric mean,
     * it gives rare background work its full weight.
     */
    double totalCpu(String title, String server) {
        double micros = 0;
        double requests = 0;
        for (PhaseRow row : rows(title, server)) {
            Double cpu = row.serverCpuMicros();
            if (cpu != null) {
                micros += cpu * (double) row.requests();
                requests += (double) row.requests();
            }
        }
        return micros / requests;
    }
}
