package dev.quoin.cli.command;

import java.util.Comparator;
import java.util.List;

/** Formats the help text of a command. */
public final class Help {
    private final String program;
    private final Command command;
    private final StringBuilder text = new StringBuilder();

    private Help(String program, Command command) {
        this.program = program;
        this.command = command;
    }

    /** Returns the full help text: the description followed by the usage. */
    public static String full(String program, Command command) {
        String said = command.description().isEmpty() ? command.summary() : command.description();
        String options = command.globalFlags().isEmpty()
                ? ""
                : "Use \"" + program
                        + " options\" for a list of global command-line options (applies to all commands).\n";
        return said.stripTrailing() + "\n\n" + usage(program, command) + options;
    }

    /** Prints the help for the named command, or an error on standard error if there is no such command. */
    public static void print(Command root, String program, List<String> words) {
        Finder.Found found = Finder.find(root, words);
        if (found.words().isEmpty()) {
            System.out.print(full(program, found.command()));
        } else {
            System.err.println("Unknown help topic [`" + String.join("` `", found.words()) + "`]");
            System.err.println(usage(program, root));
        }
    }

    /** Returns the usage text: synopsis, examples, subcommands and flags. */
    static String usage(String program, Command command) {
        Help help = new Help(program, command);
        help.synopsis();
        help.commands();
        help.section("Flags:", command.localFlags());
        help.section("Global Flags:", command.inheritedFlags());
        if (!command.children().isEmpty()) {
            help.text
                    .append("\nUse \"")
                    .append(command.path(program))
                    .append(" [command] --help\" for more information about a command.\n");
        }
        return help.text.toString();
    }

    private void synopsis() {
        text.append("Usage:\n");
        String path = command.path(program);
        if (command.action() != null) {
            String line = (path + " " + command.synopsis()).strip();
            text.append("  ").append(line).append(" [flags]\n");
        }
        if (!command.children().isEmpty()) {
            text.append("  ").append(path).append(" [command]\n");
        }
        if (!command.example().isEmpty()) {
            text.append("\nExamples:\n")
                    .append(command.example().stripTrailing())
                    .append('\n');
        }
    }

    private void commands() {
        int width = Math.max(
                11,
                command.children().stream()
                        .mapToInt(each -> each.name().length())
                        .max()
                        .orElse(0));
        List<String> groups =
                command.children().stream().map(Command::group).distinct().toList();
        for (String group : groups) {
            text.append('\n')
                    .append(group.isEmpty() ? "Available Commands:" : group)
                    .append('\n');
            for (Command child : command.childrenByName()) {
                if (child.group().equals(group)) {
                    text.append("  ")
                            .append(pad(child.name(), width))
                            .append(' ')
                            .append(child.summary())
                            .append('\n');
                }
            }
        }
    }

    private void section(String title, List<Flag> flags) {
        // Print no flags for a root command without an action. It has only global flags, and the "options" command
        // lists those.
        if (!flags.isEmpty() && (command.parent() != null || command.action() != null)) {
            text.append('\n').append(title).append('\n').append(flags(flags));
        }
    }

    /** Formats one line per flag, sorted by name. */
    public static String flags(List<Flag> flags) {
        List<Flag> sorted =
                flags.stream().sorted(Comparator.comparing(Flag::name)).toList();
        int width = sorted.stream().mapToInt(each -> head(each).length()).max().orElse(0);
        StringBuilder lines = new StringBuilder();
        for (Flag flag : sorted) {
            lines.append(pad(head(flag), width))
                    .append("   ")
                    .append(flag.usage())
                    .append(flag.shownDefault());
            lines.append('\n');
        }
        return lines.toString();
    }

    private static String head(Flag flag) {
        String names = flag.shorthand().isEmpty() ? "      --" : "  -" + flag.shorthand() + ", --";
        return (names + flag.name() + " " + flag.type().shown).stripTrailing();
    }

    private static String pad(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
