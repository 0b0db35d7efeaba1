package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.ctl.command.cost.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The findings for a cluster, as text and as JSON. */
final class Diagnosis {
    /** With {@code --at}, findings this close to the time are shown, because an operator rarely knows it exactly. */
    private static final long NEAR_MILLIS = 5 * Slice.MINUTE_MILLIS;

    private static final int MAX_PERIODS = 4;
    private static final int LINE_WIDTH = 110;

    private final List<MemberCosts> members;
    private final Map<String, List<String>> errors;
    private final @Nullable Instant at;
    private final Timeline timeline;
    private final Latencies latencies;
    private final List<Finding> findings = new ArrayList<>();

    /**
     * Applies all rules.
     *
     * @param errors the errors in the status of each member that has any, such as alarms, by member name
     * @param at the time of interest, or null for all retained minutes
     */
    Diagnosis(List<MemberCosts> members, Map<String, List<String>> errors, @Nullable Instant at) {
        this.members = members;
        this.errors = errors;
        this.at = at;
        timeline = Timeline.of(members);
        latencies = new Latencies(timeline);
        if (!timeline.slices().isEmpty()) {
            findings.addAll(ClientRules.find(timeline));
            findings.addAll(MemberRules.find(timeline));
            findings.addAll(StoreRules.find(timeline));
            latencies.unexplained(findings).ifPresent(findings::add);
        }
        findings.removeIf(finding -> at != null && !finding.isNear(at.toEpochMilli(), NEAR_MILLIS));
        findings.sort(
                Comparator.comparing((Finding finding) -> finding.minutes().getFirst())
                        .thenComparing(Finding::summary));
    }

    /** Returns true if any member has data for the time of interest. */
    boolean hasData() {
        Instant time = at;
        return timeline.slices().stream()
                .anyMatch(slice -> time == null || Math.abs(slice.startMillis() - time.toEpochMilli()) <= NEAR_MILLIS);
    }

    private boolean isOngoing(Finding finding) {
        // Open watches and leases are counted at each query, so the current minute suffices.
        boolean isExact =
                finding.kind().equals(Load.WATCHES.kind) || finding.kind().equals(Load.LEASES.kind);
        long present = isExact ? timeline.slices().getLast().startMillis() : timeline.presentMillis();
        return finding.minutes().getLast() >= present;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(coverage());
        lines.addAll(MemberCosts.failureLines(members));
        errors.forEach((name, texts) -> lines.add("Member " + name + " now reports: " + String.join(", ", texts)));
        if (!hasData()) {
            lines.add("Diagnose cannot tell, because no member has data for that time.");
            return lines;
        }
        if (at == null) {
            section(lines, "NOW", finding -> !finding.isSteady() && isOngoing(finding));
            section(lines, "EARLIER", finding -> !finding.isSteady() && !isOngoing(finding));
        } else {
            section(lines, "AROUND " + Times.minute(at.toEpochMilli()), finding -> !finding.isSteady());
        }
        section(lines, "STEADY, AND POSSIBLY NORMAL", Finding::isSteady);
        if (findings.stream().allMatch(Finding::isSteady)) {
            lines.add("");
            lines.add("No client, disk, link or process of the asked members stood out.");
            lines.add("If clients have trouble, diagnose cannot tell why. Next: quoinctl top --by=all");
        }
        return lines;
    }

    private List<String> coverage() {
        List<MemberCosts> asked =
                members.stream().filter(member -> !member.minutes().isEmpty()).toList();
        if (asked.isEmpty()) {
            return List.of();
        }
        long first = timeline.slices().getFirst().startMillis();
        List<String> lines = new ArrayList<>();
        lines.add("Checked " + asked.stream().map(MemberCosts::name).collect(Collectors.joining(", ")) + " from "
                + Times.minute(first) + " to "
                + Times.minute(timeline.slices().getLast().startMillis())
                + ". Times are in UTC.");
        for (MemberCosts member : asked) {
            long start = MemberCosts.clockMinute(member.minutes().getFirst());
            if (start > first + Slice.MINUTE_MILLIS) {
                lines.add("Member " + member.name() + " started at " + Times.minute(start)
                        + ", and has no earlier data.");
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
            wrap(lines, "  Evidence: ", evidence(finding));
            lines.add("  Next:     " + finding.next());
        }
    }

    private String evidence(Finding finding) {
        return finding.evidence() + (finding.isSteady() ? "" : latencies.effect(finding.peakMillis()));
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
        List<Finding.Period> periods = finding.periods();
        long now = timeline.slices().getLast().startMillis();
        List<String> texts = new ArrayList<>();
        for (Finding.Period period : periods) {
            boolean lasts = period.toMillis() > now;
            texts.add(Times.minute(period.fromMillis()) + " to " + (lasts ? "now" : Times.minute(period.toMillis())));
        }
        if (texts.size() > MAX_PERIODS) {
            texts = List.of(texts.getFirst(), texts.size() - 2 + " more times", texts.getLast());
        }
        long minutesAgo = (now - periods.getLast().toMillis()) / Slice.MINUTE_MILLIS;
        return String.join(", ", texts) + (minutesAgo > 1 ? " (ended " + minutesAgo + " minutes ago)" : "");
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!timeline.slices().isEmpty()) {
            fields.put("from", Times.rfc3339(timeline.slices().getFirst().startMillis()));
            fields.put("to", Times.rfc3339(timeline.slices().getLast().startMillis()));
        }
        fields.put("unasked_members", MemberCosts.failures(members));
        fields.put("member_errors", errors);
        fields.put("findings", findings.stream().map(this::fields).toList());
        return fields;
    }

    private Map<String, Object> fields(Finding finding) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", finding.kind());
        fields.putAll(finding.subject());
        fields.put("ongoing", isOngoing(finding));
        fields.put("steady", finding.isSteady());
        fields.put(
                "periods",
                finding.periods().stream()
                        .map(period -> List.of(Times.rfc3339(period.fromMillis()), Times.rfc3339(period.toMillis())))
                        .toList());
        fields.put("summary", finding.summary());
        fields.put("evidence", evidence(finding));
        fields.put("next", finding.next());
        return fields;
    }
}
