package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The results of {@code bench sustained}.
 *
 * @param periods the consecutive periods of each server
 * @param totals one row for each server that finished, which covers all of its periods
 */
public record SustainedReport(
        String command, Map<String, String> machine, List<ServerInfo> servers, List<Row> periods, List<Row> totals) {
    private static final double MIB = 1 << 20;

    /**
     * The figures of a time span. CPU time and sizes are sums over the members.
     *
     * @param endSeconds the time since the end of the warm-up
     * @param residentBytes the resident size at the end, which includes mapped files
     * @param diskBytes the size of the data directories at the end
     * @param storeBytes the part of {@code diskBytes} without logs and reserved space
     */
    public record Row(
            String server,
            double endSeconds,
            double requestsPerSecond,
            double p99Micros,
            double maxMicros,
            double serverCpuMicros,
            double writtenBytesPerRequest,
            long residentBytes,
            long diskBytes,
            long storeBytes,
            long errors) {}

    /** Returns the tables as plain text. */
    public String text() {
        List<Grid> tables = new ArrayList<>(List.of(table("each period", periods), table("whole run", totals)));
        if (totals.size() > 1) {
            tables.add(ratios());
        }
        return TerminalReport.text(tables);
    }

    private static Grid table(String title, List<Row> rows) {
        List<String> header = List.of(
                "server",
                "until s",
                "updates/s",
                "p99 ms",
                "max ms",
                "CPU µs/update",
                "written B/update",
                "resident MiB",
                "on disk MiB",
                "store MiB",
                "errors");
        return new Grid(title, header, rows.stream().map(SustainedReport::cells).toList());
    }

    private static List<String> cells(Row row) {
        return List.of(
                row.server(),
                number("%,.0f", row.endSeconds()),
                number("%,.0f", row.requestsPerSecond()),
                number("%,.1f", row.p99Micros() / 1e3),
                number("%,.0f", row.maxMicros() / 1e3),
                number("%,.1f", row.serverCpuMicros()),
                number("%,.0f", row.writtenBytesPerRequest()),
                number("%,.0f", row.residentBytes() / MIB),
                number("%,.0f", row.diskBytes() / MIB),
                number("%,.0f", row.storeBytes() / MIB),
                Long.toString(row.errors()));
    }

    private Grid ratios() {
        Row base = totals.getFirst();
        return new Grid(
                "ratios to " + base.server() + " (" + Caveats.ONE_ROUND + ")",
                List.of("server", "updates/s", "p99", "CPU/update", "written/update"),
                totals.stream()
                        .skip(1)
                        .map(row -> List.of(
                                row.server(),
                                number("%.2f", row.requestsPerSecond() / base.requestsPerSecond()),
                                number("%.2f", row.p99Micros() / base.p99Micros()),
                                number("%.2f", row.serverCpuMicros() / base.serverCpuMicros()),
                                number("%.2f", row.writtenBytesPerRequest() / base.writtenBytesPerRequest())))
                        .toList());
    }

    private static String number(String format, double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, format, value) : "";
    }
}
