package dev.quoin.server.utl;

import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.restore.RestorePlan;
import dev.quoin.backup.restore.RestoredStore;
import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.maintenance.ClockRevision;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/** {@code backup}: the tools that read the archive of a continuous backup. Only {@code base} writes to it. */
final class BackupCommand {
    private BackupCommand() {}

    static Command command(ToolContext with) {
        return new Command("backup", "", "Reads the archive of a continuous backup.")
                .with(
                        tool(with, "list", "", "Shows the restorable time ranges.", BackupList::run),
                        tool(with, "base", "", "Makes the leader upload a base, and waits for it.", BaseRequest::run)
                                .flags(BaseRequest.FLAG),
                        tool(
                                        with,
                                        "verify",
                                        "",
                                        "Replays the archive and compares it with the cluster's hashes.",
                                        BackupVerification::run)
                                .flags(ScratchStore.flags())
                                .flags(BackendSettings.flags(with.plugins())),
                        tool(
                                        with,
                                        "restore",
                                        "",
                                        "Restores a point to the data directory of a member of a new cluster.",
                                        BackupCommand::restore)
                                .flags(TargetFlags.flags())
                                .flags(Flag.bool("dry-run", "shows the point, and only reads its objects"))
                                .flags(NewCluster.flags())
                                .flags(BumpFlags.QUOIN.flags())
                                .flags(NewMember.flags())
                                .flags(BackendSettings.flags(with.plugins()))
                                .flags(MemberFlags.encryption())
                                .flags(Plaintext.FLAG),
                        tool(
                                        with,
                                        "save",
                                        "FILE",
                                        "Saves a point as a snapshot, which is encrypted if the archive is.",
                                        BackupCommand::save)
                                .flags(SaveCommand.ENCRYPT_WITH, Plaintext.FLAG)
                                .flags(TargetFlags.flags())
                                .flags(ScratchStore.flags())
                                .flags(BackendSettings.flags(with.plugins())),
                        tool(
                                        with,
                                        "get",
                                        "PREFIX",
                                        "Writes the keys at a point as protobuf, for quoinctl revert.",
                                        BackupCommand::get)
                                .flags(KeyFlags.flags())
                                .flags(TargetFlags.flags())
                                .flags(ScratchStore.flags())
                                .flags(BackendSettings.flags(with.plugins())),
                        tool(
                                        with,
                                        "history",
                                        "KEY",
                                        "Writes the changes of keys as protobuf, for quoinctl history and revert.",
                                        BackupHistory::run)
                                .flags(KeyFlags.flags())
                                .flags(BackupHistory.flags())
                                .flags(ScratchStore.flags())
                                .flags(BackendSettings.flags(with.plugins())));
    }

    private static Command tool(ToolContext with, String name, String argument, String summary, BackupInput.Tool tool) {
        return new Command(name, (argument + " --backup-url URL [flags]").strip(), summary)
                .flags(BackupInput.flags(with.plugins()))
                .does(arguments ->
                        BackupInput.run(with, new ToolArguments(arguments).upTo(argument.isEmpty() ? 0 : 1), tool));
    }

    private static void restore(BackupInput input) throws IOException {
        ToolArguments given = input.given();
        Plaintext.requireNoKeyFlags(given);
        MemberSettings.apply(input.with(), given, System.getenv());
        NewCluster cluster = NewCluster.read(given, BumpFlags.QUOIN);
        boolean dryRun = given.on("dry-run");
        if (cluster.founders().members().size() > 1 && TargetFlags.isRelative(given) && !dryRun) {
            throw new UsageException(
                    "a relative --to-time would select a different point on each member: run with --dry-run, and pass the flags that it prints");
        }
        if (dryRun) {
            showPlan(input, cluster, true);
            return;
        }
        Sealing sealing = Plaintext.memberSealing(given, input.sealing().isOn());
        try (NewMember member = new NewMember(input.with(), cluster.dataDir(), given, sealing)) {
            create(input, showPlan(input, cluster, false), cluster, member);
        }
        cluster.linkDefaultDirectory(given);
    }

