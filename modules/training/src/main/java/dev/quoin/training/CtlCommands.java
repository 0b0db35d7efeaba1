package dev.quoin.training;

import java.util.List;
import java.util.stream.Stream;

/**
 * The main class of quoinctl during AOT training. It runs common commands in one process, because the JVM cannot merge
 * the recordings of several processes.
 */
public final class CtlCommands {
    private static final List<String> COMMANDS = List.of(
            "put a b",
            "get a",
            "get a --prefix --keys-only",
            "get a -w json",
            "get a -w fields",
            "del a",
            "member list",
            "member list -w table",
            "endpoint status -w table",
            "endpoint health",
            "lease list",
            "alarm list",
            "role list",
            "user list",
            "get --no-such-flag");

    private CtlCommands() {}

    /** Runs each command with the given flags, which point to the training node. */
    public static void main(String[] flags) {
        // Some commands write, so they must never reach the default endpoint or a stored context.
        if (flags.length > 0 && flags[0].startsWith("--endpoints=")) {
            for (String command : COMMANDS) {
                dev.quoin.ctl.Main.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(flags))
                        .toArray(String[]::new));
            }
        }
        // Call the real entry point to load the classes for startup and exit.
        dev.quoin.ctl.Main.main(new String[] {"help"});
    }
}
