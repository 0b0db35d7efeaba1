package dev.quoin.server.config;

import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import java.util.List;
import java.util.Map;

/**
 * The node's own configuration keys, in help order. Names, defaults and meanings are etcd's, except for the keys that
 * select plugins.
 */
public final class NodeKeys {
    /** The name of etcd's only logger. */
    static final String LOGGER = "zap";

    static final long MAX_WALS = 1_000_000_000;
    static final long MAX_REQUEST_BYTES = 512 << 20;
    static final String DEFAULT_PEER_URL = "http://localhost:2380";
    static final String DEFAULT_CLIENT_URL = "http://localhost:2379";
    static final String DEFAULT_CLUSTER = "default=" + DEFAULT_PEER_URL;

    static final String MEMORY = "memory";
    static final String IMPORT_ETCD = "import-etcd-data";

    /** An additional plugin directory outside the distribution. */
    public static final String PLUGIN_DIR = "plugin-dir";

    private NodeKeys() {}

    /** The keys of the node itself, without those of providers. */
    public static ConfigSpec spec() {
        return spec(Map.of());
    }

    /**
     * Returns the node's keys. The keys that select plugins get the given defaults, which come from the distribution.
     */
    public static ConfigSpec spec(Map<String, String> defaults) {
        ConfigSpec.Builder spec = ConfigSpec.builder();
        member(spec);
        limits(spec);
        clustering(spec);
        ClusterFeatures.addTo(spec);
        users(spec);
        EncryptionKeys.addTo(spec);
        plugins(spec, defaults);
        logging(spec);
        ObservabilityOptions.addTo(spec);
        BackupKeys.addTo(spec);
        AuditOptions.addTo(spec);
        TracingKeys.addTo(spec);
        IgnoredFlags.addTo(spec);
        return spec.advanced("store-sync-bytes").build();
    }

    private static void member(ConfigSpec.Builder spec) {
        spec.key("name", ConfigType.TEXT, "default", "Human-readable name of this member.")
                .key("data-dir", ConfigType.TEXT, null, "Data directory. Default: ${name}.quoin.")
                .key(
                        "wal-dir",
                        ConfigType.TEXT,
                        null,
                        "Directory for the write-ahead log, for example on another disk.")
                .key(
                        IMPORT_ETCD,
                        ConfigType.FLAG,
                        "false",
                        "If data-dir and wal-dir hold etcd's data, convert it at startup. etcd's files are kept in"
                                + " subdirectories.")
                .key(
                        MEMORY,
                        ConfigType.BYTES,
                        null,
                        "Memory that the node may use. Heap, caches and buffers are sized from it. Default: a"
                                + " share of the machine's memory or of the container limit.",
                        ConfigRange.between("192MiB", "1TiB"))
                .key(
                        "snapshot-count",
                        ConfigType.INTEGER,
                        "10000",
                        "Applied entries after which the log may be truncated.",
                        ConfigRange.atLeast("1"))
                .key(
                        "snapshot-catchup-entries",
                        ConfigType.INTEGER,
                        "5000",
                        "Entries kept for slow followers when the log is truncated.")
                .key(
                        "max-wals",
                        ConfigType.INTEGER,
                        "5",
                        "Number of log files to keep, obsolete ones included; 0 keeps all.",
                        ConfigRange.between("0", Long.toString(MAX_WALS)))
                .key(
                        "store-sync-bytes",
                        ConfigType.BYTES,
                        "16MiB",
                        "Bytes of requests after which the store is synced to disk. A restart replays the"
                                + " requests since the last sync, up to 4 times this size under load.",
                        ConfigRange.atLeast("1"))
                .key(
                        "unsafe-no-fsync",
                        ConfigType.FLAG,
                        "false",
                        "Do not wait for the log to reach the disk. Unsafe: if the machine fails, acknowledged"
                                + " writes are lost.")
                .key(
                        "heartbeat-interval",
                        ConfigType.INTEGER,
                        "100",
                        "Milliseconds between heartbeats.",
                        ConfigRange.atLeast("1"))
                .key(
                        "election-timeout",
                        ConfigType.INTEGER,
                        "1000",
                        "Milliseconds without a leader before an election.",
                        ConfigRange.atLeast("1"))
                .key(
                        "initial-election-tick-advance",
                        ConfigType.FLAG,
                        "true",
                        "Campaign soon after startup instead of waiting a full election timeout.")
                .key(
                        "listen-peer-urls",
                        ConfigType.LIST,
                        "http://localhost:2380",
                        "URLs to listen on for other members.")
                .key("listen-client-urls", ConfigType.LIST, "http://localhost:2379", "URLs to listen on for clients.")
                .key(
                        "listen-client-http-urls",
                        ConfigType.LIST,
                        null,
                        "URLs that serve HTTP to clients. If set, listen-client-urls serves no HTTP.")
                .key(
                        "listen-metrics-urls",
                        ConfigType.LIST,
                        null,
                        "Additional URLs that serve only metrics and health checks.")
                .key(
                        "config-file",
                        ConfigType.TEXT,
                        null,
                        "YAML file with the configuration. Flags and variables are then ignored.");
    }

