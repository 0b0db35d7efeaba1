package dev.quoin.auth.tls.config;

import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.auth.TlsVersion;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses Go's names for TLS versions and cipher suites. */
public final class GoNames {
    /** The suites that are configurable for TLS 1.2 in Go. Both Go and the JDK use the IANA names. */
    private static final Set<String> SUITES = Set.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_RSA_WITH_RC4_128_SHA",
            "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256");

    /**
     * The TLS 1.3 suites. Go accepts these names in the configuration, but they have no effect, because Go always
     * enables all TLS 1.3 suites.
     */
    private static final Set<String> ALWAYS =
            Set.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** Two pre-standard names that etcd still accepts. */
    private static final Set<String> SHORT =
            Set.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305");

    private GoNames() {}

    /**
     * Parses the configured TLS versions and cipher suites.
     *
     * @throws ConfigException with etcd's error text if they are invalid
     */
    public static TlsRules rules(ConfigValues values) {
        String min = values.text("tls-min-version");
        String max = values.text("tls-max-version");
        TlsVersion from = version("tls-min-version", min, TlsVersion.TLS_1_2);
        TlsVersion to = version("tls-max-version", max, TlsVersion.TLS_1_3);
        if (from.compareTo(to) > 0) {
            throw new ConfigException("min version (" + min + ") is greater than max version (" + max + ")");
        }
        List<String> named = values.list("cipher-suites");
        if (from == TlsVersion.TLS_1_3 && !named.isEmpty()) {
            throw new ConfigException("cipher suites cannot be configured when only TLS1.3 is enabled");
        }
        List<String> suites = suites(named);
        if (suites.isEmpty() && !named.isEmpty()) {
            // Only TLS 1.3 suites are listed, so TLS 1.2 cannot be negotiated.
            if (to == TlsVersion.TLS_1_2) {
                throw new ConfigException("--cipher-suites lists no TLS1.2 cipher suite");
            }
            return new TlsRules(TlsVersion.TLS_1_3, to, suites);
        }
        return new TlsRules(from, to, suites);
    }

    private static TlsVersion version(String key, String text, TlsVersion unset) {
        return switch (text) {
            case "" -> unset;
            case "TLS1.2" -> TlsVersion.TLS_1_2;
            case "TLS1.3" -> TlsVersion.TLS_1_3;
            default ->
                throw new ConfigException(
                        "unexpected TLS version \"" + text + "\" (must be one of: TLS1.2, TLS1.3) for --" + key);
        };
    }

    private static List<String> suites(List<String> named) {
        List<String> suites = new ArrayList<>();
        for (String name : named) {
            String full = SHORT.contains(name) ? name + "_SHA256" : name;
            if (SUITES.contains(full)) {
                suites.add(full);
            } else if (!ALWAYS.contains(full)) {
                throw new ConfigException("unexpected TLS cipher suite \"" + name + "\" for --cipher-suites");
            }
        }
        return suites;
    }
}
