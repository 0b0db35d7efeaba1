package dev.quoin.training;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The main class of quoinctl during AOT training. It runs common commands in one process, because the JVM cannot merge
 * the recordings of several processes.
 */
public final class CtlCommands {
    private static final String ENDPOINTS = "--endpoints=";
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

    /**
     * Runs the commands against the training node. The arguments are the flags for a cleartext connection, optionally
     * followed by the flags for a TLS connection. Each of the two groups starts with {@code --endpoints}.
     */
    public static void main(String[] arguments) {
        List<String> flags = List.of(arguments);
        int tls = IntStream.range(1, flags.size())
                .filter(i -> flags.get(i).startsWith(ENDPOINTS))
                .findFirst()
                .orElse(flags.size());
        COMMANDS.forEach(command -> run(command, flags.subList(0, tls)));
        run("put a b", flags.subList(tls, flags.size()));
        // Call the real entry point to load the classes for startup and exit.
        dev.quoin.ctl.Main.main(new String[] {"help"});
    }

    private static void run(String command, List<String> flags) {
        // Some commands write, so they must never reach the default endpoint or a stored context.
        if (!flags.isEmpty() && flags.getFirst().startsWith(ENDPOINTS)) {
            dev.quoin.ctl.Main.run(
                    Stream.concat(Stream.of(command.split(" ")), flags.stream()).toArray(String[]::new));
        }
    }
}
