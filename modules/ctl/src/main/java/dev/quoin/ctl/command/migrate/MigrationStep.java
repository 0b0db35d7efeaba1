package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.text.HumanBytes;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.run.Run;
import java.io.PrintStream;

/** Prints the commands that migrate one member. They are run on its machine, manually or by a script. */
final class MigrationStep {
    private MigrationStep() {}

    static void print(
            Run run, MemberState member, ClusterState survey, Program wanted, Supervisor supervisor, String version) {
        PrintStream out = run.out();
        out.println();
        out.println("On the machine of " + member.name() + ", "
                + Raw.ofText(String.join(",", member.member().getPeerURLsList())) + ", with "
                + HumanBytes.format(member.status().getDbSize()) + " free in /var/lib:");
        out.println("  # continue only if these checks pass");
        out.println("  " + freeSpaceCheck(member.status().getDbSize()));
        if (wanted == Program.QUOIN) {
            out.println("  " + supervisor.settingsCheck());
        }
        out.println("  # migrate the member");
        if (member.isLeader() && survey.members().size() > 1) {
            MemberState other = survey.members().stream()
                    .filter(seen -> !seen.isLeader())
                    .findFirst()
                    .orElseThrow();
            out.println(
                    "  quoinctl move-leader " + Long.toHexString(other.member().getID()));
        }

        supervisor.commands(wanted, version).forEach(command -> out.println("  " + command));
        if (survey.members().size() == 1) {
            out.println("The cluster is unavailable during this step, because it has no other member.");
        }
    }

    /** Free disk space, like flags and certificate files, can be checked only on the member's machine. */
    private static String freeSpaceCheck(long bytes) {
        return "df -Pk /var/lib | awk 'NR == 2 && $4 < " + Math.ceilDiv(bytes, 1024)
                + " { print \"too little free disk\"; exit 1 }'";
    }
}