    private static void limits(ConfigSpec.Builder spec) {
        spec.key(
                        "quota-backend-bytes",
                        ConfigType.INTEGER,
                        "0",
                        "Size of the store, in bytes, at which it refuses writes; 0 derives it from the volume.")
                .key(
                        "max-txn-ops",
                        ConfigType.INTEGER,
                        "128",
                        "Operations allowed in one transaction.",
                        ConfigRange.between("1", "2147483647"))
                .key(
                        "max-request-bytes",
                        ConfigType.INTEGER,
                        "1572864",
                        "Bytes allowed in one request.",
                        ConfigRange.between("1", Long.toString(MAX_REQUEST_BYTES)))
                .key(
                        "max-concurrent-streams",
                        ConfigType.INTEGER,
                        "4294967295",
                        "Maximum number of concurrent streams per client.",
                        ConfigRange.between("1", "4294967295"))
                .key(
                        "grpc-keepalive-min-time",
                        ConfigType.DURATION,
                        "5s",
                        "Shortest interval at which a client without TLS may ping the server.")
                .key(
                        "grpc-keepalive-interval",
                        ConfigType.DURATION,
                        "2h",
                        "Interval at which the server pings clients; 0 for never.")
                .key("grpc-keepalive-timeout", ConfigType.DURATION, "20s", "Time to wait for a ping response.")
                .key(
                        "watch-progress-notify-interval",
                        ConfigType.DURATION,
                        "10m",
                        "Interval between progress notifications to watchers that asked for them.")
                .key(
                        "shutdown-delay",
                        ConfigType.DURATION,
                        "0s",
                        "Time to keep serving after SIGTERM while /readyz fails, so that a load balancer can react.",
                        ConfigRange.between("0s", "1h"));
        CompactionKeys.addTo(spec);
    }

    private static void clustering(ConfigSpec.Builder spec) {
        spec.key(
                        "initial-advertise-peer-urls",
                        ConfigType.LIST,
                        DEFAULT_PEER_URL,
                        "Peer URLs that this member advertises to the other members.")
                .key(
                        "advertise-client-urls",
                        ConfigType.LIST,
                        DEFAULT_CLIENT_URL,
                        "Client URLs that this member advertises to clients.")
                .key(
                        "initial-cluster",
                        ConfigType.TEXT,
                        DEFAULT_CLUSTER,
                        "Members of the cluster to bootstrap or join, as name=url,name=url.");
        DiscoveryKeys.addTo(spec);
        spec.choice(
                        "initial-cluster-state",
                        "new",
                        List.of("new", "existing"),
                        "new bootstraps a cluster; existing joins a running one.")
                .key(
                        "initial-cluster-token",
                        ConfigType.TEXT,
                        "etcd-cluster",
                        "Token that distinguishes clusters bootstrapped with the same URLs.")
                .key(
                        "force-new-cluster",
                        ConfigType.FLAG,
                        "false",
                        "Restart this member from its data as the only member of the cluster. All others are"
                                + " removed.")
                .key(
                        "force-new-cluster-bump-amount",
                        ConfigType.INTEGER,
                        null,
                        "With --force-new-cluster, add this amount to the revision and mark the history as compacted."
                                + " If not given, the member chooses a revision that the cluster has never used.",
                        ConfigRange.between("0", "1000000000000000"))
                .key(
                        "max-learners",
                        ConfigType.INTEGER,
                        "1",
                        "Maximum number of learners in the cluster.",
                        ConfigRange.between("0", "2147483647"))
                .key(
                        "strict-reconfig-check",
                        ConfigType.FLAG,
                        "true",
                        "Refuse membership changes that would endanger the quorum.")
                .key(
                        "compact-hash-check-time",
                        ConfigType.DURATION,
                        "1m",
                        "Interval at which the leader compares the members' hashes of the last compaction.")
                .key(
                        "corrupt-check-time",
                        ConfigType.DURATION,
                        "5m",
                        "Interval at which the leader compares the members' hashes at its own revision; 0 for"
                                + " never.")
                .key(
                        "feature-gates",
                        ConfigType.TEXT,
                        "",
                        "Features to enable or disable, as name=true,name=false. On by default: CompactHashCheck,"
                                + " FastLeaseKeepAlive, PriorityRequest. Off: InitialCorruptCheck.");
    }

