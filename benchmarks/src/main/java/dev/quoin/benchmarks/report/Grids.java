package dev.quoin.benchmarks.report;

import dev.quoin.benchmarks.profile.CpuProfile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The tables of a report. */
final class Grids {
    private static final double MIB = 1 << 20;

    private final Report report;
    private final Summary summary;

    Grids(Report report) {
        this.report = report;
        summary = new Summary(report);
    }

    /** Returns one table per workload and phase. */
    List<Grid> workloads() {
        return summary.titles().stream().map(this::workload).toList();
    }

    private Grid workload(String title) {
        List<String> header = new ArrayList<>(List.of("server"));
        List<Metric> metrics = metrics(title);
        for (Metric metric : metrics) {
            header.add(metric.title());
            if (isCompared(metric)) {
                header.add("×" + report.baseline());
            }
        }
        header.add("errors");
        List<List<String>> rows = summary.servers().stream()
                .filter(server -> !summary.rows(title, server).isEmpty())
                .map(server -> workloadRow(title, server, metrics))
                .toList();
        return new Grid(title, header, rows);
    }

    /**
     * Returns the metrics to show. Background throughput is included only if it was measured for at least one server.
     */
    private List<Metric> metrics(String title) {
        return Arrays.stream(Metric.values())
                .filter(metric -> metric != Metric.BESIDE
                        || summary.servers().stream()
                                .anyMatch(server ->
                                        summary.median(title, server, metric).isPresent()))
                .toList();
    }

    /** Explains how the tables of the workloads combine the rounds. */
    String method() {
        return report.usesSnapshot()
                ? "p99, p99.9 and server CPU time cover all rounds together. Other figures are medians over the rounds."
                : "Medians over the rounds; a ratio is taken within each round.";
    }

    private boolean isCompared(Metric metric) {
        return Verdict.METRICS.contains(metric) && report.servers().size() > 1 && !report.usesSnapshot();
    }

    private List<String> workloadRow(String title, String server, List<Metric> metrics) {
        List<String> row = new ArrayList<>(List.of(server));
        for (Metric metric : metrics) {
            Optional<Median> figure = report.usesSnapshot()
                    ? summary.pooled(title, server, metric)
                    : summary.median(title, server, metric);
            row.add(number(figure, metric.format()));
            if (isCompared(metric)) {
                Optional<Median> ratio = summary.ratio(title, server, metric);
                int rounds = summary.rounds(title, server);
                boolean isNoise = summary.interval(title, server, metric)
                        .filter(Interval::isNoise)
                        .isPresent();
                row.add(Caveats.ratio(number(ratio, "%.2f"), rounds) + (isNoise ? " (" + Verdict.NOISE + ")" : ""));
            }
        }
        boolean unsupported = summary.rows(title, server).stream()
                .anyMatch(r -> !r.unsupported().isEmpty());
        row.add(unsupported ? "not supported" : Long.toString(summary.errors(title, server)));
        return row;
    }

    /** Returns the table of writes and syncs, if they were measured. */
    Optional<Grid> disk() {
        List<List<String>> rows = new ArrayList<>();
        report.disk().stream()
                .collect(Collectors.groupingBy(
                        row -> row.server() + ": " + row.workload(), LinkedHashMap::new, Collectors.toList()))
                .forEach((name, rounds) -> rows.add(List.of(
                        name,
                        disk(rounds, DiskRow::puts, "%,.0f"),
                        disk(rounds, row -> row.writtenBytes() / MIB, "%,.1f"),
                        disk(rounds, DiskRow::logSyncs, "%,.0f"),
                        disk(rounds, DiskRow::storeSyncs, "%,.0f"))));
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(new Grid(
                        "disk activity of one member, with filling and warm-up",
                        List.of("server and workload", "puts", "written MiB", "log syncs", "store syncs"),
                        rows));
    }

    private static String disk(List<DiskRow> rounds, Function<DiskRow, @Nullable Double> value, String format) {
        List<Double> values =
                rounds.stream().map(value).filter(Objects::nonNull).toList();
        return values.isEmpty() ? "" : number(Optional.of(Median.of(values)), format);
    }

    /** Returns the table of idle measurements. */
    Grid states() {
        List<String> header = List.of(
                "server",
                "start ms",
                "restart ms",
                "idle CPU %",
                "resident MiB",
                "proportional MiB",
                "peak MiB",
                "on disk MiB");
        List<List<String>> rows = summary.servers().stream()
                .filter(server -> !summary.states(server).isEmpty())
                .map(this::stateRow)
                .toList();
        return new Grid("at rest, after the load", header, rows);
    }

    private List<String> stateRow(String server) {
        return List.of(
                server,
                state(server, ServerRow::startMillis, "%,.0f"),
                state(server, ServerRow::restartMillis, "%,.0f"),
                state(server, ServerRow::idleCpuPercent, "%.2f"),
                state(server, row -> row.residentBytes() / MIB, "%,.0f"),
                state(server, row -> row.proportionalBytes() / MIB, "%,.0f"),
                state(server, row -> row.peakBytes() / MIB, "%,.0f"),
                state(server, row -> row.diskBytes() / MIB, "%,.0f"));
    }

    private String state(String server, Function<ServerRow, @Nullable Double> value, String format) {
        return number(summary.stateMedian(server, value), format);
    }

    static String number(Optional<Median> median, String format) {
        return median.map(m -> String.format(Locale.ROOT, format, m.value())).orElse("");
    }

    /**
     * Returns a table that breaks down the server's CPU time per request by thread group. Returns empty if the server
     * has fewer than two thread groups.
     */
    Optional<Grid> threads(String title, String server) {
        List<PhaseRow> rows = summary.rows(title, server);
        if (rows.isEmpty() || rows.getFirst().cpuByThread().size() < 2) {
            return Optional.empty();
        }
        PhaseRow first = rows.getFirst();
        List<List<String>> cells = first.cpuByThread().entrySet().stream()
                .map(e -> List.of(e.getKey(), String.format(Locale.ROOT, "%.2f", e.getValue())))
                .toList();
        return Optional.of(new Grid(
                server + ", " + title + ": by thread, first round", List.of("thread", "CPU µs/request"), cells));
    }

    /** Returns the tables for a profile: its layers, its hottest methods and its threads. */
    static List<Grid> profile(CpuProfile profile) {
        return List.of(
                shares(profile.title() + ": layers", "layer", profile.layers()),
                shares(profile.title() + ": the ten hottest methods", "method", profile.frames()),
                shares(profile.title() + ": Java threads", "thread", profile.threads()));
    }

    private static Grid shares(String title, String what, List<CpuProfile.Share> shares) {
        List<List<String>> rows = shares.stream()
                .map(s -> List.of(s.name(), String.format(Locale.ROOT, "%.1f", s.percent())))
                .toList();
        return new Grid(title, List.of(what, "% of samples"), rows);
    }
}
