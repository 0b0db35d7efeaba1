package dev.quoin.server.node;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.KnobSettings;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.HeapSize;
import dev.quoin.api.trace.Tracing;
import dev.quoin.api.trace.TracingProvider;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.Pages;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.upload.BackupOptions;
import dev.quoin.control.admission.Verdict;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.maintenance.ClockRevision;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.net.client.SharedTransport;
import dev.quoin.node.CloseStack;
import dev.quoin.node.Node;
import dev.quoin.node.NodeEnvironment;
import dev.quoin.node.start.BootstrapPlan;
import dev.quoin.node.start.DataVerdicts;
import dev.quoin.server.audit.AuditLog;
import dev.quoin.server.auth.PeerAdmission;
import dev.quoin.server.config.AuditOptions;
import dev.quoin.server.config.BackupKeys;
import dev.quoin.server.config.EncryptionKeys;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.ObservabilityOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.data.DirectoryWatch;
import dev.quoin.server.data.StoreHome;
import dev.quoin.server.debug.DebugPages;
import dev.quoin.server.host.ElasticHeap;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.host.MemoryTrimmer;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.host.Tuning;
import dev.quoin.server.metrics.MetricsPage;
import dev.quoin.server.metrics.ProcessMetricsBinder;
import dev.quoin.server.metrics.PrometheusMeters;
import dev.quoin.server.metrics.VitalsMonitor;
import dev.quoin.server.plugin.PluginCalls;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the components of a node in dependency order, and starts it. If a step fails, all are closed again. */
final class NodeAssembly {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAssembly.class);

    private static final int METRICS_INBOX = 16;

    private final NodeOptions options;
    private final Settings settings;
    private final Providers providers;
    private final Embedding embedding;
    private final FileDisk disk;
    private final ThreadHost host;
    /** The host that components see, possibly wrapped by the embedding program. */
    private final Host componentHost;

    private final ObservabilityOptions observing;
    private final PluginOpener plugins;
    private final StoreAssembly storage;
    private final CloseStack opened = new CloseStack();
    private final AuditHook audit;
    private final @Nullable Tracing tracing;
    private final Authenticator authenticator;
    private final Node node;
    private final ClientTransports clients;
    private final List<ClientTransports.Serving> transports;

    private NodeAssembly(
            NodeOptions options,
            Settings settings,
            Providers providers,
            Embedding embedding,
            @Nullable AutoRepair repair) {
        this.embedding = embedding;
        this.options = options;
        this.settings = settings;
        this.providers = providers;
        observing = ObservabilityOptions.of(settings.node());
        disk = new FileDisk(!options.durability().unsafeNoFsync(), EncryptionKeys.read(settings.node()));
        host = new ThreadHost(
                new PrometheusMeters(observing.extensive()), embedding.disk(disk), code -> embedding.failed());
        componentHost = embedding.host(host);
        plugins = new PluginOpener(options, settings, providers, componentHost);
        storage = new StoreAssembly(options, settings, providers, host, disk);
        host.blame(providers.catalog()::misfit);
        ProcessMetricsBinder.show(host.meters());
        Tuning tuning = Tuning.of(host.knobs());
        try {
            if (embedding instanceof OwnProcess && HeapSize.softLimit() > 0) {
                opened.add(ElasticHeap.watch(host, HeapSize.softLimit()));
            }
            VitalsMonitor monitor = opened.add(VitalsMonitor.start(host, host.meters()));
            audit = audit();
            TracingProvider tracer = providers.tracing();
            tracing = tracer == null ? null : opened.add(plugins.tracing(tracer));
            authenticator = opened.add(plugins.authenticator());
            ListenerTlsCheck.requireCertificates(options.urls(), providers.transportUrls(settings), authenticator);
            ForcedBump bump = new ForcedBump(options, settings, providers);
            boolean isRecovery = bump.isRecovery();
            storage.importEtcdData(authenticator);
            MemberHome home = opened.add(memberHome(repair));
            StoreHome store = storage.open(home);
            PeerAdmission admission = peerAdmission();
            PeerTransport peers = opened.add(plugins.peers(home.plan().identity(), admission));
            PeerHub hub = new PeerHub(embedding.peers(peers), home.plan().joinsRestore());
            node = opened.add(node(home, store, hub));
            // The engine has just removed the other members, so a refused forced start leaves no mark.
            if (isRecovery) {
                node.setRecoveryMark(bump.amount() == ClockRevision.AMOUNT);
            }
            admission.observe(new PeerView(node, hub, home.plan().identity().clusterId()), node.registeredPeerUrls());
            host.syncStoreThrough(node::syncStore);
            node.setProcessVitals(monitor.vitals());
            node.setMachineFacts(new ProcessFacts(
                    List.of(home.directory().member(), home.log()),
                    authenticator,
                    host.meters(),
                    embedding instanceof OwnProcess));
            node.keepEvidenceIn(home.directory().member());
            host.recordFatalErrorThrough(() -> EndRecord.ofFatalError(node).await());
            if (embedding instanceof OwnProcess) {
                HeapAccounts.setForProcess(node.heap());
            }
            opened.add(DirectoryWatch.start(host, home.directory(), home.log()));
            if (home.plan().joinsRestore()) {
                node.whenReady(home::finishJoiningRestore);
            }
            if (options.identity().walDir() != null) {
                node.whenReady(() -> home.retireFormerLog(options.identity().dataDir()));
            }
            ImportCleanup.schedule(host, options, node).ifPresent(opened::add);
            Pages pages = pages();
            registerMetrics();
            clients = new ClientTransports(settings, options.urls(), clientContext(pages), providers.transports());
            clients.shareWith(peers, node.peerPages());
            transports = clients.open(opened);
            for (ClientTransports.Serving serving : transports) {
                if (serving.transport() instanceof SharedTransport shared) {
                    node.setClientHosts(shared::clientHosts);
                }
            }
            if (embedding instanceof OwnProcess) {
                opened.add(MemoryTrimmer.watch(host, tuning.trimMemory()));
            }
        } catch (RuntimeException | Error e) {
            opened.close();
            throw e;
        }
    }

    /**
     * Assembles and starts a node. It participates in its cluster but does not serve clients yet.
     *
     * @param repair the state of automatic repair, or null if it is off
     */
    static RunningNode start(
            NodeOptions options,
            Settings settings,
            Providers providers,
            Embedding embedding,
            @Nullable AutoRepair repair) {
        NodeAssembly assembly = new NodeAssembly(options, settings, providers, embedding, repair);
        try {
            assembly.requireSound();
            assembly.node.start();
            assembly.serveMetrics();
            if (embedding instanceof OwnProcess) {
                // Check only now, because engines read their knobs as they start.
                KnobSettings.ofProcess().requireAllAsked();
            }
        } catch (RuntimeException e) {
            EndRecord.ofStop(assembly.node).await();
            assembly.opened.close();
            throw e;
        }
        return assembly.running();
    }

    private RunningNode running() {
        return new RunningNode(node, host, disk, clients, transports, opened, providers.log() != null);
    }

    /** Runs the initial corruption check, and throws unless the member may start. */
    private void requireSound() {
        CompletableFuture<Verdict> checked = new CompletableFuture<>();
        node.check(checked::complete);
        DataVerdicts.requireSound(checked.join());
    }

    private AuditHook audit() {
        AuditOptions wanted = AuditOptions.of(settings.node());
        return wanted == null ? AuditHook.NONE : opened.add(AuditLog.open(host, wanted));
    }

    private PeerAdmission peerAdmission() {
        List<URI> initial = new ArrayList<>();
        options.joining().cluster().members().values().forEach(initial::addAll);
        return new PeerAdmission(authenticator, host.clock(), options.urls().advertisePeer(), initial);
    }

    private MemberHome memberHome(@Nullable AutoRepair repair) {
        InitialMembers founders = new InitialMembers(
                options.joining().cluster().texts(), options.joining().cluster().token());
        MemberBootstrap bootstrap = new MemberBootstrap(
                options, founders, componentHost, () -> plugins.peers(new MemberIdentity(0, 0), authenticator), repair);
        if (repair == null) {
            return MemberHome.open(options, founders, bootstrap::plan);
        }
        Supplier<BootstrapPlan> plan = repair.prepare(bootstrap);
        host.beforeHalt(repair.state::beforeHalt);
        return MemberHome.open(options, founders, plan);
    }

    private Node node(MemberHome home, StoreHome store, PeerHub hub) {
        BootstrapPlan plan = home.plan();
        // Without syncs, a power loss shortens the logs of all members, and saved floors would keep the cluster down.
        Path floors =
                options.durability().unsafeNoFsync() ? null : home.directory().floors();
        return new Node(
                NodeConfigs.node(
                        options,
                        observing,
                        plan.identity(),
                        home.directoryId(),
                        storage.heapBytes(),
                        storage.quota(home),
                        storage.testedBytes()),
                new NodeEnvironment(
                        componentHost, store, hub, plan.known(), audit, tracing, backup(), authenticator, floors),
                machine -> plugins.engine(home, hub, machine));
    }

    private @Nullable BackupOptions backup() {
        ArchiveChoice choice = providers.archive();
        if (choice == null) {
            return null;
        }
        Sealing sealing = BackupKeys.sealing(settings.node(), disk.sealing());
        ObjectStore objects = new ObjectStore(opened.add(choice.open(settings, host.meters())), sealing);
        LOG.atInfo()
                .addKeyValue("url", choice.url())
                .addKeyValue("encrypted", sealing.isOn())
                .log("continuous backup is on");
        return BackupKeys.options(settings.node(), objects, PluginCalls.host(choice.provider(), componentHost));
    }

    private ClientTransportContext clientContext(Pages pages) {
        return new ClientTransportContext(
                options.urls().listenClient(),
                embedding.api(node.api()),
                authenticator,
                NodeConfigs.transport(options),
                pages,
                host.meters());
    }

    private Pages pages() {
        PageHandler metrics = new MetricsPage(
                host.meters().exposition(), opened.add(host.startAgent("metrics", METRICS_INBOX, () -> {})));
        Pages debug = new DebugPages(
                settings,
                node::consensus,
                node.memberId(),
                opened.add(host.startAgent("debug", METRICS_INBOX, () -> {})),
                observing.debugging());
        return node.pages().or(path -> path.equals("/metrics") ? metrics : null).or(debug);
    }

    private void registerMetrics() {
        ServerMetrics.prefixes(host.meters(), node.calls().costs());
        host.meters().beforeFirstScrape(node.calls()::register);
        ServerMetrics.damagedCopies(host.meters(), options.identity());
        host.meters().beforeFirstScrape(() -> ServerMetrics.quotas(host.meters(), node.quotaMetrics()));
        ServerMetrics.features(host.meters(), settings.node());
    }

    /** Opens the metrics ports. As in etcd, they serve while the member has no leader or is catching up. */
    private void serveMetrics() {
        for (ClientTransports.Serving serving : transports) {
            if (serving.transport() instanceof SharedTransport shared) {
                shared.startMetrics();
            }
        }
    }
}
