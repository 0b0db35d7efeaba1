package dev.quoin.ctl.command.revert;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.print.Printer;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.record.KeyChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The {@code history} command. It lists the changes of keys that the continuous backup has recorded. */
public final class HistoryCommand {
    private HistoryCommand() {}

    public static Command command() {
        return new Command("history", "<key>", "Shows who changed a key or a prefix, when, and to what")
                .describe("Reads the continuous backup, and lists the changes oldest first. The simple format shortens "
                        + "values and large requests; -w json prints one object for each change, with whole values.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.bool("prefix", "show all keys that begin with the key"),
                        Flag.string("since", "24h", "the start: a duration such as 10m, or a time in RFC 3339"),
                        Flag.string(ArchivedChanges.USER, "", "show only the changes of this user"),
                        Flag.bool("only-deleted", "show only deletions"))
                .flags(ArchiveTool.flags())
                .does(arguments -> start(new Run(arguments)));
    }

    private static void start(Run run) {
        run.arguments().expect(1, 1, "history takes one key, or a prefix with --prefix");
        Printer printer = run.printer();
        run.with(ExitCode.ERROR, client -> {
            try {
                list(run, client, printer);
            } catch (IOException e) {
                throw ExitException.of(ExitCode.ERROR, Raw.ofText(String.valueOf(e.getMessage())));
            }
        });
    }

    private static void list(Run run, Client client, Printer printer) throws IOException, RpcException {
        String since = Raw.text(run.flags().text("since"));
        List<String> flags =
                new ArrayList<>(List.of("--since=" + (since.matches("[0-9][0-9.a-z]*") ? since + " ago" : since)));
        if (run.flags().on("prefix")) {
            flags.add("--prefix");
        }
        ChangeLines lines = printer.isForPeople() ? new ChangeLines(run.out()) : null;
        String user = Raw.text(run.flags().text(ArchivedChanges.USER));
        boolean mayBeExternal = RoleAccounts.mayInclude(run, client, user);
        boolean showsSharedAccount = false;
        boolean mayOmitChanges = false;
        try (ArchivedChanges changes = new ArchivedChanges(run, client, flags)) {
            for (KeyChange change = changes.next(); change != null; change = changes.next()) {
                mayOmitChanges |= mayBeExternal && RoleAccounts.isShared(change.getUser());
                if (!isSelected(run, change)) {
                    continue;
                }
                showsSharedAccount |= RoleAccounts.isShared(change.getUser());
                if (lines == null) {
                    printer.message(change);
                } else {
                    lines.print(change);
                }
            }
        }
        boolean isEmpty = lines != null && !lines.finish();
        if (mayOmitChanges) {
            throw new IOException(
                    "cannot tell which changes " + Display.text(user) + " has made: " + RoleAccounts.NOTE);
        }
        if (showsSharedAccount) {
            run.err().println("Note: " + RoleAccounts.NOTE);
        }
        if (isEmpty) {
            String hint = run.flags().on("prefix") ? "" : "; for the keys under a prefix, add --prefix";
            run.out().println("no changes in this time" + hint);
        }
    }

    private static boolean isSelected(Run run, KeyChange change) {
        return (!run.flags().on("only-deleted") || change.getEvent().getType() == Event.EventType.DELETE)
                && (!run.flags().isGiven(ArchivedChanges.USER)
                        || change.getUser().equals(Raw.text(run.flags().text(ArchivedChanges.USER))));
    }
}
