package dev.quoin.server.config;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The etcd 3.7 flags that Quoin rejects rather than ignores, because they need a plugin that is not loaded. As an
 * exception, Quoin accepts such a flag if its value matches Quoin's behavior. A manifest can therefore still set these
 * flags to their defaults.
 */
public final class EtcdFlags {
    private static final String TLS = "tls";
    private static final String HTTP = "http";
    private static final Map<String, EtcdFlag> FLAGS = new LinkedHashMap<>();

    static {
        plugin(
                TLS,
                List.of(
                        "cert-file",
                        "cipher-suites",
                        "client-cert-allowed-hostname",
                        "client-cert-file",
                        "client-crl-file",
                        "client-key-file",
                        "key-file",
                        "peer-cert-allowed-cn",
                        "peer-cert-allowed-hostname",
                        "peer-cert-file",
                        "peer-client-cert-file",
                        "peer-client-key-file",
                        "peer-crl-file",
                        "peer-key-file",
                        "peer-trusted-ca-file",
                        "self-signed-cert-validity",
                        "tls-max-version",
                        "tls-min-version",
                        "trusted-ca-file"));
        plugin(HTTP, List.of("cors", "host-whitelist"));
        plugin(HTTP, "enable-grpc-gateway", "false");
        plugin(TLS, "auto-tls", "false");
        plugin(TLS, "client-cert-auth", "false");
        plugin(TLS, "peer-auto-tls", "false");
        plugin(TLS, "peer-client-cert-auth", "false");
        plugin(TLS, "peer-skip-client-san-verification", "false");
    }

    private EtcdFlags() {}

    private static void plugin(String plugin, List<String> names) {
        for (String name : names) {
            FLAGS.put(name, new EtcdFlag(name, false, plugin, null));
        }
    }

    private static void plugin(String plugin, String name, String only) {
        FLAGS.put(name, new EtcdFlag(name, true, plugin, only));
    }

    /**
     * Returns the rejected flag with the given name. Returns null if etcd has no such flag, or if the node implements
     * the flag.
     */
    public static @Nullable EtcdFlag find(String name) {
        return FLAGS.get(name);
    }

    /** Returns all flags. */
    public static Collection<EtcdFlag> all() {
        return FLAGS.values();
    }
}
