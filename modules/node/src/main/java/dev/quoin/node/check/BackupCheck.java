package dev.quoin.node.check;

import dev.quoin.backup.upload.BackupFault;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the faults of this member's continuous backup. */
final class BackupCheck implements Check {
    private static final String REMEDY = "Check that the member can reach and write the archive of --backup-url, and"
            + " that the archive has free space. The member retries by itself.";

    private final MemberFacts facts;

    /** The members that responded to the last round without a backup location. */
    private volatile Set<Long> withoutBackup = Set.of();

    BackupCheck(MemberFacts facts) {
        this.facts = facts;
        facts.exchange()
                .afterRound(round -> withoutBackup = round.statuses().entrySet().stream()
                        .filter(member -> !member.getValue().hasLocation())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    @Override
    public List<Problem> run() {
        long leader = facts.status().leaderId();
        return facts.backup()
                .get()
                .map(faults -> withoutBackup.contains(leader)
                        ? List.of(idleLeader(facts.names().of(leader)))
                        : faults.stream().map(this::problem).toList())
                .orElse(List.of());
    }

    private Problem idleLeader(String leader) {
        return Problem.error(
                "leader",
                "The leader has no backup, so new writes are not backed up.",
                "Member " + facts.name() + " has --backup-url, but only the leader uploads. Member " + leader
                        + " leads, and lacks that flag or runs etcd.",
                "Set --backup-url on all members, or move the leadership to a member that has it.");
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
