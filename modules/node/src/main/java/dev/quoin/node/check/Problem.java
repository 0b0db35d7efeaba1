package dev.quoin.node.check;

import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.check.CheckResult.Severity;

/** A failed result of a check. The components are those of {@link CheckResult}. */
record Problem(Severity severity, String subject, String summary, String evidence, String remedy) {
    static Problem warning(String subject, String summary, String evidence, String remedy) {
        return new Problem(Severity.WARNING, subject, summary, evidence, remedy);
    }

    static Problem error(String subject, String summary, String evidence, String remedy) {
        return new Problem(Severity.ERROR, subject, summary, evidence, remedy);
    }

    Problem asErrorIf(boolean isError) {
        return isError ? error(subject, summary, evidence, remedy) : this;
    }

    CheckResult toResult(NamedCheck check) {
        return CheckResult.newBuilder()
                .setId(check.name())
                .setSubject(subject)
                .setSeverity(severity)
                .setSummary(summary)
                .setEvidence(evidence)
                .setRemedy(remedy)
                .build();
    }
}
