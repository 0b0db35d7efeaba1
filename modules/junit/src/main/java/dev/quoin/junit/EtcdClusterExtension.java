package dev.quoin.junit;

import dev.quoin.embedded.QuoinCluster;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.embedded.QuoinTls;
import dev.quoin.junit.log.DebugLogging;
import dev.quoin.junit.log.LastLines;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that runs a cluster in the test's process. Its name and accessors match those of jetcd's extension,
 * so a test can switch from jetcd's extension to this one by changing the import.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final EtcdClusterExtension cluster = EtcdClusterExtension.builder().withNodes(3).build();
 * }</pre>
 *
 * <p>In a static field, the extension provides one cluster for all tests of the class. In an instance field, it
 * provides a new cluster for each test. With {@link Builder#forTheRun}, all classes share one cluster. Before a cluster
 * is reused, the extension removes its faults, restarts its stopped members and waits until all know the leader.
 *
 * <p>If a test has only one cluster, it can declare the {@link QuoinCluster}, its first {@link QuoinServer}, or that
 * server's {@link URI} as a parameter. If a test fails, the members' states and their most recent log lines are
 * attached to the failure.
 */
public final class EtcdClusterExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(EtcdClusterExtension.class);
    private static final Map<String, QuoinCluster> RUNNING = new ConcurrentHashMap<>();

    private final String name;
    private final QuoinCluster.Builder description;
    private final boolean forTheRun;
    private final boolean debug;
    private @Nullable QuoinCluster cluster;
    /** The number of test classes that use the cluster and enclose the current test. Nested classes count too. */
    private int classes;

    /** Creates an extension with a single-member cluster per test class, for use with {@code @ExtendWith}. */
    public EtcdClusterExtension() {
        this(builder());
    }

    private EtcdClusterExtension(Builder builder) {
        name = builder.clusterName();
        description = builder.describe().name(name);
        forTheRun = builder.forTheRun;
        debug = builder.debug;
    }

    /** Returns a builder for an extension, whose cluster has one member by default. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the running cluster with the given name, or null if there is none. */
    public static @Nullable QuoinCluster cluster(String name) {
        return RUNNING.get(name);
    }

    /** Returns the cluster, which has methods to inject faults. */
    public synchronized QuoinCluster cluster() {
        if (cluster == null) {
            throw new IllegalStateException("the cluster runs during tests only: is the extension registered?");
        }
        return cluster;
    }

    /** Returns the cluster's name. */
    public String clusterName() {
        return name;
    }

    /** Returns the members' client URLs. */
    public List<URI> clientEndpoints() {
        return cluster().endpoints();
    }

    /** Returns the members' peer URLs. */
    public List<URI> peerEndpoints() {
        return cluster().peerEndpoints();
    }

    /** Stops all members and starts them again. */
    public void restart() {
        cluster().restart();
    }

    /** Stops all members and starts them again after the given delay. */
    public void restart(long delay, TimeUnit unit) {
        try {
            cluster().restart(delay, unit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while restarting cluster " + name, e);
        }
    }

    /** Returns the certificates that {@link Builder#withSsl} configures. Clients must trust their CA. */
    public static QuoinTls certificates() {
        return Certificates.tls();
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        classes++;
        start(context);
    }

    @Override
    public synchronized void beforeEach(ExtensionContext context) {
        start(context);
    }

    private void start(ExtensionContext context) {
        if (cluster != null) {
            cluster.heal();
            cluster.start();
            cluster.awaitCommonLeader();
            return;
        }
        LastLines.ofThisProcess();
        if (debug) {
            // JUnit closes the value when the class or test of this context ends.
            context.getStore(NAMESPACE).put(this, DebugLogging.enable());
        }
        if (forTheRun) {
            cluster = context.getRoot()
                    .getStore(NAMESPACE)
                    .getOrComputeIfAbsent(name, key -> new Shared(run()), Shared.class)
                    .cluster();
        } else {
            cluster = run();
        }
    }

    private QuoinCluster run() {
        QuoinCluster started = description.start();
        RUNNING.put(name, started);
        return started;
    }

    /** A shared cluster, which JUnit closes at the end of the test run. */
    private record Shared(QuoinCluster cluster) implements AutoCloseable {
        @Override
        public void close() {
            RUNNING.remove(cluster.name());
            cluster.close();
        }
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> {
            ClusterAtFailure state = ClusterAtFailure.of(cluster());
            failure.addSuppressed(state);
            context.publishReportEntry("cluster", String.valueOf(state.getMessage()));
        });
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        if (classes == 0) {
            end();
        }
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (--classes == 0) {
            end();
        }
    }

    private void end() {
        QuoinCluster ended = cluster;
        cluster = null;
        if (ended != null && !forTheRun) {
            RUNNING.remove(name, ended);
            ended.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == QuoinCluster.class || type == QuoinServer.class || type == URI.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        QuoinServer first = cluster().member(0);
        return type == QuoinCluster.class ? cluster() : type == QuoinServer.class ? first : first.clientUrl();
    }

    /** Builds extensions. Later changes to a builder do not affect the extensions that it has already built. */
    public static final class Builder {
        private final String defaultSharedName = randomName();
        private final List<String> flags = new ArrayList<>();
        private final Map<String, String> users = new LinkedHashMap<>();
        private List<String> backends = List.of();
        private @Nullable String name;
        private @Nullable String prefix;
        private int nodes = 1;
        private boolean ssl;
        private boolean debug;
        private boolean forTheRun;

        private Builder() {}

        /** Sets the cluster's name. */
        public Builder withClusterName(String clusterName) {
            name = clusterName;
            return this;
        }

        /** Sets the prefix of the member names. */
        public Builder withPrefix(String prefix) {
            this.prefix = prefix;
            return this;
        }

        /** Sets the number of members. */
        public Builder withNodes(int nodes) {
            this.nodes = nodes;
            return this;
        }

        /** Enables or disables TLS for client and peer connections. See {@link EtcdClusterExtension#certificates}. */
        public Builder withSsl(boolean ssl) {
            this.ssl = ssl;
            return this;
        }

        /**
         * Enables debug logging while the cluster is in use. This sets the level of the logger {@code dev.quoin} in
         * Logback or {@code java.util.logging}, so it affects all clusters in the process.
         */
        public Builder withDebug(boolean debug) {
            this.debug = debug;
            return this;
        }

        /**
         * Has no effect, and exists only for compatibility with jetcd. Tests written for jetcd mount a host directory
         * into the container to keep the data across a restart. This extension uses no containers, so the data is
         * always in a host directory and always survives a restart.
         */
        public Builder withMountDirectory(boolean mountDirectory) {
            return this;
        }

        /** Adds etcd-compatible command-line flags, such as {@code --max-txn-ops=1024}. */
        public Builder withAdditionalArgs(Collection<String> arguments) {
            flags.addAll(arguments);
            return this;
        }

        /** Sets the storage backend. If several names are given, they are assigned to the members round-robin. */
        public Builder withBackend(String... names) {
            backends = List.of(names);
            return this;
        }

        /** Enables authentication and adds a user who can read and write all keys. {@code root} has all permissions. */
        public Builder withUser(String user, String password) {
            users.put(user, password);
            return this;
        }

        /**
         * Keeps the cluster running for the whole test run, and shares it among all extensions with the same cluster
         * name. Its data is kept too, so each test should use its own keys.
         */
        public Builder forTheRun() {
            forTheRun = true;
            return this;
        }

        /** Creates the extension. */
        public EtcdClusterExtension build() {
            return new EtcdClusterExtension(this);
        }

        private String clusterName() {
            if (name != null) {
                return name;
            }
            return forTheRun ? defaultSharedName : randomName();
        }

        private static String randomName() {
            return "quoin-" + UUID.randomUUID();
        }

        private QuoinCluster.Builder describe() {
            QuoinCluster.Builder cluster = QuoinCluster.builder()
                    .members(nodes)
                    .backend(backends.toArray(String[]::new))
                    .flags(flags.toArray(String[]::new));
            users.forEach(cluster::user);
            if (prefix != null) {
                cluster.memberPrefix(prefix);
            }
            return ssl ? cluster.tls(Certificates.tls()) : cluster;
        }
    }
}
