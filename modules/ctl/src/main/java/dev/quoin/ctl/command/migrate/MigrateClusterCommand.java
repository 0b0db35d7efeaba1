package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The {@code migrate-cluster} command, which guides the operator through migrating a cluster, one member at a time. The
 * command itself changes nothing. It derives the progress of the migration from the members' state, so it can be
 * stopped and restarted at any time.
 */
public final class MigrateClusterCommand {
    private static final long POLL_SECONDS = 1;

    private static final String FILE_READERS = """
            First turn off every tool that reads etcd's files. A job that copies member/snap/db will fail, and
            Gardener's etcd-backup-restore deletes a data directory that it does not recognize.""";

    private MigrateClusterCommand() {}

    public static Command command() {
        return new Command(
                        "migrate-cluster", "[options]", "Guides a migration between etcd and Quoin, member by member")
                .describe("Checks a running cluster, reports any problems that block a "
                        + "migration, and prints the commands that migrate one member at a time. "
                        + "It continues when the member is serving again, has caught up "
                        + "and has the same hash as the others. It runs none of the commands itself.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.string("to", "quoin", "migration target: quoin, or etcd to roll back"),
                        Flag.bool("kubeadm", "the members are static pods of kubeadm, not systemd services"),
                        Flag.string(
                                "etcd-version",
                                "",
                                "with --to=etcd, the oldest etcd that will run: 3.5, 3.6 or 3.7; by default the lowest version in the cluster"),
                        Flag.number(
                                EtcdSpace.QUOTA_FLAG,
                                0,
                                "with --to=etcd, the --quota-backend-bytes that etcd will run with; by default 2 GiB"),
                        Flag.bool("discard-v2-keys", "accept the loss of the keys of etcd's v2 API"),
                        Flag.bool("strict", "refuse etcd releases whose data can diverge from Quoin's"),
                        Flag.bool("check", "report blocking problems and the next step, then exit"),
                        Flag.duration("step-timeout", "1h", "how long to wait for one member"))
                .does(arguments -> migrate(new Run(arguments)));
    }

    private static void migrate(Run run) {
        run.arguments().expect(0, 0, "migrate-cluster takes no arguments");
        Program wanted = wanted(run.flags().text("to"));
        Supervisor supervisor = run.flags().on("kubeadm") ? Supervisor.KUBEADM : Supervisor.SYSTEMD;
        Duration timeout = run.flags().duration("step-timeout");
        String version = run.flags().text("etcd-version");
        if (!version.isEmpty() && (wanted != Program.ETCD || !version.matches("3\\.[567]"))) {
            throw ExitException.badArguments("--etcd-version must be 3.5, 3.6 or 3.7, and needs --to=etcd");
        }
        boolean strict = run.flags().on("strict");
        if (strict && wanted != Program.QUOIN) {
            throw ExitException.badArguments("--strict needs --to=quoin");
        }
        boolean discardV2 = run.flags().on("discard-v2-keys");
        if (discardV2 && wanted != Program.QUOIN) {
            throw ExitException.badArguments("--discard-v2-keys needs --to=quoin");
        }
        if (run.flags().isGiven(EtcdSpace.QUOTA_FLAG) && wanted != Program.ETCD) {
            throw ExitException.badArguments("--" + EtcdSpace.QUOTA_FLAG + " needs --to=etcd");
        }
        while (true) {
            ClusterState survey = ClusterState.of(run);
            run.out().println("The members:");
            survey.print(run);
            // A single member never shares a cluster with Quoin.
            if (strict && survey.members().size() > 1) {
                requireReady(survey.releaseFaults());
            }
            survey.releaseFaults().forEach(fault -> System.err.println("Warning: " + fault));
            requireReady(survey.blockers(run));
            requireReady(survey.certificateFaults());
            if (wanted == Program.QUOIN && !discardV2) {
                requireReady(survey.v2Faults(run));
            }
            if (wanted == Program.ETCD) {
                requireReady(EtcdSpace.quotaFaults(run, survey, run.flags().number(EtcdSpace.QUOTA_FLAG)));
            }
            MemberState next = survey.next(wanted);
            if (next == null) {
                run.out().println("All members are " + wanted.text + ".");
                return;
            }
            if (wanted == Program.QUOIN) {
                run.out().println();
                run.out().println(FILE_READERS);
            }
            Supervisor.Commands commands = wanted == Program.QUOIN
                    ? supervisor.toQuoin(discardV2 ? " --discard-v2-keys" : "")
                    : supervisor.toEtcd(version.isEmpty() ? survey.etcdVersion() : version);
            MigrationStep.print(run, next, survey, commands);
            if (run.flags().on("check")) {
                return;
            }
            await(run, survey, next.member().getID(), wanted, timeout);
        }
    }

    private static Program wanted(String name) {
        for (Program program : Program.values()) {
            if (program.text.equals(name)) {
                return program;
            }
        }
        throw ExitException.badArguments("--to must be quoin or etcd");
    }

    private static void requireReady(List<String> blockers) {
        if (!blockers.isEmpty()) {
            throw ExitException.of(ExitCode.ERROR, "the migration is blocked:\n  " + String.join("\n  ", blockers));
        }
    }

    /** Waits until the member runs the target program and all checks pass. */
    private static void await(Run run, ClusterState before, long member, Program wanted, Duration timeout) {
        run.out().println("Waiting until the member runs " + wanted.text + " ...");
        long end = System.nanoTime() + timeout.toNanos();
        String lastReported = "";
        while (true) {
            // Flush before waiting, because the operator needs the commands printed so far.
            run.out().flush();
            ClusterState survey = before.refresh(run);
            boolean done =
                    survey.members().stream().anyMatch(seen -> seen.member().getID() == member && seen.runs(wanted));
            List<String> blockers = done ? survey.blockers(run) : List.of();
            if (done && blockers.isEmpty()) {
                run.out().println("The member is serving, has caught up, and has the same hash.");
                run.out().println();
                return;
            }
            String summary = String.join("; ", blockers).replaceAll("[0-9]+", "#");
            if (!summary.isEmpty() && !summary.equals(lastReported)) {
                run.out().println("  not yet: " + String.join("; ", blockers));
            }
            lastReported = summary;
            if (System.nanoTime() - end > 0) {
                throw ExitException.of(
                        ExitCode.ERROR,
                        "the member was not ready within --step-timeout; rerun this "
                                + "command to continue, or undo the step: the old data directory "
                                + "may be reused only if the new program has never run");
            }
            pause();
        }
    }

    private static void pause() {
        try {
            TimeUnit.SECONDS.sleep(POLL_SECONDS);
        } catch (InterruptedException e) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }
}
