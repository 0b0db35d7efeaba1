package dev.quoin.server.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The two TLS sections of etcd's configuration file. Their keys are short forms of the TLS flags. */
enum SecuritySection {
    /** Settings for client listeners. */
    CLIENT(
            "client-transport-security",
            "",
            Map.of("allowed-cn", "client-cert-allowed-cn", "allowed-hostname", "client-cert-allowed-hostname")),
    /** Settings for peer listeners. */
    PEER(
            "peer-transport-security",
            "peer-",
            Map.of(
                    "allowed-cn", "peer-cert-allowed-cn",
                    "allowed-hostname", "peer-cert-allowed-hostname",
                    "client-cert-auth", "peer-client-cert-auth",
                    // The spelling in the sample file of etcd 3.3.
                    "peer-client-cert-auth", "peer-client-cert-auth"));

    /** Keys whose flag name is the section's prefix followed by the key. */
    private static final String SAME =
            "cert-file|key-file|client-cert-file|client-key-file|client-cert-auth|trusted-ca-file|ca-file|auto-tls|skip-client-san-verification";

    private final String section;
    private final String prefix;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of
    private final Map<String, String> others;

    SecuritySection(String section, String prefix, Map<String, String> others) {
        this.section = section;
        this.prefix = prefix;
        this.others = others;
    }

    /** The section with this name, or null. */
    static @Nullable SecuritySection of(String name) {
        for (SecuritySection known : values()) {
            if (known.section.equals(name)) {
                return known;
            }
        }
        return null;
    }

    /** Returns the flag that corresponds to a key of the section, or null if etcd has no such key. */
    @Nullable
    String flag(String key) {
        String other = others.get(key);
        return other != null ? other : key.matches(SAME) ? prefix + key : null;
    }
}