    private static void users(ConfigSpec.Builder spec) {
        spec.key(
                        "auth-token",
                        ConfigType.TEXT,
                        "simple",
                        "Type of authentication token: simple, or"
                                + " jwt,sign-method=...,pub-key=...,priv-key=...,ttl=5m.")
                .key(
                        "auth-token-ttl",
                        ConfigType.INTEGER,
                        "300",
                        "Seconds after which an unused simple token, or any external login, expires.",
                        ConfigRange.atLeast("0"))
                .key(
                        "bcrypt-cost",
                        ConfigType.INTEGER,
                        "10",
                        "Cost of hashing a password with bcrypt, from 4 to 31. Each step doubles the time.");
    }

    private static void plugins(ConfigSpec.Builder spec, Map<String, String> defaults) {
        spec.key("backend", ConfigType.TEXT, defaults.getOrDefault("backend", "rocksdb"), "The storage backend.")
                .key("consensus", ConfigType.TEXT, defaults.getOrDefault("consensus", "raft"), "The consensus engine.")
                .key(
                        "log",
                        ConfigType.TEXT,
                        null,
                        "External log (a database or message broker) for --consensus=shared-log.")
                .key(
                        "transport",
                        ConfigType.LIST,
                        defaults.getOrDefault("transport", "grpc,http"),
                        "The client transports.")
                .key("enable-v2", ConfigType.FLAG, "false", "Serve the etcd v2 API: adds v2 to the client transports.")
                .key(
                        "peer-transport",
                        ConfigType.TEXT,
                        defaults.getOrDefault("peer-transport", "grpc"),
                        "The transport between members.")
                .key(
                        PLUGIN_DIR,
                        ConfigType.TEXT,
                        defaults.get(PLUGIN_DIR),
                        "Additional plugin directory, for a read-only distribution.")
                .key(
                        "auth",
                        ConfigType.LIST,
                        null,
                        "Authentication plugins, tried in this order. Default: tls if a TLS flag is given, else none.");
    }

    private static void logging(ConfigSpec.Builder spec) {
        spec.choice("logger", LOGGER, List.of(LOGGER), "Accepted for etcd compatibility; zap is the only value.")
                .choice(
                        "log-level",
                        "info",
                        List.of("debug", "info", "warn", "error", "panic", "fatal"),
                        "Lowest level that is logged.")
                .choice(
                        "log-format",
                        "json",
                        List.of("json", "console"),
                        "Format of log lines: JSON or human-readable text.")
                .key(
                        "log-outputs",
                        ConfigType.LIST,
                        "default",
                        "Destinations of the log: default (standard error), stderr, stdout, or files to append"
                                + " to.")
                .key(
                        "enable-log-rotation",
                        ConfigType.FLAG,
                        "false",
                        "Rotate the log file of log-outputs when it is full.")
                .key(
                        "log-rotation-config-json",
                        ConfigType.TEXT,
                        "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false, \"compress\": false}",
                        "Rotation of log files: maxsize in MB, maxage in days, maxbackups in files, localtime in"
                                + " their names, compress.");
    }
}