    private static RestorePlan showPlan(BackupInput input, NewCluster cluster, boolean dryRun) throws IOException {
        RestorePlan plan = input.plan();
        checkBump(input, plan, cluster);
        Checkpoint base = dryRun ? input.readObjects(plan) : plan.bases().getFirst();
        PrintStream out = input.with().out();
        out.println("point: " + plan.point());
        out.println("base: " + plan.timeline().baseName(base));
        if (dryRun) {
            input.with()
                    .messages()
                    .println("checked: the checksums and order of the base and all needed segments; not the replay or"
                            + " the recorded hashes, which backup verify checks");
        }
        out.println("restore every member with: --timeline " + plan.timeline().name() + " --to-index "
                + plan.point().index());
        return plan;
    }

    /** Checks that the restored revision will exceed the archived ones, which an earlier recovery may have raised. */
    private static void checkBump(BackupInput input, RestorePlan plan, NewCluster cluster) throws IOException {
        long amount = cluster.bumpRevision();
        if (amount == 0) {
            return;
        }
        // Some members of the restored cluster may already run while the last one is restored.
        long restored = plan.clusterId(cluster.identity().clusterId(), amount);
        long highest = input.allRanges().stream()
                .filter(range ->
                        amount == ClockRevision.AMOUNT || range.timeline().clusterId() != restored)
                .mapToLong(range -> range.end().revision())
                .max()
                .orElse(0);
        if (amount == ClockRevision.AMOUNT) {
            BumpFlags.awaitClock(highest);
        } else if (plan.point().revision() + amount <= highest) {
            input.with()
                    .messages()
                    .println("Warning: a bump of " + amount + " does not exceed the archived revision " + highest
                            + ", so clients could miss events: restore every member without --" + BumpFlags.BUMP);
        }
    }

    private static void create(BackupInput input, RestorePlan plan, NewCluster cluster, NewMember member)
            throws IOException {
        MemberIdentity usual = cluster.identity();
        MemberIdentity identity =
                new MemberIdentity(plan.clusterId(usual.clusterId(), cluster.bumpRevision()), usual.memberId());
        member.makeWithScratch(identity, scratch -> backend -> {
            RestoredStore store = input.restore(plan, backend, cluster.founders(), scratch);
            input.requireNoCorruptAlarm(store);
            store.finish(cluster.bumpRevision());
            // This cluster ID is derived from the point and the options, as a history ID must be.
            new ClusterHistory(identity.clusterId(), true, plan.historyId()).assignTo(backend);
            cluster.warnOfStaleCaches(backend, input.with().messages());
            return cluster.seed(backend, input.with().plugins(), input.given());
        });
        PrintStream out = input.with().out();
        out.println("restored to " + cluster.dataDir() + " (" + input.given().text("backend") + "), cluster ID "
                + Long.toHexString(identity.clusterId()));
    }

    private static void save(BackupInput input) throws IOException {
        Path file = input.given().file();
        Sealing sealing = SaveCommand.outputSealing(input.given(), input.sealing());
        RestorePlan plan = input.plan();
        input.with().out().println("point: " + plan.point());
        try (ScratchStore scratch = new ScratchStore(input)) {
            RestoredStore store = input.restore(plan, scratch.backend(), ScratchStore.FOUNDERS, scratch.path());
            input.requireNoCorruptAlarm(store);
            store.finish(0);
            new ClusterHistory(plan.historyId(), false, 0).assignTo(scratch.backend());
            SaveCommand.save(
                    scratch.backend(),
                    file,
                    sealing,
                    Progress.elapsed(input.with().messages(), "saving " + file),
                    input.with().out());
        }
    }

    private static void get(BackupInput input) throws IOException {
        Arguments arguments = input.given().read();
        arguments.expect(1, 1, "backup get requires a prefix");
        Plaintext.requireAllowed(input.given(), input.sealing().isOn(), "backup get prints keys and values");
        byte[] prefix = KeyFlags.key(input.given());
        RestorePlan plan = input.planForMember(KeyFlags.directoryId(input.given()));
        input.with().messages().println("point: " + plan.point());
        try (ScratchStore scratch = new ScratchStore(input)) {
            input.restore(plan, scratch.backend(), ScratchStore.FOUNDERS, scratch.path())
                    .writeKeys(prefix, plan.timeline().clusterId(), input.with().out());
        }
    }
}
