package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.config.MemoryPart;
import dev.quoin.api.config.MemoryShare;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of the peer transport.
 *
 * @param queueMessages the maximum number of queued messages per lane and member
 * @param queueBytes the maximum total size of those messages
 * @param dialTimeout the timeout for connecting and the handshake together
 * @param callTimeout the timeout of a peer RPC
 * @param idleTimeout the time without input after which a connection is closed
 * @param maxConnections the maximum number of inbound peer connections
 * @param plain whether message connections switch from HTTP/2 to plain framing after the handshake
 * @param compresses whether messages are compressed if the other member supports that
 * @param dialBack whether this member requests and offers reverse connections
 */
public record PeerSettings(
        int queueMessages,
        long queueBytes,
        Duration dialTimeout,
        Duration callTimeout,
        Duration idleTimeout,
        int maxConnections,
        boolean plain,
        boolean compresses,
        boolean dialBack) {
    private static final String QUEUE_MESSAGES = "peer-queue-messages";
    private static final String QUEUE_BYTES = "peer-queue-bytes";
    private static final String DIAL_TIMEOUT = "peer-dial-timeout";
    private static final String CALL_TIMEOUT = "peer-call-timeout";
    private static final String IDLE_TIMEOUT = "peer-idle-timeout";
    private static final String MAX_CONNECTIONS = "peer-max-connections";
    private static final String FRAMING = "peer-framing";
    private static final String PLAIN = "plain";
    private static final String COMPRESSION = "peer-compression";
    private static final String ZSTD = "zstd";
    private static final String DIAL_BACK = "peer-dial-back";

    /** Reads the settings from configuration values. */
    public static PeerSettings of(ConfigValues values) {
        return new PeerSettings(
                (int) values.number(QUEUE_MESSAGES),
                (int) values.number(QUEUE_BYTES),
                values.duration(DIAL_TIMEOUT),
                values.duration(CALL_TIMEOUT),
                values.duration(IDLE_TIMEOUT),
                (int) values.number(MAX_CONNECTIONS),
                values.text(FRAMING).equals(PLAIN),
                values.text(COMPRESSION).equals(ZSTD),
                values.flag(DIAL_BACK));
    }

    /** Returns the specification of the configuration keys. */
    public static ConfigSpec spec() {
        return ConfigSpec.builder()
                .key(
                        QUEUE_MESSAGES,
                        ConfigType.INTEGER,
                        "4096",
                        "Maximum number of queued messages per member.",
                        ConfigRange.between("16", "2147483647"))
                .size(
                        QUEUE_BYTES,
                        MemoryShare.atMostDefault(MemoryPart.HEAP, 4),
                        "64MiB",
                        "Maximum size of the queued messages per member.",
                        ConfigRange.between("1MiB", "2147483647"))
                .key(
                        DIAL_TIMEOUT,
                        ConfigType.DURATION,
                        "2s",
                        "Timeout for connecting to a member, handshake included.",
                        ConfigRange.atLeast("1ms"))
                .key(
                        CALL_TIMEOUT,
                        ConfigType.DURATION,
                        "5s",
                        "Timeout for an RPC to another member.",
                        ConfigRange.atLeast("1ms"))
                .key(
                        IDLE_TIMEOUT,
                        ConfigType.DURATION,
                        "5s",
                        "Idle time after which a connection to a member is closed.",
                        ConfigRange.atLeast("1ms"))
                .key(
                        MAX_CONNECTIONS,
                        ConfigType.INTEGER,
                        "1000",
                        "Maximum number of inbound peer connections.",
                        ConfigRange.between("1", "2147483647"))
                .choice(
                        FRAMING,
                        PLAIN,
                        List.of(PLAIN, "http2"),
                        "Framing of messages after the handshake between members. plain costs less, proxies may"
                                + " need http2.")
                .choice(COMPRESSION, ZSTD, List.of(ZSTD, "none"), "Compression of messages between members.")
                .key(
                        DIAL_BACK,
                        ConfigType.FLAG,
                        "true",
                        "Reach a member that cannot be dialed by asking it to dial back.")
                .build();
    }
}
