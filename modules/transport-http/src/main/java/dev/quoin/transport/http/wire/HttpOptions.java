package dev.quoin.transport.http.wire;

import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.config.MemoryPart;
import dev.quoin.api.config.MemoryShare;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of the HTTP transport.
 *
 * @param gateway whether to serve the JSON API
 * @param cors the allowed origins; {@code *} for all
 * @param hostWhitelist the host names allowed in plaintext requests; {@code *} for all, empty for the default
 * @param headerBytes the maximum size of the request headers
 * @param headerTimeout the timeout for the request headers, measured from their first byte
 * @param bodyTimeout the timeout for a request body that is not streamed
 * @param idleTimeout how long a connection may wait for its next request
 * @param heldBytes the maximum total size of incomplete requests, across all connections
 * @param responseBytes the limit on unread responses, across all connections
 */
public record HttpOptions(
        boolean gateway,
        List<String> cors,
        List<String> hostWhitelist,
        int headerBytes,
        Duration headerTimeout,
        Duration bodyTimeout,
        Duration idleTimeout,
        long heldBytes,
        long responseBytes) {
    private static final String GATEWAY = "enable-grpc-gateway";
    private static final String CORS = "cors";
    private static final String HOST_WHITELIST = "host-whitelist";
    private static final String HEADER_BYTES = "max-header-bytes";
    private static final String HEADER_TIMEOUT = "header-timeout";
    private static final String BODY_TIMEOUT = "body-timeout";
    private static final String IDLE_TIMEOUT = "idle-timeout";
    private static final String HELD_BYTES = "max-held-requests";
    private static final String RESPONSE_BYTES = "max-large-responses";

    /** Reads the options from configuration values. */
    public static HttpOptions of(ConfigValues values) {
        return new HttpOptions(
                values.flag(GATEWAY),
                values.list(CORS),
                values.list(HOST_WHITELIST),
                (int) values.number(HEADER_BYTES),
                values.duration(HEADER_TIMEOUT),
                values.duration(BODY_TIMEOUT),
                values.duration(IDLE_TIMEOUT),
                values.number(HELD_BYTES),
                values.number(RESPONSE_BYTES));
    }

    /** Returns the specification of the configuration keys. The first three have no prefix, as in etcd. */
    public static ConfigSpec spec() {
        return ConfigSpec.builder()
                .bare(GATEWAY, ConfigType.FLAG, "true", "Serve the API as JSON under /v3/.")
                .bare(CORS, ConfigType.LIST, "", "Origins whose web pages may send requests (CORS); * for all.")
                .bare(
                        HOST_WHITELIST,
                        ConfigType.LIST,
                        "",
                        "Host names that requests without TLS may use; * for all. If empty, only browsers are limited, to this member's names.")
                .key(
                        HEADER_BYTES,
                        ConfigType.BYTES,
                        "64KiB",
                        "Maximum size of the request headers.",
                        ConfigRange.between("1KiB", "16MiB"))
                .key(
                        HEADER_TIMEOUT,
                        ConfigType.DURATION,
                        "10s",
                        "Timeout for the headers of a request, from their first byte.",
                        ConfigRange.atLeast("1ms"))
                .key(
                        BODY_TIMEOUT,
                        ConfigType.DURATION,
                        "1m",
                        "Timeout for the body of a request.",
                        ConfigRange.atLeast("1ms"))
                .key(
                        IDLE_TIMEOUT,
                        ConfigType.DURATION,
                        "5m",
                        "Idle time after which a connection is closed.",
                        ConfigRange.atLeast("1ms"))
                .size(
                        HELD_BYTES,
                        MemoryShare.atMostDefault(MemoryPart.HEAP, 8),
                        "32MiB",
                        "Buffer for incomplete requests of all connections of a port. Above 25% usage, large"
                                + " requests take turns.",
                        ConfigRange.any())
                .size(
                        RESPONSE_BYTES,
                        MemoryShare.of(MemoryPart.HEAP, 16),
                        "16MiB",
                        "Memory for unread responses. Above it, clients that do not read are disconnected.",
                        ConfigRange.atLeast("1MiB"))
                .advanced(HEADER_BYTES, HEADER_TIMEOUT, BODY_TIMEOUT, IDLE_TIMEOUT, HELD_BYTES, RESPONSE_BYTES)
                .build();
    }
}
