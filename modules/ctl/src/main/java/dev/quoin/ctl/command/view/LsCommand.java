package dev.quoin.ctl.command.view;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.ctl.command.kv.KeyRange;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.mvcc.KeyValue;

/** The {@code ls} command, which shows keys as a tree with counts. */
public final class LsCommand {
    private LsCommand() {}

    public static Command command() {
        return new Command("ls", "[prefix]", "Shows keys as a tree, and counts them")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.string("separator", "/", "separator between the segments of a key"),
                        Flag.number("depth", 2, "how many levels to show below the prefix"),
                        Flag.number("rev", 0, "the revision to read (0 for the newest)"))
                .does(arguments -> list(new Run(arguments)));
    }

    private static void list(Run run) {
        run.arguments().expect(0, 1, "ls takes at most one prefix");
        String prefix = run.arguments().count() == 0 ? "" : run.arguments().word(0);
        int depth = Math.clamp(run.flags().number("depth"), 1, 1000);
        Tree tree = new Tree(run.flags().text("separator"), depth);
        run.with(ExitCode.ERROR, client -> {
            Pages pages =
                    new Pages(run, client, KeyRange.prefix(prefix), run.flags().number("rev"), true);
            boolean fits = true;
            try (Progress _ = Progress.elapsedAtTerminal(run.err(), "reading keys")) {
                for (KeyValue pair = pages.next(); pair != null && fits; pair = pages.next()) {
                    fits = tree.add(Bytes.raw(pair.getKey()).substring(prefix.length()));
                }
            }
            tree.print(run.out(), prefix);
            if (!fits) {
                throw ExitException.of(
                        ExitCode.ERROR,
                        "too many entries, so the tree and its counts are incomplete: give a longer prefix, or a smaller --depth");
            }
        });
    }
}
