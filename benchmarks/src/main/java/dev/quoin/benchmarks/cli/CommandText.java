package dev.quoin.benchmarks.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Formats the command line for a report. Omits local paths, so that the run can be repeated on another machine. */
final class CommandText {
    /** The system property with the name of the command, if it runs outside a checkout. */
    static final String PROPERTY = "quoin.command";

    private static final Set<String> OF_THIS_MACHINE =
            Set.of("--json", "--html", "--markdown", "--work-dir", "--quoin", "--etcdctl", "--pid");

    private static final Set<String> INPUT_FILES = Set.of("--snapshot", "--recording");

    private CommandText() {}

    static String of(List<String> arguments) {
        List<String> shown = new ArrayList<>(List.of(System.getProperty(PROPERTY, "benchmarks/bench")));
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            String option = argument.split("=", 2)[0];
            if (OF_THIS_MACHINE.contains(option)) {
                i += argument.equals(option) ? 1 : 0;
            } else if (INPUT_FILES.contains(option)) {
                i += argument.equals(option) ? 1 : 0;
                shown.add(option + "=FILE");
            } else {
                shown.add(withoutPaths(argument));
            }
        }
        return String.join(" ", shown);
    }

    /** Replaces the paths in a server list with a placeholder: {@code etcd=/some/where} becomes {@code etcd=PATH}. */
    private static String withoutPaths(String argument) {
        return argument.replaceAll("=[^,=]*/[^,]*", "=PATH");
    }
}
