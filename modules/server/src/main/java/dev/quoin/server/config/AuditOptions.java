package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import org.jspecify.annotations.Nullable;

/**
 * Audit log options.
 *
 * @param target a file, or {@code -} for standard output
 * @param rotation the rotation settings, as JSON
 * @param policy the policy file, or null to record all calls
 */
public record AuditOptions(
        String target, String rotation, @Nullable String policy) {
    /** The name of the flag that sets {@link #rotation}. */
    public static final String ROTATION = "audit-log-rotation-config-json";

    private static final String LOG = "audit-log";
    private static final String POLICY = "audit-policy";

    static void addTo(ConfigSpec.Builder spec) {
        spec.key(
                        LOG,
                        ConfigType.TEXT,
                        "",
                        "File for the audit log, with a line for each client call: user, keys and result; - for"
                                + " standard output.")
                .key(
                        ROTATION,
                        ConfigType.TEXT,
                        "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false, \"compress\": false}",
                        "Rotation of the audit log, in the form of log-rotation-config-json.")
                .key(POLICY, ConfigType.TEXT, "", "YAML file that selects the calls for the audit log. Default: all.");
    }

    /**
     * Reads the options.
     *
     * @return null if auditing is disabled
     * @throws ConfigException if a policy is given without a log
     */
    public static @Nullable AuditOptions of(ConfigValues values) {
        String target = values.text(LOG);
        String policy = values.text(POLICY);
        if (!target.isEmpty()) {
            return new AuditOptions(target, values.text(ROTATION), policy.isEmpty() ? null : policy);
        }
        if (!policy.isEmpty()) {
            throw new ConfigException("--" + POLICY + " requires --" + LOG);
        }
        return null;
    }
}
