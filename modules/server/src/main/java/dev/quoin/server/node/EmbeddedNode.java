package dev.quoin.server.node;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.TransportException;
import dev.quoin.server.config.MemoryBudget;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.plugin.PluginCatalog;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A node embedded in another program. It handles no signals, does not configure logging, reads no environment variables
 * and never exits the process.
 */
public final class EmbeddedNode implements AutoCloseable {
    /** Flags without effect, because the host program configures logging. */
    private static final List<String> IDLE = List.of("log-level", "log-format", "log-outputs", "enable-log-rotation");

    /** The time in which a forced member must apply its log, and its clock must pass its revision. */
    private static final Duration FORCED_START = Duration.ofMinutes(10);

    private final RunningNode running;

    private EmbeddedNode(RunningNode running) {
        this.running = running;
    }

    /**
     * Starts a node. On return it participates in its cluster but does not serve clients yet.
     *
     * @param flags command-line flags
     * @param loader finds the plugins on the program's path
     * @param given additional providers
     * @param defaults the default plugins, by key
     * @throws ConfigException with a one-line message, if the node cannot start
     */
    public static EmbeddedNode start(
            List<String> flags,
            ClassLoader loader,
            List<? extends Provider> given,
            Map<String, String> defaults,
            Embedding around) {
        return inOneLine(() -> {
            PluginCatalog plugins = PluginCatalog.ofProgram(loader, given, defaults);
            Settings settings = StartSettings.read(flags, Map.of(), plugins);
            try {
                return new EmbeddedNode(start(settings, plugins, around));
            } catch (ConfigException | StorageException | ClusterException | TransportException e) {
                requireNativeAccess(e);
                throw e;
            } catch (LinkageError | RuntimeException e) {
                requireNativeAccess(e);
                ConfigException fault = plugins.fault(e);
                if (fault != null) {
                    throw fault;
                }
                throw e;
            }
        });
    }

    /**
     * Checks whether a failure was caused by denied native access, and if so, throws an exception that names the
     * required JVM option. The check looks for IllegalCallerException, which the JVM throws only if it is configured to
     * deny native access. By default, the JVM only prints a warning.
     */
    private static void requireNativeAccess(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof IllegalCallerException) {
                throw new ConfigException("the JVM denied native access (" + cause.getMessage()
                        + "): start it with --enable-native-access=ALL-UNNAMED, or with the names of the modules that"
                        + " use it if they are on the module path");
            }
        }
    }

    private static RunningNode start(Settings settings, PluginCatalog plugins, Embedding around) {
        ConfigValues values = settings.node();
        NodeOptions options = NodeOptions.of(values);
        if (options.joining().source() != null) {
            throw new ConfigException("an embedded node does not support discovery: use --initial-cluster");
        }
        if (options.features().repairs()) {
            throw new ConfigException("an embedded node does not support --auto-repair, which restarts the node");
        }
        MemoryBudget.ofLauncher().check(values);
        Providers providers = Providers.choose(options.plugins(), settings, plugins);
        providers.rejectUnusedFlags(settings);
        StartLog.write(settings, options);
        IDLE.stream()
                .filter(values::isGiven)
                .forEach(name -> StartLog.withoutEffect(name, "the embedding application configures logging"));
        ForcedBump bump = new ForcedBump(options, settings, providers);
        if (!options.joining().forceNew() || !bump.applies()) {
            return NodeAssembly.start(options, settings, providers, around, null);
        }
        do {
            try (EmbeddedNode forced =
                    new EmbeddedNode(NodeAssembly.start(options, settings, providers, around, null))) {
                if (!forced.awaitReady(FORCED_START)) {
                    throw new ConfigException("the forced member could not raise its revision within "
                            + FORCED_START.toMinutes() + " minutes; its log says why");
                }
            }
        } while (!bump.run());
        return NodeAssembly.start(options.withoutForce(), settings, providers, around, null);
    }

    private static <T> T inOneLine(Supplier<T> step) {
        try {
            return step.get();
        } catch (UsageException | StorageException | ClusterException | TransportException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Waits until the node is ready, then listens for clients.
     *
     * @return the bound addresses, in the order of {@code --listen-client-urls}
     * @throws ConfigException with a one-line message, if no leader is found in time, the cluster rejects this member,
     *     or binding fails
     */
    public List<InetSocketAddress> serve(Duration timeout) {
        if (!awaitReady(timeout)) {
            throw new ConfigException("the member found no leader within " + timeout.toSeconds()
                    + " s: a majority of the cluster's members must run and reach each other");
        }
        running.node()
                .whenRestricted(() -> running.fail("this member was rolled back; start it again to let it catch up"));
        return inOneLine(running::serve);
    }

    /**
     * Waits until the node is ready, and returns false after the timeout. Throws if the cluster rejects this member.
     */
    private boolean awaitReady(Duration timeout) {
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        running.whenReady(() -> ready.complete(true));
        running.whenDirectoryIdMismatch(ready::completeExceptionally);
        Consumer<String> stop = reason -> {
            if (!ready.completeExceptionally(new ConfigException(reason))) {
                running.fail(reason);
            }
        };
        running.node().whenRefused(stop);
        running.node().whenDiverged(stop);
        running.whenRemoved(() -> ready.completeExceptionally(
                new ConfigException("the member has been permanently removed from the cluster")));
        try {
            return ready.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ConfigException refused ? refused : e;
        }
    }

    /** Returns the id by which the cluster knows this member. */
    public long memberId() {
        return running.memberId();
    }

    /** Returns this member's view of the log and the cluster. */
    public ConsensusStatus consensus() {
        return running.node().consensus();
    }

    /** Returns the API handler for in-process calls. */
    public ApiHandler api() {
        return running.node().api();
    }

    /** Transfers leadership, gives in-flight calls a short grace period, and stops. */
    @Override
    public void close() {
        running.close();
    }

    /** Stops immediately. Clients lose their connections, and the other members must detect the failure. */
    public void abort() {
        running.abort();
    }
}
