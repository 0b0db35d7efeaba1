package dev.quoin.tests.deployment.manual;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A group of commands from a manual page.
 *
 * @param section the heading of the enclosing section
 * @param line the line number of the first command
 * @param machines the machines on which to run the commands, in order
 * @param commands the command lines
 * @param shown the expected output, in which {@code …} matches anything
 */
public record Step(String section, int line, List<String> machines, List<String> commands, List<String> shown) {

    /** Returns a line without its indentation and without the operator that joins it to the next line. */
    public static String command(String line) {
        return line.strip().replaceFirst(" &&$", "");
    }

    /** Returns the commands that {@code migrate-cluster} must print too: all except the checks that it does itself. */
    public List<String> migrationCommands() {
        return commands.stream()
                .map(Step::command)
                .filter(command -> !command.contains("quoinctl "))
                .toList();
    }

    /** Returns a copy that also migrates from an old etcd release, which may be the only one that is installed. */
    public Step acceptingOldEtcd() {
        return edited(line -> line.replaceAll("(?<!config )--check --strict", "--check"));
    }

    /** Returns a copy with each command edited. */
    Step edited(UnaryOperator<String> edit) {
        return new Step(section, line, machines, commands.stream().map(edit).toList(), shown);
    }
}
