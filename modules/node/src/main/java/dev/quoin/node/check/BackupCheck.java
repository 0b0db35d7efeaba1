package dev.quoin.node.check;

import dev.quoin.backup.upload.BackupFault;
import java.util.List;
import java.util.Locale;

/** Reports the faults of this member's continuous backup. */
final class BackupCheck implements Check {
    private static final String REMEDY = "Check that the member can reach and write the archive of --backup-url, and"
            + " that the archive has free space. The member retries by itself.";

    private final MemberFacts facts;

    BackupCheck(MemberFacts facts) {
        this.facts = facts;
    }

    @Override
    public List<Problem> run() {
        return facts.backup().get().stream().map(this::problem).toList();
    }

    private Problem problem(BackupFault fault) {
        String subject = fault.kind().name().toLowerCase(Locale.ROOT);
        String member = "Member " + facts.name();
        String time = CheckText.duration(fault.duration());
        String detail = CheckText.cut(fault.detail());
        String failing = member + " has failed for " + time + ". The last error was: " + detail;
        return switch (fault.kind()) {
            case LOG -> Problem.error(subject, "The backup fails, so new writes are not backed up.", failing, REMEDY);
            case BASE -> Problem.warning(subject, "The backup fails to upload a base.", failing, REMEDY);
            case RETENTION -> Problem.warning(subject, "The backup fails to delete expired objects.", failing, REMEDY);
            case OVERDUE ->
                Problem.error(
                        subject,
                        "The backup is outdated, so new writes are not backed up.",
                        member + " has finished no upload for " + time + ".",
                        REMEDY);
            case DAMAGE ->
                Problem.error(
                        subject,
                        "The newest point of the backup cannot be restored.",
                        member + " found the damage " + time + " ago: " + detail,
                        "Look for a lifecycle rule or an unmounted volume that removes objects from the archive. The"
                                + " leader uploads a new base by itself.");
        };
    }
}
