package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.node.AuthOptions;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The node's typed and validated configuration.
 *
 * @param features automatic repair, leader priority and read replicas
 * @param corruption the corruption checks between members
 * @param compaction automatic compaction
 * @param auth user authentication
 * @param limits request and storage limits
 * @param urls the listen and advertise URLs
 * @param plugins the names of the selected providers
 */
public record NodeOptions(
        Identity identity,
        Joining joining,
        Reconfiguration reconfiguration,
        ClusterFeatures features,
        Timing timing,
        Durability durability,
        CorruptionOptions corruption,
        CompactionOptions compaction,
        AuthOptions auth,
        NodeLimits limits,
        ListenUrls urls,
        Chosen plugins) {
    private static final int MAX_HASHING = 8;

    /**
     * The member's name and directories.
     *
     * @param dataDir the data directory
     * @param walDir the WAL directory, or null if the log is in the data directory
     * @param hasDefaultDataDir whether {@code --data-dir} is not set
     */
    public record Identity(
            String name, Path dataDir, @Nullable Path walDir, boolean hasDefaultDataDir) {
        /** Returns true if the member has an identity and a log, so that its peer URLs are registered. */
        boolean hasData() {
            Path log = walDir == null ? dataDir.resolve("member/wal") : walDir;
            String[] names = log.toFile().list();
            return Files.exists(dataDir.resolve("member/identity"))
                    && names != null
                    && Stream.of(names).anyMatch(file -> file.endsWith(".log"));
        }
    }

    /**
     * Bootstrap options.
     *
     * @param cluster the members of the new cluster, or of the cluster to join
     * @param source the discovery source, or null if {@code cluster} lists the members
     * @param existing whether the member joins an existing cluster
     * @param forceNew whether a member with data restarts as a single-member cluster
     * @param importsEtcd whether a member that finds etcd's data imports it
     * @param error the reason why a member without data cannot use these options, or null. As in etcd, a member with
     *     data starts regardless
     */
    public record Joining(
            InitialCluster cluster,
            @Nullable ClusterSource source,
            boolean existing,
            boolean forceNew,
            boolean importsEtcd,
            @Nullable String error) {
        /**
         * Checks what a member without data needs before it looks for its cluster.
         *
         * @throws ConfigException naming the invalid flag
         */
        public void requireUsable() {
            if (error != null) {
                throw new ConfigException(error);
            }
        }
    }

    /**
     * Restrictions on membership changes.
     *
     * @param maxLearners the maximum number of learners
     * @param strict whether changes that endanger the quorum are rejected
     */
    public record Reconfiguration(int maxLearners, boolean strict) {}

    /**
     * Leader election timing.
     *
     * @param heartbeat time between heartbeats
     * @param election time without a leader before an election
     */
    public record Timing(Duration heartbeat, Duration election) {
        private static final long MAX_ELECTION_MILLIS = 50_000;

        static Timing read(ConfigValues values) {
            long heartbeat = values.number("heartbeat-interval");
            long election = values.number("election-timeout");
            if (5 * heartbeat > election) {
                throw new ConfigException("--election-timeout[" + election
                        + "ms] should be at least as 5 times as --heartbeat-interval[" + heartbeat + "ms]");
            }
            if (election > MAX_ELECTION_MILLIS) {
                throw new ConfigException("--election-timeout[" + election
                        + "ms] is too long, and should be set less than " + MAX_ELECTION_MILLIS + "ms");
            }
            return new Timing(Duration.ofMillis(heartbeat), Duration.ofMillis(election));
        }
    }

    /**
     * Durability options.
     *
     * @param snapshotCount the number of applied entries after which the log may be truncated
     * @param syncBytes the total size of applied requests, in bytes, after which the store is synced
     * @param unsafeNoFsync whether to skip fsync for the log
     */
    public record Durability(long snapshotCount, long syncBytes, boolean unsafeNoFsync) {}

    /**
     * The names of the selected providers.
     *
     * @param log the shared log provider, or null if the consensus engine stores the log itself
     * @param auth the authentication providers; if the list is empty, a provider is selected when one of its flags is
     *     set
     */
    public record Chosen(
            String backend,
            String consensus,
            @Nullable String log,
            List<String> transports,
            String peerTransport,
            List<String> auth) {}

    /**
     * Reads the node's values.
     *
     * @throws ConfigException if values conflict
     */
    public static NodeOptions of(ConfigValues values) {
        String name = values.text("name");
        Identity identity = new Identity(
                name,
                dataDir(values),
                path(values, "wal-dir").orElse(null),
                path(values, "data-dir").isEmpty());
        ListenUrls urls = ListenUrls.read(values, identity);
        ClusterSource source = DiscoveryKeys.read(values);
        Timing timing = Timing.read(values);
        ClusterFeatures features = ClusterFeatures.read(values, source != null);
        Joining joining = joining(values, source, name, urls.advertisePeer());
        if (features.repairs()) {
            // The member may lose its data at any time.
            joining.requireUsable();
        }
        return new NodeOptions(
                identity,
                joining,
                new Reconfiguration((int) values.number("max-learners"), values.flag("strict-reconfig-check")),
                features,
                timing,
                new Durability(
                        values.number("snapshot-count"),
                        values.number("store-sync-bytes"),
                        values.flag("unsafe-no-fsync")),
                corruption(values),
                CompactionKeys.read(values),
                auth(values),
                NodeLimits.read(values),
                urls,
                chosen(values));
    }

    /** The default data directory differs from etcd's, so the member would find no data and bootstrap a cluster. */
    private static boolean importsEtcd(ConfigValues values) {
        boolean imports = values.flag(NodeKeys.IMPORT_ETCD);
        if (imports && path(values, "data-dir").isEmpty()) {
            throw new ConfigException("--" + NodeKeys.IMPORT_ETCD + " requires --data-dir; etcd's default is "
                    + values.text("name") + ".etcd");
        }
        return imports;
    }

    private static Optional<Path> path(ConfigValues values, String key) {
        return values.optionalText(key).filter(text -> !text.isEmpty()).map(Path::of);
    }

    /** Reads the authentication options. Concurrent password hashing is limited to half of the processors. */
    private static AuthOptions auth(ConfigValues values) {
        return AuthOptions.of(
                values.text("auth-token"),
                Duration.ofSeconds(values.number("auth-token-ttl")),
                values.number("bcrypt-cost"),
                Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_HASHING));
    }

    /** Returns a copy with the discovered members. */
    public NodeOptions withCluster(InitialCluster found) {
        return with(new Joining(
                found, joining.source, joining.existing, joining.forceNew, joining.importsEtcd, joining.error));
    }

    /** Returns a copy that does not force a new cluster. */
    public NodeOptions withoutForce() {
        return with(new Joining(
                joining.cluster, joining.source, joining.existing, false, joining.importsEtcd, joining.error));
    }

    private NodeOptions with(Joining changed) {
        return new NodeOptions(
                identity,
                changed,
                reconfiguration,
                features,
                timing,
                durability,
                corruption,
                compaction,
                auth,
                limits,
                urls,
                plugins);
    }

    private static CorruptionOptions corruption(ConfigValues values) {
        Duration atCompactions = values.duration("compact-hash-check-time");
        if (atCompactions.isZero() || atCompactions.isNegative()) {
            throw new ConfigException(
                    "--compact-hash-check-time must be >0 (set to " + atCompactions.toSeconds() + "s)");
        }
        Duration atPresent = values.duration("corrupt-check-time");
        FeatureGates gates = FeatureGates.parse(values.text("feature-gates"));
        return new CorruptionOptions(
                gates.isOn(FeatureGates.COMPACT_HASH_CHECK) ? atCompactions : Duration.ZERO,
                atPresent.isNegative() ? Duration.ZERO : atPresent,
                gates.isOn(FeatureGates.INITIAL_CORRUPT_CHECK));
    }

    /**
     * Reads the bootstrap options. As in etcd, setting only the member's name is enough: with the default
     * {@code --initial-cluster}, the result is a single-member cluster with that name and the advertised URLs.
     */
    private static Joining joining(
            ConfigValues values, @Nullable ClusterSource source, String name, List<URI> advertised) {
        String token = source instanceof ClusterSource.Registry registry
                ? registry.token()
                : values.text("initial-cluster-token");
        String text = values.text("initial-cluster");
        InitialCluster cluster = new InitialCluster(Map.of(name, advertised), token);
        String error = DiscoveryKeys.bootstrapError(values, source);
        if (source == null && (name.equals("default") || !text.equals(NodeKeys.DEFAULT_CLUSTER))) {
            try {
                cluster = InitialCluster.parse(text, token);
            } catch (UsageException e) {
                error = e.getMessage();
            }
        }
        return new Joining(
                cluster,
                source,
                values.text("initial-cluster-state").equals("existing"),
                values.flag("force-new-cluster"),
                importsEtcd(values),
                error);
    }

    /**
     * Validates the options that apply only to a member without data.
     *
     * @throws ConfigException naming the conflict
     */
    public void checkBootstrap(UrlEquality equality) {
        joining.requireUsable();
        // Discovery has already matched this member's advertised URLs by address.
        if (joining.existing || joining.source != null) {
            joining.cluster.checkJoin(identity.name);
        } else {
            joining.cluster.checkNew(identity.name, urls.advertisePeer(), equality);
        }
    }

    private static Chosen chosen(ConfigValues values) {
        List<String> transports = values.list("transport");
        if (transports.isEmpty()) {
            throw new ConfigException("--transport must name at least one client transport");
        }
        return new Chosen(
                values.text("backend"),
                values.text("consensus"),
                values.optionalText("log").filter(name -> !name.isEmpty()).orElse(null),
                transports,
                values.text("peer-transport"),
                values.list("auth"));
    }

    static Path dataDir(ConfigValues values) {
        return path(values, "data-dir")
                .orElseGet(() -> DefaultDataDirectory.choose(
                        values.text("name"), "etcd".equals(System.getProperty("quoin.called"))));
    }
}
