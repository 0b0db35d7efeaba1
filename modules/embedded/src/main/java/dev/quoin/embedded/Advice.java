package dev.quoin.embedded;

import dev.quoin.api.config.ConfigException;
import java.util.Map;

/**
 * Appends advice to common startup error messages. The original messages are written for operators, while the advice is
 * for developers who embed Quoin.
 */
final class Advice {
    /** Maps a substring of an error message to the advice for that error. */
    private static final Map<String, String> KNOWN = Map.of(
            "address already in use", "the port is taken: choose another port, or 0 for any free port",
            "is in use by another process", "give each server its own data directory",
            "native library", "if no native library exists for this machine, use the mapdb backend, which needs none",
            "unknown backend", "put the plugin's jar on the class path, such as quoin-backend-lmdb");

    private Advice() {}

    static QuoinException on(String member, ConfigException fault) {
        String message = member + ": " + fault.getMessage();
        for (Map.Entry<String, String> known : KNOWN.entrySet()) {
            if (message.contains(known.getKey())) {
                return new QuoinException(message + ": " + known.getValue(), fault);
            }
        }
        return new QuoinException(message, fault);
    }
}
