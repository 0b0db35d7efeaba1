package dev.quoin.ctl.command.view;

import dev.quoin.cli.text.HumanBytes;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.view.Sample.MemberSample;
import dev.quoin.protocol.rpc.StatusResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the output of {@code top}. Rates are computed from the difference between two samples. */
final class TopScreen {
    private static final String ROW = "%-14s %-24s %-9s %-8s %9s %7s %9s %9s %8s  %s";

    private TopScreen() {}

    static List<String> lines(Sample before, Sample now, List<String> costs) {
        double seconds = seconds(before, now);
        List<String> lines = new ArrayList<>();
        long answering =
                now.members().stream().filter(each -> each.status() != null).count();
        lines.add(String.format(
                Locale.ROOT,
                "members %d of %d   revision %d   writes %.1f/s   entries %.1f/s   read %s",
                answering,
                now.members().size(),
                now.revision(),
                (now.revision() - before.revision()) / seconds,
                (now.highestIndex() - before.highestIndex()) / seconds,
                now.readMillis() < 0 ? "failed" : String.format(Locale.ROOT, "%.1f ms", now.readMillis())));
        lines.add("alarms  " + (now.alarms().isEmpty() ? "none" : String.join(", ", now.alarms())));
        lines.add("");
        lines.add(String.format(
                Locale.ROOT,
                ROW,
                "NAME",
                "ENDPOINT",
                "ROLE",
                "VERSION",
                "INDEX",
                "LAG",
                "SIZE",
                "IN USE",
                "LATENCY",
                ""));
        now.members().forEach(member -> lines.add(row(now, member)));
        if (!costs.isEmpty()) {
            lines.add("");
            lines.addAll(costs);
        }
        return lines.stream().map(String::stripTrailing).toList();
    }

    private static double seconds(Sample before, Sample now) {
        return Math.max(0.001, (now.nanos() - before.nanos()) / 1e9);
    }

    /** Returns the same facts for JSON. */
    static Map<String, Object> fields(Sample before, Sample now) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("revision", now.revision());
        fields.put("writes_per_second", (now.revision() - before.revision()) / seconds(before, now));
        fields.put("entries_per_second", (now.highestIndex() - before.highestIndex()) / seconds(before, now));
        if (now.readMillis() >= 0) {
            fields.put("read_millis", now.readMillis());
        }
        fields.put("alarms", now.alarms());
        fields.put(
                "members",
                now.members().stream().map(member -> fields(now, member)).toList());
        return fields;
    }

    private static Map<String, Object> fields(Sample now, MemberSample member) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", Display.text(member.name()));
        fields.put("endpoint", Display.text(member.endpoint()));
        fields.put("role", role(member));
        StatusResponse status = member.status();
        if (status != null) {
            fields.put("version", status.getVersion());
            fields.put("index", status.getRaftAppliedIndex());
            fields.put("lag", now.highestIndex() - status.getRaftAppliedIndex());
            fields.put("size_bytes", status.getDbSize());
            fields.put("in_use_bytes", status.getDbSizeInUse());
            fields.put("latency_millis", member.millis());
        }
        fields.put("errors", status == null ? List.of(member.error()) : status.getErrorsList());
        return fields;
    }

    private static String role(MemberSample member) {
        StatusResponse status = member.status();
        if (status == null) {
            return member.started() ? "down" : "unstarted";
        }
        return status.getLeader() == status.getHeader().getMemberId()
                ? "leader"
                : status.getIsLearner() ? "learner" : "follower";
    }

    private static String row(Sample now, MemberSample member) {
        StatusResponse status = member.status();
        String name = Display.text(member.name());
        String role = role(member);
        if (status == null) {
            return String.format(
                    Locale.ROOT, ROW, name, member.endpoint(), role, "", "", "", "", "", "", member.error());
        }
        return String.format(
                Locale.ROOT,
                ROW,
                name,
                member.endpoint(),
                role,
                status.getVersion(),
                status.getRaftAppliedIndex(),
                now.highestIndex() - status.getRaftAppliedIndex(),
                HumanBytes.format(status.getDbSize()),
                HumanBytes.format(status.getDbSizeInUse()),
                String.format(Locale.ROOT, "%.1f ms", member.millis()),
                String.join(", ", status.getErrorsList()));
    }
}
