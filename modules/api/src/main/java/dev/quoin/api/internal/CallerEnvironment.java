package dev.quoin.api.internal;

import java.util.HashMap;
import java.util.Map;

/** Undoes the changes that {@code lib/launcher/environment} made for the JVM, so that a user's command sees none. */
public final class CallerEnvironment {
    /** The prefix of a saved variable. Its value is "=" and the caller's value, or empty if the caller had none. */
    private static final String SAVED = "_QUOIN_CALLER_";

    private CallerEnvironment() {}

    /** Restores the caller's variables in a command's environment, and returns the command. */
    public static ProcessBuilder restore(ProcessBuilder command) {
        Map<String, String> variables = command.environment();
        new HashMap<>(variables).forEach((name, saved) -> {
            if (name.startsWith(SAVED)) {
                variables.remove(name);
                variables.compute(
                        name.substring(SAVED.length()), (key, ours) -> saved.isEmpty() ? null : saved.substring(1));
            }
        });
        return command;
    }
}
