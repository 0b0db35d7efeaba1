package dev.quoin.server.config;

import dev.quoin.api.config.ConfigKey;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Objects;

/** Maps the unusual values that etcd accepts for its flags to the values that have the same effect in Quoin. */
final class EtcdValues {
    /** More entries than a log can have, yet small enough to be added to an index. */
    private static final long MAX_ENTRIES = 1L << 60;

    /** The longest duration whose nanoseconds can be added to a clock value. */
    private static final long MAX_SECONDS = 1L << 32;

    private EtcdValues() {}

    /** Returns the value to use for one of the node's keys. */
    static String normalize(ConfigKey key, String text) {
        String byDefault = Objects.requireNonNullElse(key.defaultText(), "");
        return switch (key.name()) {
            // A unit file gives an empty value for an unset variable.
            case "listen-peer-urls",
                    "listen-client-urls",
                    "initial-advertise-peer-urls",
                    "advertise-client-urls",
                    "auto-compaction-retention",
                    "log-format" -> text.isEmpty() ? byDefault : text;
            case "log-level" -> logLevel(text.toLowerCase(Locale.ROOT));
            case "metrics" -> text.equals("extensive") ? text : byDefault;
            case "snapshot-count" -> text.equals("0") ? byDefault : atMost(text, MAX_ENTRIES);
            case "snapshot-catchup-entries", "max-snapshots" -> atMost(text, MAX_ENTRIES);
            case "max-concurrent-streams" -> text.equals("0") ? byDefault : text;
            case "max-txn-ops", "max-learners" -> atMost(text, Integer.MAX_VALUE);
            case "max-wals" -> atMost(text, NodeKeys.MAX_WALS);
            case "max-request-bytes" -> atMost(text, NodeKeys.MAX_REQUEST_BYTES);
            case "auth-token-ttl" -> atMost(text, MAX_SECONDS);
            default -> text;
        };
    }

    private static String logLevel(String name) {
        return switch (name) {
            case "" -> "info";
            case "warning" -> "warn";
            case "dpanic" -> "panic";
            default -> name;
        };
    }

    /** Lowers a number that etcd's unsigned type can hold. Any other text is left for the parser to reject. */
    private static String atMost(String text, long limit) {
        try {
            BigInteger number = new BigInteger(text);
            return number.bitLength() <= Long.SIZE && number.compareTo(BigInteger.valueOf(limit)) > 0
                    ? Long.toString(limit)
                    : text;
        } catch (NumberFormatException e) {
            return text;
        }
    }
}
