package dev.quoin.server.utl;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.completion.CompletionCommand;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.ToolArguments;
import dev.quoin.server.tool.Usage;
import java.io.PrintStream;
import java.util.List;

/** Reads the arguments after {@code quoin utl} and runs the tool. */
public final class Utl {
    private Utl() {}

    /** Runs a tool. */
    public static void run(List<String> words, PluginCatalog plugins, PrintStream out) {
        if (words.size() > 1) {
            loadPlugins(words, plugins);
        }
        Command root = commands(plugins, out);
        String program = ExitStyle.name();
        if (words.size() == 1 && List.of("help", "--help", "-h").contains(words.getFirst())) {
            out.print(Usage.list(program, root));
            out.println("Run TOOL --help for details.");
            return;
        }
        ExitStyle.run(() -> run(ToolArguments.read(root, program, words), out), System.err);
    }

    /** Loads the bundled plugins that declare the flags on a command line. */
    private static void loadPlugins(List<String> words, PluginCatalog plugins) {
        if (words.contains("--help") || words.contains("-h")) {
            plugins.complete();
        }
        words.stream().filter(word -> word.startsWith("--")).forEach(word -> plugins.loadOwner(word.substring(2)));
    }

    /** The tree of all tools. */
    public static Command commands(PluginCatalog plugins, PrintStream out) {
        ToolContext with = new ToolContext(plugins, out, System.err);
        // Shell completion needs a one-word program name.
        String program = ExitStyle.isPlain() ? "quoinutl" : ExitStyle.name();
        Command root = new Command("", "", "Offline tools for a stopped member's data.");
        return root.with(
                MigrateCommand.command(with),
                new Command("log", "", "Shows the consensus log.").with(LogDumpCommand.command(with)),
                new Command("snapshot", "", "Manages snapshots.")
                        .with(RestoreCommand.command(with), StatusCommand.command(with), SaveCommand.command(with)),
                BackupCommand.command(with),
                HashKvCommand.command(with),
                ImportCommand.command(with),
                ExportCommand.command(with),
                DefragCommand.command(with),
                VersionCommand.command(with),
                CompletionCommand.command(root, program, true, out));
    }

    private static void run(ToolArguments given, PrintStream out) {
        Command command = given.read().command();
        if (command.action() != null || given.on("help") || ExitStyle.isPlain()) {
            given.run(out);
        } else {
            // etcdutl does not treat a missing subcommand as an error.
            out.println(Usage.line(ExitStyle.name(), command));
        }
    }
}
