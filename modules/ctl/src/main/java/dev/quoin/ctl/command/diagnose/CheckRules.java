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

    private CheckRules() {}

    /** Returns the checks that failed during a minute. */
    static List<Symptom> recorded(Slice slice) {
        return slice.minutes().stream()
                .flatMap(minute -> minute.costs().getChecksList().stream())
                .filter(CheckRules::hasFailed)
                .map(result -> symptom(result, slice.startMillis()))
                .toList();
    }

    /** Returns the checks that fail now. */
    static List<Symptom> current(List<MemberChecks> members, long minute) {
        return members.stream()
                .flatMap(member -> member.results().stream())
                .filter(CheckRules::hasFailed)
                .map(result -> symptom(result, minute))
                .toList();
    }

    private static boolean hasFailed(CheckResult result) {
        return result.getSeverity() == CheckResult.Severity.WARNING
                || result.getSeverity() == CheckResult.Severity.ERROR;
    }

    private static Symptom symptom(CheckResult result, long minute) {
        Map<String, String> subject = new LinkedHashMap<>();
        subject.put("check", result.getId());
        subject.put("subject", result.getSubject());
        return new Symptom(
                KIND,
                subject,
                minute,
                // Of equally severe results, the longest is from the member that knows most.
                result.getSeverityValue() + result.getEvidence().length() / 1e6,
                Display.sentence(result.getSummary()) + " (" + Display.text(result.getId()) + ", "
                        + result.getSeverity().name().toLowerCase(Locale.ROOT) + ")",
                Display.sentence(result.getEvidence()),
                isOngoing -> isOngoing ? Display.sentence(result.getRemedy()) : "None. The check does not fail now.");
    }
}
