package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The discovery flags, with etcd's names, defaults and errors. */
final class DiscoveryKeys {
    private static final String TOKEN = "discovery-token";
    private static final String ENDPOINTS = "discovery-endpoints";
    private static final String SRV = "discovery-srv";
    static final String FALLBACK = "discovery-fallback";
    private static final String PROXY = "proxy";

    private DiscoveryKeys() {}

    static void addTo(ConfigSpec.Builder spec) {
        spec.key(SRV, ConfigType.TEXT, "", "DNS domain whose SRV records name the members of a new cluster.")
                .key(
                        "discovery-srv-name",
                        ConfigType.TEXT,
                        "",
                        "Suffix of the service name in DNS, to distinguish clusters in one domain.")
                .key(
                        TOKEN,
                        ConfigType.TEXT,
                        "",
                        "Name under which the members of a new cluster register at --discovery-endpoints.")
                .key(ENDPOINTS, ConfigType.LIST, null, "Client endpoints of the cluster that serves discovery.")
                .key(
                        "discovery-dial-timeout",
                        ConfigType.DURATION,
                        "2s",
                        "Timeout for connecting and logging in to the discovery endpoints.")
                .key(
                        "discovery-request-timeout",
                        ConfigType.DURATION,
                        "5s",
                        "Timeout for a request to the discovery endpoints.")
                .key(
                        "discovery-keepalive-time",
                        ConfigType.DURATION,
                        "2s",
                        "Idle time after which a connection to a discovery endpoint is pinged.")
                .key("discovery-keepalive-timeout", ConfigType.DURATION, "6s", "Timeout for a keepalive ping.")
                .key(
                        "discovery-insecure-transport",
                        ConfigType.FLAG,
                        "true",
                        "Connect without TLS to discovery endpoints whose URL has no https.")
                .key(
                        "discovery-insecure-skip-tls-verify",
                        ConfigType.FLAG,
                        "false",
                        "Accept any certificate of the discovery endpoints; for tests only.")
                .key(
                        "discovery-cert",
                        ConfigType.TEXT,
                        "",
                        "File with the client certificate for the discovery endpoints.")
                .key("discovery-key", ConfigType.TEXT, "", "File with the private key of discovery-cert.")
                .key(
                        "discovery-cacert",
                        ConfigType.TEXT,
                        "",
                        "File with the CA certificates that verify the discovery endpoints.")
                .key(
                        "discovery-user",
                        ConfigType.TEXT,
                        "",
                        "User at the discovery endpoints, as name or name:password.")
                .secret(
                        "discovery-password",
                        ConfigType.TEXT,
                        "Password of discovery-user, if that flag has no password.")
                .choice(
                        FALLBACK,
                        "exit",
                        List.of("exit", PROXY),
                        "Accepted for etcd compatibility. A member always exits if discovery fails.");
    }

    /** Returns the discovery source, or null if the configuration lists the members. */
    static @Nullable ClusterSource read(ConfigValues values) {
        String domain = values.text(SRV);
        List<String> endpoints = values.list(ENDPOINTS);
        int sources = (listsMembers(values) ? 1 : 0) + (domain.isEmpty() ? 0 : 1) + (endpoints.isEmpty() ? 0 : 1);
        if (sources > 1 && !(domain.isEmpty() && endpoints.isEmpty())) {
            throw new ConfigException("multiple discovery or bootstrap flags are set. Choose one of"
                    + " \"initial-cluster\", \"discovery-endpoints\" or \"discovery-srv\"");
        }
        if (values.text(TOKEN).isEmpty() != endpoints.isEmpty()) {
            throw new ConfigException("both --" + TOKEN + " and --" + ENDPOINTS + " must be set");
        }
        if (!endpoints.isEmpty()) {
            return registry(values, endpoints);
        }
        return domain.isEmpty() ? null : new ClusterSource.Srv(domain, values.text("discovery-srv-name"));
    }

    /** Returns true if {@code --initial-cluster} says more than its default, which packaged files spell out. */
    static boolean listsMembers(ConfigValues values) {
        String text = values.text("initial-cluster");
        return !text.isBlank() && !text.equals(NodeKeys.DEFAULT_CLUSTER);
    }

    /** Returns the reason why a member without data cannot use the discovery flags, or null. */
    static @Nullable String bootstrapError(ConfigValues values, @Nullable ClusterSource source) {
        if (source instanceof ClusterSource.Registry
                && values.text("initial-cluster-state").equals("existing")) {
            return "discovery URL should not be set when joining existing initial cluster";
        }
        // Each member would found a cluster of its own.
        if (source == null && !listsMembers(values) && !values.text("discovery").isBlank()) {
            return "flag --discovery is for v2 discovery, which etcd 3.7 removed: use --discovery-token and"
                    + " --discovery-endpoints";
        }
        return null;
    }

    private static ClusterSource registry(ConfigValues values, List<String> endpoints) {
        String user = values.text("discovery-user");
        String password = values.optionalText("discovery-password").orElse("");
        // As in etcd, a user without a password does not log in.
        if (password.isEmpty() && !user.contains(":")) {
            user = "";
        }
        return new ClusterSource.Registry(
                values.text(TOKEN),
                endpoints,
                new ClusterSource.Timeouts(
                        values.duration("discovery-dial-timeout"),
                        values.duration("discovery-request-timeout"),
                        values.duration("discovery-keepalive-time"),
                        values.duration("discovery-keepalive-timeout")),
                new ClusterSource.Tls(
                        values.text("discovery-cert"),
                        values.text("discovery-key"),
                        values.text("discovery-cacert"),
                        values.flag("discovery-insecure-transport"),
                        values.flag("discovery-insecure-skip-tls-verify")),
                user,
                password);
    }
}
