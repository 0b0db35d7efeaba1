package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.TransportException;
import dev.quoin.node.start.DataVerdicts;
import dev.quoin.node.start.NotStartedException;
import dev.quoin.node.start.RepairState;
import dev.quoin.server.config.ClusterSource;
import dev.quoin.server.config.MemoryBudget;
import dev.quoin.server.config.NativeText;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.discovery.RegistryDiscovery;
import dev.quoin.server.discovery.SrvDiscovery;
import dev.quoin.server.log.Logging;
import dev.quoin.server.plugin.FoundProvider;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.plugin.PluginDirectories;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a standalone node from startup to process exit. */
public final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

    /**
     * True if the JVM must go through its normal shutdown. This is needed if the JVM writes a file on exit, for example
     * when it records data for an AOT cache. The launcher sets this property.
     */
    private static final boolean ORDERLY_EXIT = Boolean.getBoolean("quoin.orderly-exit");

    private static final long REMOVED_GRACE_SECONDS = 1;

    private NodeProcess() {}

    /**
     * Runs a node until the process receives a stop signal, then exits.
     *
     * @throws ConfigException when the node cannot be started as configured
     */
    public static void run(Settings settings, PluginCatalog plugins) {
        try {
            start(settings, plugins);
        } catch (ConfigException | UsageException e) {
            throw settings.named(e);
        }
    }

    private static void start(Settings settings, PluginCatalog plugins) {
        ConfigValues values = settings.node();
        NodeOptions options = NodeOptions.of(values);
        MemoryBudget.ofLauncher().check(values);
        PluginDirectories.requireSeen(values);
        NativeText.requireNotMisplaced(options.identity().dataDir());
        NativeText.requireNotMisplaced(options.identity().walDir());
        Providers providers = Providers.choose(options.plugins(), settings, plugins);
        providers.rejectUnusedFlags(settings);
        Logging.start(values);
        StartLog.write(settings, options);
        providers.warnIfV2IsMissing(values);
        for (FoundProvider copy : plugins.replacements()) {
            LOG.atWarn()
                    .addKeyValue("plugin", copy.name())
                    .addKeyValue("path", copy.where())
                    .log("a copy replaces the bundled plugin; remove the copy to use the bundled version");
        }
        ListenAddresses.await(options.urls(), providers.transportUrls(settings));
        options = discovered(options, plugins);
        StopSignal signal = new StopSignal();
        boolean removed;
        try {
            removed = run(options, settings, providers, signal);
        } catch (StorageException | ClusterException | TransportException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        } catch (ConfigException e) {
            throw e;
        } catch (LinkageError | RuntimeException e) {
            ConfigException fault = plugins.fault(e);
            LOG.debug("the node cannot be started", e);
            if (fault != null) {
                throw fault;
            }
            throw e;
        }
        if (removed) {
            System.exit(0);
        }
        signal.exitProcess(ORDERLY_EXIT || plugins.hasThirdPartyPlugins());
    }

    /**
     * Runs discovery if it is configured and the member has no data yet. Returns the options with any discovered
     * members.
     */
    private static NodeOptions discovered(NodeOptions options, PluginCatalog plugins) {
        ClusterSource source = options.joining().source();
        Path log = options.identity().walDir() == null
                ? DataDirectory.logAt(options.identity().dataDir())
                : options.identity().walDir();
        if (source == null) {
            return options;
        }
        if (DataDirectory.isInUse(options.identity().dataDir(), log) || new StartupImport(options).isPending()) {
            LOG.atInfo().addKeyValue("wal-dir", log).log("skipping discovery because this member already has data");
            return options;
        }
        options.joining().requireUsable();
        return options.withCluster(
                switch (source) {
                    case ClusterSource.Srv srv -> SrvDiscovery.find(options, srv);
                    case ClusterSource.Registry registry -> RegistryDiscovery.find(options, registry, plugins.home());
                });
    }

    /**
     * Runs the node until it stops for good. With automatic repair, the node is assembled again after it has found
     * damage or lost its member ID. Returns true if it stopped because it was removed from its cluster.
     */
    private static boolean run(NodeOptions options, Settings settings, Providers providers, StopSignal signal) {
        ForcedStart forced = new ForcedStart(options, new ForcedBump(options, settings, providers));
        AutoRepair repair = repair(forced, signal);

        while (true) {
            Ending ending = Ending.REPAIR;
            try (RunningNode node =
                    NodeAssembly.start(forced.options(), settings, providers, new OwnProcess(), repair)) {
                signal.install();
                forced.started();
                Duration delay = settings.node().duration("shutdown-delay");
                ending = serve(node, signal, delay, repair == null ? null : repair.state, forced.mustBump());
                if (ending == Ending.SIGNAL || ending == Ending.REMOVED) {
                    return ending == Ending.REMOVED;
                }
            } catch (NotStartedException e) {
                return end(signal) == Ending.REMOVED;
            } catch (RuntimeException e) {
                if (repair == null || signal.received().isDone() || !repair.state.recoversFrom(e)) {
                    throw e;
                }
            }
            if (ending == Ending.BUMP) {
                forced.bump();
                repair = repair(forced, signal);
            }
        }
    }

    private static @Nullable AutoRepair repair(ForcedStart forced, StopSignal signal) {
        return forced.options().features().repairs() ? new AutoRepair(forced, signal.received()) : null;
    }

    private enum Ending {
        SIGNAL,
        REMOVED,
        REPAIR,
        /** The member has learned that it was rolled back. It starts again, and serves once it has caught up. */
        RESTRICTED,
        BUMP
    }

    private static Ending serve(
            RunningNode node, StopSignal signal, Duration delay, @Nullable RepairState repair, boolean mustBump) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        CompletableFuture<Void> removed = new CompletableFuture<>();
        CompletableFuture<String> diverged = new CompletableFuture<>();
        CompletableFuture<String> refused = new CompletableFuture<>();
        node.whenReady(() -> ready.complete(null));
        node.whenRemoved(() -> removed.complete(null));
        node.node().whenDiverged(diverged::complete);
        node.node().whenRefused(refused::complete);
        node.whenDirectoryIdMismatch(removed::completeExceptionally);
        // Also wait for a signal, so that a node can be stopped while it is still waiting for its cluster.
        awaitAny(ready, removed, diverged, refused, signal.received());
        boolean isReady = ready.isDone() && !diverged.isDone() && !refused.isDone();
        if (isReady && mustBump && !signal.received().isDone()) {
            return Ending.BUMP;
        }
        List<InetSocketAddress> addresses = isReady && !mustBump ? node.serve() : List.of();
        CompletableFuture<Void> restricted = new CompletableFuture<>();
        if (!addresses.isEmpty()) {
            ServiceManager.ready();
            node.node().whenRestricted(() -> restricted.complete(null));
        }
        awaitAny(removed, diverged, refused, restricted, signal.received());
        if (!addresses.isEmpty() && signal.isTermination() && delay.isPositive() && node.hasOtherMembers()) {
            LOG.atInfo()
                    .addKeyValue("delay", delay.toMillis() + "ms")
                    .log("received signal; failing health checks before shutting down");
            ServiceManager.stopping();
            node.beginStop(delay);
            CompletableFuture<Void> passed =
                    new CompletableFuture<Void>().completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS);
            awaitAny(removed, diverged, refused, passed);
        }
        if (refused.isDone() || diverged.isDone() || restricted.isDone()) {
            node.dropClients();
        }
        if (refused.isDone()) {
            throw new ConfigException(refused.join());
        }
        if (diverged.isDone()) {
            DataVerdicts.requireRepair(node.node(), diverged.join(), repair);
            return Ending.REPAIR;
        }
        if (restricted.isDone() && !removed.isDone() && !signal.received().isDone()) {
            return Ending.RESTRICTED;
        }
        Ending ending = Ending.REPAIR;
        if (repair == null || signal.received().isDone()) {
            ending = end(signal);
        } else {
            repair.removed();
        }
        // If a client asked this member to remove itself, let the response go out first.
        CompletableFuture<Void> responded =
                new CompletableFuture<Void>().completeOnTimeout(null, REMOVED_GRACE_SECONDS, TimeUnit.SECONDS);
        CompletableFuture.anyOf(signal.received(), responded).join();
        return ending;
    }

    /** Reports that the process is about to exit, after a signal or the member's removal. */
    private static Ending end(StopSignal signal) {
        ServiceManager.stopping();
        if (signal.received().isDone()) {
            LOG.atInfo().addKeyValue("signal", signal.await()).log("received signal; shutting down");
            return Ending.SIGNAL;
        }
        LOG.atWarn()
                .addKeyValue("error", "the member has been permanently removed from the cluster")
                .log("server error");
        LOG.warn("data-dir used by this member must be removed");
        return Ending.REMOVED;
    }

    private static void awaitAny(CompletableFuture<?>... events) {
        try {
            CompletableFuture.anyOf(events).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ConfigException refused ? refused : e;
        }
    }
}
