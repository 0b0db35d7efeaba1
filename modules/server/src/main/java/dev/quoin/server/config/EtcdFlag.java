package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * An etcd flag that Quoin rejects, because it needs a plugin that is not loaded.
 *
 * @param name the flag name
 * @param isBoolean whether the value is optional
 * @param plugin the plugin that provides the flag
 * @param only the one value that is still accepted because it matches Quoin's behavior, or null to reject all values
 */
public record EtcdFlag(
        String name,
        boolean isBoolean,
        String plugin,
        @Nullable String only) {
    /**
     * Rejects every value except {@code only}.
     *
     * @param given the flag, variable or file key that the operator used
     */
    void check(String given, String text) {
        if (saysOnly(text.strip())) {
            return;
        }
        throw new ConfigException("flag " + shown(given) + " needs the plugin " + plugin + ", which is not installed");
    }

    /**
     * Returns true if the text equals the {@code only} value. If that value is the boolean false, any of Go's spellings
     * of false matches.
     */
    private boolean saysOnly(String text) {
        return text.equals(only) || isBoolean && "false".equals(only) && text.matches("0|f|F|False|FALSE");
    }

    private String shown(String given) {
        return given.equals("--" + name) ? given : "--" + name + " (given as " + given + ")";
    }
}
