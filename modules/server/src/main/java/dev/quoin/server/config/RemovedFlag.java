package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * A flag that etcd removed in or before 3.7.
 *
 * @param name the flag name
 * @param isBoolean whether the value is optional
 * @param only the only accepted value, or null to accept all values
 * @param instead describes the current behavior or the replacement
 */
record RemovedFlag(String name, boolean isBoolean, @Nullable String only, String instead) {
    /**
     * Rejects a value that requests a removed feature.
     *
     * @param given the flag or file key that the operator used
     */
    void check(String given, String text) {
        if (only != null && !text.strip().equals(only)) {
            String shown = given.equals("--" + name) ? given : "--" + name + " (given as " + given + ")";
            throw new ConfigException("flag " + shown + " cannot be \"" + text.strip() + "\": " + instead);
        }
    }
}
