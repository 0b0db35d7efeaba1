package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * An etcd flag that Quoin rejects. Either the flag needs a plugin that is not loaded, or etcd itself no longer accepts
 * the flag.
 *
 * @param name the flag name
 * @param isBoolean whether the value is optional
 * @param plugin the plugin that provides the flag, or null if etcd 3.7 also rejects the flag
 * @param only the one value that is still accepted because it matches Quoin's behavior, or null to reject all values
 */
public record EtcdFlag(
        String name,
        boolean isBoolean,
        @Nullable String plugin,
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
        if (plugin != null) {
            throw new ConfigException(
                    "flag " + shown(given) + " needs the plugin " + plugin + ", which is not installed");
        }
        throw new ConfigException("flag " + shown(given)
                + " is for v2 discovery, which etcd 3.7 removed: use --discovery-token and"
                + " --discovery-endpoints");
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
