package dev.quoin.cli.command;

import dev.quoin.cli.text.GoQuote;
import java.io.PrintStream;
import java.util.List;

/** Parses and runs a command line, with the same error output and exit codes as etcdctl. */
public final class CommandLine {
    private final Command root;
    private final String program;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * Creates a runner for a command tree.
     *
     * @param program the name that the tool was invoked with
     */
    public CommandLine(Command root, String program, PrintStream out, PrintStream err) {
        this.root = root;
        this.program = program;
        this.out = out;
        this.err = err;
    }

    /** Runs the command line and returns the exit code. */
    public int execute(List<String> words) {
        String unknown = Finder.unknown(root, words);
        if (unknown != null) {
            err.println("Error: unknown command " + GoQuote.quote(unknown) + " for " + GoQuote.quote(program)
                    + Suggestions.forTyped(root, unknown) + "\nRun '" + program + " --help' for usage.");
            return ExitCode.ERROR;
        }
        try {
            return run(Arguments.read(root, program, words));
        } catch (ParseException e) {
            err.println("Error: " + e.getMessage());
            err.println(Help.usage(program, e.command()));
            return ExitCode.ERROR;
        }
    }

    /** Returns the help group of the top-level command that a command line selects, or an empty string. */
    public static String group(Command root, List<String> words) {
        Command selected = Finder.find(root, words).command();
        return root.children().stream()
                .filter(top -> top == selected || top.children().contains(selected))
                .map(Command::group)
                .findFirst()
                .orElse("");
    }

    private int run(Arguments arguments) {
        Action action = arguments.command().action();
        if (action == null || arguments.flags().on("help")) {
            out.print(Help.full(program, arguments.command()));
            return 0;
        }
        try {
            action.run(arguments);
            return 0;
        } catch (ExitException e) {
            out.flush();
            if (e.text() != null) {
                err.println("Error: " + e.text());
            }
            if (e.showsUsage()) {
                err.println(Help.usage(program, arguments.command()));
            }
            return e.code();
        }
    }
}
