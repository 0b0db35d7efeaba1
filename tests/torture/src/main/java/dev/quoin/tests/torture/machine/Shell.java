package dev.quoin.tests.torture.machine;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs short shell scripts. Arguments are passed as {@code $1}, {@code $2} and so on, so they need no quoting. */
public final class Shell {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private Shell() {}

    /** Runs a script, and throws an exception with its output if it fails. */
    public static void run(String script, Object... arguments) {
        CommandResult result = command(script, arguments).run("", TIMEOUT);
        if (result.exitCode() != 0) {
            throw new IllegalStateException(script + " " + List.of(arguments) + " failed with " + result);
        }
    }

    /** Runs a script and returns true if it succeeds. */
    public static boolean succeeds(String script, Object... arguments) {
        return command(script, arguments).run("", TIMEOUT).exitCode() == 0;
    }

    static Command command(String script, Object... arguments) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        for (Object argument : arguments) {
            words.add(argument.toString());
        }
        return new Command(words);
    }
}
