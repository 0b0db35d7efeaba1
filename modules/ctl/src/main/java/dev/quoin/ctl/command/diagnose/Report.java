package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.protocol.cost.CostRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a diagnosis as text and as JSON. */
final class Report {
    /** With {@code --at}, findings this close to the time are shown, because an operator rarely knows it exactly. */
    private static final long NEAR_MILLIS = 5 * Slice.MINUTE_MILLIS;

    private static final int LINE_WIDTH = 110;
    private static final int HEAVIEST_CLIENTS = 3;

    private final List<MemberCosts> members;
    private final Map<String, List<String>> errors;
    private final @Nullable Instant at;
    private final Timeline timeline;
    private final List<Finding> findings;

    /**
     * Selects the findings to show.
     *
     * @param errors the errors in the status of each member that has no checks, such as alarms, by member name
     * @param at the time of interest, or null for all retained minutes
     */
    Report(Diagnosis diagnosis, List<MemberCosts> members, Map<String, List<String>> errors, @Nullable Instant at) {
        this.members = members;
        this.errors = errors;
        this.at = at;
        timeline = diagnosis.timeline();
        findings = diagnosis.findings().stream()
                .filter(finding -> at == null || finding.isNear(at.toEpochMilli(), NEAR_MILLIS))
                .toList();
    }

    /** Returns true if any member has data for the time of interest. */
    boolean hasData() {
        Instant time = at;
        return timeline.slices().stream()
                .anyMatch(slice -> time == null || Math.abs(slice.startMillis() - time.toEpochMilli()) <= NEAR_MILLIS);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(coverage());
        lines.addAll(MemberCosts.failureLines(members));
        errors.forEach((name, texts) -> lines.add("Member " + name + " now reports: " + String.join(", ", texts)));
        if (at == null) {
            section(lines, "NOW", Finding::isOngoing);
            section(lines, "EARLIER", finding -> !finding.isOngoing());
        } else {
            section(lines, "AROUND " + Times.minute(at.toEpochMilli()), _ -> true);
        }
        if (!hasData()) {
            lines.add("Diagnose cannot tell, because no member has data for that time.");
        } else if (findings.isEmpty()) {
            lines.add("");
            lines.add(
                    "Nothing suffered on the asked members: no slow or failing calls, failed checks, leaks or lost keys.");
            Slice slice = shownSlice();
            List<Rows> heaviest = heaviestClients(slice);
            if (!heaviest.isEmpty()) {
                lines.addAll(List.of("", "The heaviest clients at " + slice.time() + ", for information:"));
                heaviest.forEach(rows -> wrap(lines, "- ", describe(rows)));
            }
        }
        return lines;
    }

    /** Returns the minute of interest, or else the last one that says enough. There must be a slice. */
    private Slice shownSlice() {
        long time = at != null ? at.toEpochMilli() : timeline.nowMillis() - Slice.MINUTE_MILLIS / 4;
        return timeline.slices().stream()
                .min(Comparator.comparingLong(slice -> Math.abs(slice.startMillis() + Slice.MINUTE_MILLIS / 2 - time)))
                .orElseThrow();
    }

    private static List<Rows> heaviestClients(Slice slice) {
        return slice.rows().groupBy(Party::owner).values().stream()
                .sorted(Comparator.comparingDouble(Rows::work).reversed())
                .limit(HEAVIEST_CLIENTS)
                .map(rows -> rows.heaviest(CostRow::getMethod, Work::seconds))
                .toList();
    }

    private static String describe(Rows rows) {
        return Party.of(rows, Work::seconds).describe() + Rows.under(rows.mainPrefix(Work::seconds)) + ": "
                + rows.describe() + ".";
    }

    private List<String> coverage() {
        List<MemberCosts> asked =
                members.stream().filter(member -> !member.minutes().isEmpty()).toList();
        if (asked.isEmpty()) {
            return List.of();
        }
        Slice first = timeline.slices().getFirst();
        List<String> lines = new ArrayList<>();
        lines.add("Checked " + asked.stream().map(MemberCosts::name).collect(Collectors.joining(", ")) + " from "
                + first.time() + " to " + timeline.slices().getLast().time() + ". Times are in UTC.");
        for (MemberCosts member : asked) {
            long start = MemberCosts.clockMinute(member.minutes().getFirst());
            if (start > first.startMillis() + Slice.MINUTE_MILLIS) {
                lines.add("Member " + member.name() + " has no data before " + Times.minute(start) + ".");
            }
        }
        return List.copyOf(lines);
    }

    private void section(List<String> lines, String title, Predicate<Finding> belongs) {
        List<Finding> shown = findings.stream().filter(belongs).toList();
        if (!shown.isEmpty()) {
            lines.addAll(List.of("", title));
        }
        for (Finding finding : shown) {
            lines.add("");
            wrap(lines, "* ", finding.summary());
            wrap(lines, "  When:     ", when(finding));
            wrap(lines, "  Evidence: ", finding.evidence());
            lines.add("  Next:     " + finding.next());
        }
    }

    private static void wrap(List<String> lines, String label, String text) {
        StringBuilder line = new StringBuilder(label);
        for (String word : text.split(" ", -1)) {
            if (line.length() > label.length() && line.length() + word.length() > LINE_WIDTH) {
                lines.add(line.toString().stripTrailing());
                line = new StringBuilder(" ".repeat(label.length()));
            }
            line.append(word).append(' ');
        }
        lines.add(line.toString().stripTrailing());
    }

    private String when(Finding finding) {
        long minutesAgo = (timeline.nowMillis() - finding.toMillis()) / Slice.MINUTE_MILLIS;
        return Times.minute(finding.fromMillis()) + " to "
                + (finding.toMillis() > timeline.nowMillis() ? "now" : Times.minute(finding.toMillis()))
                + (minutesAgo > 1 ? " (ended " + minutesAgo + " minutes ago)" : "");
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!timeline.slices().isEmpty()) {
            fields.put("from", Times.rfc3339(timeline.slices().getFirst().startMillis()));
            fields.put("to", Times.rfc3339(timeline.slices().getLast().startMillis()));
            fields.put(
                    "heaviest_clients",
                    heaviestClients(shownSlice()).stream().map(Report::describe).toList());
        }
        fields.put("unasked_members", MemberCosts.failures(members));
        fields.put("member_errors", errors);
        fields.put("findings", findings.stream().map(Report::fields).toList());
        return fields;
    }

    private static Map<String, Object> fields(Finding finding) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", finding.kind());
        fields.putAll(finding.subject());
        fields.put("ongoing", finding.isOngoing());
        fields.put("periods", List.of(List.of(Times.rfc3339(finding.fromMillis()), Times.rfc3339(finding.toMillis()))));
        fields.put("summary", finding.summary());
        fields.put("evidence", finding.evidence());
        fields.put("next", finding.next());
        return fields;
    }
}
