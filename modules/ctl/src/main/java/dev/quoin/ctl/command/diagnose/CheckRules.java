package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.CostReader;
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

    /**
     * Returns the members that run, but do not respond to this command. The checks of the others report a member that
     * is down.
     */
    static List<Symptom> silent(List<MemberChecks> members, Timeline timeline, long minute) {
        return members.stream()
                .filter(member -> member.failure().equals(CostReader.SILENT) && hasLivePeerLink(member, timeline))
                .filter(member -> current(members, minute).stream()
                        .noneMatch(
                                check -> check.subject().values().containsAll(List.of("MEMBER_DOWN", member.name()))))
                .map(member -> new Symptom(
                        "silent-member",
                        Map.of("member", member.name()),
                        minute,
                        0,
                        "Member " + member.name() + " does not respond to this client.",
                        "It has recently responded to its peers. Unless it has just stopped, its client port may be at"
                                + " the limit for connections, or be unreachable from here.",
                        _ -> "Read the log of " + member.name()
                                + ". On its machine, diagnose --data-dir shows its checks and clients."))
                .toList();
    }

    private static boolean hasLivePeerLink(MemberChecks member, Timeline timeline) {
        return timeline.slices().stream()
                .filter(slice -> timeline.isPresent(slice.startMillis()))
                .flatMap(slice -> slice.minutes().stream())
                .flatMap(each -> each.vitals().getPeersList().stream())
                .anyMatch(peer -> peer.getPeerId() == member.id());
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
                isOngoing ->
                        isOngoing ? Display.sentence(result.getRemedy()) : "None. No member reports this result now.");
    }
}
