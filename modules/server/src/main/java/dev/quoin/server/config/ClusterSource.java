package dev.quoin.server.config;

import java.time.Duration;
import java.util.List;

/** The source of the initial cluster if the configuration does not list the members. */
public sealed interface ClusterSource {
    /**
     * Discovery through the DNS SRV records of a domain. {@code serviceName} is an optional suffix for the SRV service
     * name, and may be empty.
     */
    record Srv(String domain, String serviceName) implements ClusterSource {}

    /**
     * etcd's v3 discovery: each member registers in another cluster.
     *
     * @param token identifies the new cluster
     * @param endpoints the endpoints of the discovery cluster
     * @param timeouts the connection and request timeouts
     * @param tls the TLS settings
     * @param user the user name, or empty for anonymous access
     * @param password the user's password
     */
    record Registry(String token, List<String> endpoints, Timeouts timeouts, Tls tls, String user, String password)
            implements ClusterSource {
        /** Omits the password. */
        @Override
        public String toString() {
            return token + " at " + String.join(",", endpoints);
        }
    }

    /**
     * The timeouts for the discovery cluster.
     *
     * @param dial the timeout for connecting and logging in
     * @param request the timeout for a request
     * @param keepAlive the idle time before a keepalive ping
     * @param keepAliveTimeout the timeout for a keepalive ping
     */
    record Timeouts(Duration dial, Duration request, Duration keepAlive, Duration keepAliveTimeout) {}

    /** TLS settings. A file name is empty if it is not configured. */
    record Tls(String cert, String key, String authorities, boolean insecureTransport, boolean skipVerify) {}
}
