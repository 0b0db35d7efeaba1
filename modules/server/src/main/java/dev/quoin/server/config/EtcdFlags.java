package dev.quoin.server.config;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The etcd 3.7 flags that need a plugin, and those that etcd's help lists although etcd rejects them. They are rejected
 * rather than ignored. A value that matches Quoin's behavior is accepted, so that manifests that spell out defaults
 * still work.
 */
public final class EtcdFlags {
    private static final String TLS = "tls";
    private static final String HTTP = "http";
    private static final Map<String, EtcdFlag> FLAGS = new LinkedHashMap<>();

    static {
        gone("discovery", "discovery-proxy");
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

    private static void gone(String... names) {
        for (String name : names) {
            FLAGS.put(name, new EtcdFlag(name, false, null, null));
        }
    }

    private static void plugin(String plugin, List<String> names) {
        for (String name : names) {
            FLAGS.put(name, new EtcdFlag(name, false, plugin, null));
        }
    }

    private static void plugin(String plugin, String name, String only) {
        FLAGS.put(name, new EtcdFlag(name, true, plugin, only));
    }

    /** Returns the named flag, or null if etcd does not have it or the node implements it. */
    public static @Nullable EtcdFlag find(String name) {
        return FLAGS.get(name);
    }

    /** Returns all flags. */
    public static Collection<EtcdFlag> all() {
        return FLAGS.values();
    }
}
