package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.MemberChecks;
import dev.quoin.protocol.check.CheckResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Turns the members' failed health checks into symptoms. */
final class CheckRules {
    static final String KIND = "check";

    /** A current result describes its episode, and only a current result makes it ongoing. */
    private static final double CURRENT = 100;

    private CheckRules() {}

    /** Returns the checks that failed during a minute. */
    static List<Symptom> recorded(Slice slice) {
        return slice.minutes().stream()
                .flatMap(minute -> minute.costs().getChecksList().stream())
                .filter(CheckRules::hasFailed)
                .map(result -> symptom(result, slice.startMillis(), 0))
                .toList();
    }

    /** Returns the checks that fail now. */
    static List<Symptom> current(List<MemberChecks> members, long minute) {
        return members.stream()
                .flatMap(member -> member.results().stream())
                .filter(CheckRules::hasFailed)
                .map(result -> symptom(result, minute, CURRENT))
                .toList();
    }

    static boolean isCurrent(Symptom symptom) {
        return symptom.weight() >= CURRENT;
    }

    private static boolean hasFailed(CheckResult result) {
        return result.getSeverity() == CheckResult.Severity.WARNING
                || result.getSeverity() == CheckResult.Severity.ERROR;
    }

    private static Symptom symptom(CheckResult result, long minute, double weight) {
        Map<String, String> subject = new LinkedHashMap<>();
        subject.put("check", result.getId());
        subject.put("subject", result.getSubject());
        return new Symptom(
                KIND,
                subject,
                minute,
                weight + result.getSeverityValue(),
                Display.sentence(result.getSummary()) + " (" + Display.text(result.getId()) + ", "
                        + result.getSeverity().name().toLowerCase(Locale.ROOT) + ")",
                Display.sentence(result.getEvidence()),
                isOngoing -> isOngoing ? Display.sentence(result.getRemedy()) : "None. The check does not fail now.");
    }
}
