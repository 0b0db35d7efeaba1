package dev.quoin.api.config;

/**
 * Thrown if the configuration is invalid. The message is one line that names the key and the value, and is shown to the
 * operator verbatim.
 */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the one-line message to show. */
    public ConfigException(String message) {
        super(message);
    }
}
