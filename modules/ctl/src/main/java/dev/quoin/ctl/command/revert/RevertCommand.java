package dev.quoin.ctl.command.revert;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.kv.KeyRange;
import dev.quoin.ctl.command.view.Pages;
import dev.quoin.ctl.print.Shown;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Prompt;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The {@code revert} command. It compares two states of a prefix, shows the plan, asks, and applies the plan. */
public final class RevertCommand {
    private static final String TIME = "to-time";
    private static final String REVISION = "to-revision";
    private static final String TIMEOUT = "command-timeout";

    /** The time for which the backup may lag behind the start of the command. */
    private static final Duration BACKUP_WAIT = Duration.ofSeconds(30);

    /** Values can have 1.5 MiB each, so pages are small. */
    private static final long PAGE = 128;

    private final Run run;
    private final Client client;
    private final KeyRange range;
    private final RevertOutput output;

    private RevertCommand(Run run, Client client) {
        this.run = run;
        this.client = client;
        this.output = new RevertOutput(run);
        this.range = KeyRange.prefix(run.arguments().word(0));
    }

    public static Command command() {
        return new Command("revert", "<prefix>", "Returns the keys below a prefix to an earlier state")
                .describe(
                        "Shows the keys that it would create (+), change (~) and delete (-), asks, and writes them in "
                                + "guarded transactions. A time or a compacted revision is read from the backup archive. Exits "
                                + "with code 1 if a key was skipped because it changed meanwhile or its lease is gone.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.number(REVISION, 0, "the revision to return to"),
                        Flag.string(TIME, "", "the time to return to: RFC 3339, or a duration such as \"10m ago\""),
                        Flag.string(
                                ArchivedChanges.USER,
                                "",
                                "undo only this user's changes, and skip the keys that others have changed since"),
                        Flag.bool("only-deleted", "only create the keys that were deleted since"),
                        Flag.bool(
                                "without-lease",
                                "write keys whose lease is gone without a lease, instead of skipping them"),
                        Flag.bool("dry-run", "show the plan and change nothing"),
                        Flag.bool("yes", "do not ask for confirmation").letter("y"))
                .flags(ArchiveTool.flags())
                .does(arguments -> start(new Run(arguments)));
    }

    private static void start(Run run) {
        run.arguments().expect(1, 1, "revert takes one prefix");
        if (run.flags().isGiven(TIME) == run.flags().isGiven(REVISION)) {
            throw ExitException.badArguments("revert needs either --" + REVISION + " or --" + TIME);
        }
        if (run.flags().isGiven(REVISION) && run.flags().number(REVISION) <= 0) {
            throw ExitException.badArguments("--" + REVISION + " must be positive");
        }
        if (run.flags().isGiven(ArchivedChanges.USER)
                && run.flags().text(ArchivedChanges.USER).isEmpty()) {
            throw ExitException.badArguments("--" + ArchivedChanges.USER + " needs a user name");
        }
        if (RoleAccounts.isShared(run.flags().text(ArchivedChanges.USER))) {
            throw ExitException.badArguments(
                    "--" + ArchivedChanges.USER + " needs a single user: " + RoleAccounts.NOTE);
        }
        run.with(ExitCode.ERROR, client -> {
            try {
                new RevertCommand(run, client).revert();
            } catch (IOException e) {
                throw ExitException.of(ExitCode.ERROR, Raw.ofText(String.valueOf(e.getMessage())));
            }
        });
    }

    private void revert() throws RpcException, IOException {
        try (RevertPlan plan = new RevertPlan(run, client, output)) {
            compare(plan);
            output.messages().println(plan.summary());
            if (run.flags().on("dry-run")) {
                return;
            }
            long skipped = plan.skipped();
            if (plan.size() > 0) {
                if (!run.flags().on("yes")) {
                    confirm();
                }
                skipped += new GuardedWrites(run, client, output).apply(plan);
            }
            if (skipped > 0) {
                throw ExitException.of(ExitCode.ERROR, skipped + " key(s) were not reverted");
            }
        }
    }

    private void compare(RevertPlan plan) throws RpcException, IOException {
        Pages current = new Pages(run, client, range, 0, false, PAGE);
        if (run.flags().isGiven(ArchivedChanges.USER)) {
            undo(plan, current);
            return;
        }
        long revision = run.flags().number(REVISION);
        // In a named timeline, the same revision number may belong to another history than in the cluster.
        if (revision > 0 && !ArchiveTool.namesTimeline(run) && clusterHas(revision)) {
            plan.compare(new Pages(run, client, range, revision, false, PAGE)::next, current::next);
            return;
        }
        try (ArchiveTool tool = new ArchiveTool(run, client, "get", start(TIME, REVISION))) {
            plan.compare(new ArchivedKeys(tool)::next, current::next);
        }
    }

    private void undo(RevertPlan plan, Pages current) throws RpcException, IOException {
        List<String> flags = new ArrayList<>(start("since", "since-revision"));
        flags.addAll(ArchiveTool.forward(run, ArchivedChanges.USER, "net-changes-of"));
        flags.add("--prefix");
        String user = Raw.text(run.flags().text(ArchivedChanges.USER));
        if (RoleAccounts.mayInclude(run, client, user)) {
            flags.add("--external-user");
        }
        // A named timeline may have ended, or belong to another history.
        if (!ArchiveTool.namesTimeline(run)) {
            Duration wait = run.flags().isGiven(TIMEOUT) ? run.flags().duration(TIMEOUT) : BACKUP_WAIT;
            flags.add(ArchivedChanges.WAIT_FLAG + read(0).getHeader().getRevision());
            flags.add("--wait-millis=" + wait.toMillis());
        }
        try (ArchivedChanges changes = new ArchivedChanges(run, client, flags)) {
            if (!plan.undo(changes, current::next)) {
                output.messages()
                        .println("user " + Shown.quoted(user)
                                + " has changed no key under this prefix since that point");
            }
        }
    }

    /** Returns the point to return to, as a flag with the tool's name for it. */
    private List<String> start(String timeFlag, String revisionFlag) {
        return run.flags().isGiven(TIME)
                ? ArchiveTool.forward(run, TIME, timeFlag)
                : ArchiveTool.forward(run, REVISION, revisionFlag);
    }

    private boolean clusterHas(long revision) throws RpcException {
        try {
            read(revision);
            return true;
        } catch (RpcException e) {
            if (!e.is(EtcdError.COMPACTED)) {
                throw e;
            }
            run.err().println("revision " + revision + " is compacted; reading it from the backup archive");
            return false;
        }
    }

    private RangeResponse read(long revision) throws RpcException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(range.key())
                .setRevision(revision)
                .setCountOnly(true)
                .build();
        return client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class, run.freshLimit());
    }

    private void confirm() throws IOException {
        output.messages().print("Apply these changes? [y/N] ");
        output.messages().flush();
        if (!Prompt.word(System.in).matches("(?i)y|yes")) {
            throw ExitException.of(ExitCode.ERROR, "canceled; nothing was changed");
        }
    }
}
