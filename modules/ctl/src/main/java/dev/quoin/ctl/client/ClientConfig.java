package dev.quoin.ctl.client;

import java.time.Duration;
import java.util.List;

/**
 * The connection settings for a cluster.
 *
 * @param endpoints the members' client endpoints; at least one
 * @param dialTimeout the timeout for authentication
 * @param keepAliveTime the idle time after which a connection is pinged
 * @param keepAliveTimeout the timeout for the response to a ping
 * @param maxSend the maximum request size in bytes, or 0 for 2 MiB
 * @param maxReceive the maximum response size in bytes, or 0 for no limit
 * @param tls the TLS settings
 * @param credentials the credentials to authenticate with
 * @param debug whether to log requests and connections
 */
public record ClientConfig(
        List<String> endpoints,
        Duration dialTimeout,
        Duration keepAliveTime,
        Duration keepAliveTimeout,
        int maxSend,
        int maxReceive,
        TlsConfig tls,
        Credentials credentials,
        boolean debug) {

    /** Returns a copy of this configuration with different endpoints. */
    public ClientConfig at(List<String> others) {
        return new ClientConfig(
                others, dialTimeout, keepAliveTime, keepAliveTimeout, maxSend, maxReceive, tls, credentials, debug);
    }
}
