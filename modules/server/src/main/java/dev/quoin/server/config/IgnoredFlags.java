package dev.quoin.server.config;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The etcd 3.7 flags that Quoin accepts but ignores, so that a command line written for etcd also starts Quoin. For
 * each such flag that is set, the startup log explains why it has no effect. The value must still have the type that
 * etcd requires.
 */
public final class IgnoredFlags {
    private static final String NO_BBOLT = "the store is not a bbolt file";
    private static final String NO_V2_DISCOVERY = "there is no v2 discovery";
    private static final String OWN_TIMEOUTS = "peer connections have their own timeouts";
    private static final String OWN_PACE = "compaction yields to writes automatically";
    private static final String PLAIN_SOCKETS = "listening sockets use the default socket options";

    private static final Map<String, Key> KEYS = new LinkedHashMap<>();

    static {
        key("backend-batch-interval", ConfigType.DURATION, null, NO_BBOLT);
        key("backend-batch-limit", ConfigType.INTEGER, "0", NO_BBOLT);
        key("backend-bbolt-freelist-type", ConfigType.TEXT, "map", NO_BBOLT);
        key(
                "bootstrap-defrag-threshold-megabytes",
                ConfigType.INTEGER,
                null,
                "the store is never defragmented at startup");
        key("compaction-batch-limit", ConfigType.INTEGER, "1000", OWN_PACE);
        key("compaction-sleep-interval", ConfigType.DURATION, null, OWN_PACE);
        key("discovery", ConfigType.TEXT, "", NO_V2_DISCOVERY);
        key("discovery-proxy", ConfigType.TEXT, "", NO_V2_DISCOVERY);
        key("downgrade-check-time", ConfigType.DURATION, null, "clusters do not downgrade automatically");
        key("max-snapshots", ConfigType.INTEGER, "5", "a member keeps no snapshot files, only its store");
        key("memory-mlock", ConfigType.FLAG, null, "memory is not locked");
        key("pre-vote", ConfigType.FLAG, "true", "pre-vote is always enabled");
        key("raft-read-timeout", ConfigType.DURATION, "5s", OWN_TIMEOUTS);
        key("raft-write-timeout", ConfigType.DURATION, "5s", OWN_TIMEOUTS);
        key("socket-reuse-address", ConfigType.FLAG, "false", PLAIN_SOCKETS);
        key("socket-reuse-port", ConfigType.FLAG, "false", PLAIN_SOCKETS);
        key("v2-deprecation", ConfigType.TEXT, "write-only", "there is no v2 store");
    }

    private IgnoredFlags() {}

    private record Key(ConfigType type, @Nullable String defaultText, String reason) {}

    private static void key(String name, ConfigType type, @Nullable String defaultText, String reason) {
        KEYS.put(name, new Key(type, defaultText, reason));
    }

    /** Adds a key for each ignored flag to the node's configuration spec. */
    static void addTo(ConfigSpec.Builder spec) {
        KEYS.forEach((name, key) -> spec.key(
                name,
                key.type,
                key.defaultText,
                "Accepted for etcd compatibility, but has no effect: " + key.reason + "."));
    }

    /** Returns the reason why a flag is ignored, or null if it is not ignored. */
    public static @Nullable String reason(String name) {
        Key key = KEYS.get(name);
        return key == null ? null : key.reason;
    }

    /** Returns the names of all flags without effect. */
    public static Iterable<String> names() {
        return KEYS.keySet();
    }
}
