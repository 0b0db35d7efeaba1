package dev.quoin.tests.simulation;

import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.control.repair.Enrollment;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.auth.password.PasswordOptions;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.etcdformat.Backup;
import dev.quoin.core.etcdformat.EtcdFile;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.core.etcdformat.SnapshotChecksum;
import dev.quoin.core.lease.LeaseOptions;
import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.rpc.MeteringOptions;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.store.Tables;
import dev.quoin.core.watch.WatchOptions;
import dev.quoin.node.AuthOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.node.Node;
import dev.quoin.node.NodeConfig;
import dev.quoin.node.NodeEnvironment;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.MemoryLog;
import dev.quoin.testkit.log.SimulatedLog;
import dev.quoin.tests.harness.history.Violations;
import dev.quoin.tests.simulation.promise.Promises;
import dev.quoin.tests.simulator.Feature;
import dev.quoin.tests.simulator.KnownPeer;
import dev.quoin.tests.simulator.MemberFactory;
import dev.quoin.tests.simulator.MemberSite;
import dev.quoin.tests.simulator.Origin;
import dev.quoin.tests.simulator.RunningMember;
import dev.quoin.tests.simulator.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assembles members as the server does, but with short timeouts and small limits, so that a short run covers many
 * events.
 */
public final class QuoinMembers implements MemberFactory {
    private static final String TOKEN = "simulation";
    private static final String API_VERSION = "3.7.1";

    /**
     * The tables whose contents may differ between members. Each member compacts its store at its own pace, and records
     * how far it has got. It also cuts its keys into blocks of its own size to count them.
     */
    private static final Set<String> MEMBER_LOCAL_TABLES = Set.of("history", "log", "meta", "count");

    private static final Set<String> BACKGROUND_THREADS =
            Set.of("watch-log", "compactor", "store-sync", "lease", "hash", "quota-scan", "backend-retirement");

    /** With repair, the limits leave room for the operator's learners and for repeated wipes. */
    private static final int REPAIR_LIMIT = 100;

    /** The initial period in which members may start on a wrong log. */
    private static final Duration MISTAKES = Duration.ofSeconds(6);

    private static final Path FLOOR_FILE = Path.of("/member/floors");
    private static final Path KEY_FILE = Path.of("/member/jwt.key");
    private static final Path SNAPSHOT_FILE = Path.of("/member/snapshot.db");

    private final Engine engine;
    private final boolean repairs;
    private final Set<Origin> origins;
    private final @Nullable Promises promises;

    /** Creates a factory for members that use Raft. */
    public QuoinMembers() {
        this(Engine.RAFT);
    }

    /** Returns a factory for members that use Raft. */
    public static MemberFactory onRaft() {
        return new QuoinMembers();
    }

    /** Returns a factory for members that use a shared log. */
    public static MemberFactory onSharedLog() {
        return new QuoinMembers(Engine.SHARED_LOG);
    }

    QuoinMembers(Engine engine) {
        this(engine, false);
    }

    QuoinMembers(Engine engine, boolean repairs) {
        this(engine, repairs, engine.origins());
    }

    QuoinMembers(Engine engine, boolean repairs, Set<Origin> origins) {
        this(engine, repairs, origins, null);
    }

    private QuoinMembers(Engine engine, boolean repairs, Set<Origin> origins, @Nullable Promises promises) {
        this.origins = origins;
        this.promises = promises;
        this.engine = engine;
        this.repairs = repairs;
    }

    @Override
    public MemberFactory forCluster(Violations violations) {
        return new QuoinMembers(
                engine,
                repairs,
                origins,
                engine == Engine.RAFT
                        ? Promises.ofRaft(violations)
                        : Promises.ofSharedLog(
                                violations,
                                site -> Engine.log(site.host().simulation()).content()));
    }

    @Override
    public Set<Feature> features() {
        return engine == Engine.RAFT
                ? EnumSet.allOf(Feature.class)
                : EnumSet.complementOf(EnumSet.of(Feature.REPAIR, Feature.RECOVERY, Feature.FULL_VOLUMES));
    }

    @Override
    public Set<Origin> origins() {
        return origins;
    }

    @Override
    public void migrate(MemberSite site, boolean toEtcd) {
        EtcdModel.migrate(site, engine.within(site.host().simulation()), toEtcd);
    }

    @Override
    public void revertToPreviousRelease(MemberSite site, List<Long> migratedEarlier) {
        try (StorageBackend store = new SiteStores(site).open()) {
            MetaRows.revertToPreviousRelease(store, migratedEarlier);
        }
        site.medium().finishSyncs();
    }

    @Override
    public void rolledBack(List<MemberSite> sites) {
        Objects.requireNonNull(promises).rolledBack(sites);
    }

    private boolean has(MemberSite site, Feature feature) {
        return feature.isOn(site.host().simulation().seed(), this);
    }

    @Override
    public boolean delaysRequests() {
        return engine == Engine.SHARED_LOG;
    }

    @Override
    public boolean needsPeers() {
        return engine == Engine.RAFT;
    }

    @Override
    public boolean refusesCopies() {
        return engine == Engine.RAFT;
    }

    @Override
    public List<Long> loggedChanges(MemberSite site) {
        List<Long> indexes = new ArrayList<>();
        if (engine == Engine.RAFT) {
            try (LogReader log =
                    engine.within(site.host().simulation()).openLog(site.host().disk(), MemberSite.LOG)) {
                log.forEach(entry -> {
                    // The entries that add the founders have term 1, which has no leader.
                    if (!entry.changes().isEmpty() && entry.term() > 1) {
                        indexes.add(entry.index());
                    }
                });
            }
        }
        return indexes;
    }

    @Override
    public long restore(MemberSite site, byte[] snapshot) {
        Disk disk = site.host().disk();
        InitialMembers founders = founding(site.founders());
        write(site, SNAPSHOT_FILE, snapshot);
        try (DiskFile content = disk.openForRead(SNAPSHOT_FILE);
                EtcdFile file = EtcdFile.open(SNAPSHOT_FILE, content, Backup.TRAILER);
                StorageBackend store = new SiteStores(site).open()) {
            Restored.fill(file, store, founders, 0, bytes -> {});
            Restored.history(
                            file,
                            SnapshotChecksum.of(SNAPSHOT_FILE, content),
                            site.identity().clusterId(),
                            0)
                    .assignTo(store);
            engine.within(site.host().simulation())
                    .createLog(disk, MemberSite.LOG, site.identity(), Restored.seed(store, founders, false));
            return file.consistentIndex();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(MemberSite site, Path path, byte[] content) {
        try (DiskFile file = site.host().disk().open(path)) {
            file.write(ByteBuffer.wrap(content), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean corrupt(MemberSite site, String key, String value) {
        byte[] name = key.getBytes(StandardCharsets.UTF_8);
        try (StorageBackend store = new SiteStores(site).open();
                WriteTxn txn = store.begin()) {
            ByteBuffer row = Objects.requireNonNull(txn.get(Tables.HEAD, name));
            byte[] record = new byte[row.remaining()];
            row.get(row.position(), record);
            record[new String(record, StandardCharsets.ISO_8859_1).indexOf(value)] ^= 1;
            txn.put(Tables.HEAD, name, record);
            txn.commit(store.appliedIndex());
        }
        return true;
    }

    /** Selects a current or rewound copy of the shared log, or an empty log. */
    @Override
    public boolean misconfigure(MemberSite site) {
        if (engine != Engine.SHARED_LOG) {
            return false;
        }
        Simulation simulation = site.host().simulation();
        SimulatedLog log = Engine.log(simulation);
        RandomGenerator random = site.host().random("log settings");
        boolean isWrong = simulation.now() < MISTAKES.toNanos() && random.nextBoolean();
        if (isWrong) {
            MemoryLog other =
                    random.nextInt(4) == 0 ? new MemoryLog() : log.content().copy();
            if (random.nextBoolean()) {
                other.loseBehind(other.end() - random.nextInt(other.size() + 1));
            }
            log.configure(site.identity().memberId(), "log at " + simulation.now(), other);
        } else {
            log.configure(site.identity().memberId(), "", log.content());
        }
        return isWrong;
    }

    @Override
    public boolean repairs() {
        return repairs;
    }

    /** Starts the process as if it were configured to found a cluster, which it must never do. */
    @Override
    public void rejoin(
            Host host,
            PeerTransport transport,
            KnownPeer self,
            List<KnownPeer> others,
            Consumer<MemberIdentity> admitted) {
        List<KnownPeer> initial =
                Stream.concat(others.stream(), Stream.of(self)).toList();
        ask(host, transport, self, initial, true, Applicant.State.NEW).thenAccept(verdict -> {
            if (verdict instanceof Verdict.Join join) {
                admitted.accept(join.identity());
            } else if (verdict instanceof Verdict.Found) {
                host.fatal("a wiped member founds a cluster", new AssertionError(verdict));
            }
        });
    }

    @Override
    public CompletableFuture<Optional<Admitted>> enroll(
            SimHost host, PeerTransport transport, KnownPeer self, List<KnownPeer> initial, boolean existing) {
        boolean repairing = Feature.REPAIR.isOn(host.simulation().seed(), this);
        return ask(host, transport, self, initial, repairing, existing ? Applicant.State.EXISTING : Applicant.State.NEW)
                .thenApply(verdict -> switch (verdict) {
                    case Verdict.Found found -> Optional.of(new Admitted(found.identity(), true, List.of(), false));
                    case Verdict.Join join ->
                        Optional.of(new Admitted(
                                join.identity(),
                                false,
                                join.others().stream().map(QuoinMembers::peer).toList(),
                                join.awaitsRestore()));
                    default -> Optional.empty();
                });
    }

    private static KnownPeer peer(KnownMember member) {
        URI url = URI.create(member.peerUrls().getFirst());
        return new KnownPeer(member.id(), url.getHost(), url);
    }

    private static CompletableFuture<Verdict> ask(
            Host host,
            PeerTransport transport,
            KnownPeer self,
            List<KnownPeer> initial,
            boolean repairing,
            Applicant.State state) {
        Applicant applicant = new Applicant(
                self.name(),
                List.of(self.url().toString()),
                founding(initial),
                API_VERSION,
                repairing,
                state,
                null,
                "the disk is empty");
        return new Enrollment(host, transport, applicant, () -> null, List::equals).result();
    }

    @Override
    public MemberIdentity founder(List<KnownPeer> founders, String name) {
        return founding(founders).identity(name);
    }

    private static InitialMembers founding(List<KnownPeer> founders) {
        Map<String, List<String>> urls = new TreeMap<>();
        founders.forEach(peer -> urls.put(peer.name(), List.of(peer.url().toString())));
        return new InitialMembers(urls, TOKEN);
    }

    @Override
    public List<Table> replicatedTables() {
        return Node.tables().stream()
                .filter(table -> !MEMBER_LOCAL_TABLES.contains(table.name()))
                .toList();
    }

    /** An import does not know who has raised an alarm. Responses show the rest of that table. */
    @Override
    public List<Table> tablesKeptByEtcd() {
        return replicatedTables().stream()
                .filter(table -> !table.equals(Tables.ALARM))
                .toList();
    }

    @Override
    public Map<String, String> metadata(ReadView state) {
        return MetaRows.replicated(state);
    }

    @Override
    public boolean isBackgroundThread(String role) {
        return BACKGROUND_THREADS.contains(role) || role.startsWith("hasher-");
    }

    @Override
    public boolean isLockFreeReader(String role) {
        return role.startsWith("reader-") || role.startsWith("watch");
    }

    @Override
    public RunningMember open(MemberSite site, UnaryOperator<StateMachine> tap) {
        Bootstrap bootstrap = new Bootstrap(
                site.founders().isEmpty()
                        ? List.of()
                        : founding(site.founders()).changes(),
                site.forcesNewCluster()
                        ? InitialMembers.addition(
                                site.identity().memberId(), List.of("http://" + site.name() + ":2380"))
                        : null);
        PeerTransport link = site.network().connectCopy(site.identity().memberId(), site.address());
        if (site.runsEtcd()) {
            EtcdModel.prepare(site);
        }
        PeerHub peers = new PeerHub(site.runsEtcd() ? EtcdModel.transport(link) : link, site.awaitsRestore());
        SiteStores stores = new SiteStores(site);
        // Simulated stores are far below the size from which the initial check runs after the start.
        boolean isLarge = site.host().random("initial check").nextBoolean();
        site.host().setKnob("core.check-after-start-bytes", isLarge ? 1 : Integer.MAX_VALUE);
        checkRecordCache(site.host());
        shrinkGenerations(site.host());
        ConsensusProvider consensus = engine.within(site.host().simulation());
        ConfigValues settings = consensus
                .configSpec()
                .read(engine.config(
                        site.scenario().timeoutFactor(),
                        retained(site),
                        site.host().random("engine")));
        AtomicReference<ConsensusNode> member = new AtomicReference<>();
        NodeEnvironment environment = new NodeEnvironment(
                site.host(), stores, peers, known(site), AuditHook.NONE, null, null, null, FLOOR_FILE);
        Node node = new Node(config(site), environment, own -> {
            StateMachine machine = site.runsEtcd() ? EtcdModel.machine(own) : own;
            BiFunction<StateMachine, PeerTransport, ConsensusNode> opener = (state, transport) -> {
                member.set(consensus.open(
                        settings,
                        new ConsensusContext(
                                site.host(), MemberSite.LOG, site.identity(), bootstrap, state, transport)));
                return member.get();
            };
            return promises == null
                    ? opener.apply(tap.apply(machine), peers)
                    : promises.open(site, tap.apply(machine), peers, opener);
        });
        return new QuoinMember(node, Objects.requireNonNull(member.get()), stores, new CompletableFuture<>());
    }

    private static List<KnownMember> known(MemberSite site) {
        return site.takeKnown().stream()
                .map(peer -> new KnownMember(peer.id(), List.of(peer.url().toString()), true, false))
                .toList();
    }

    /** Compares each hit of the record cache with the backend. Most processes get a cache that evicts constantly. */
    private static void checkRecordCache(SimHost host) {
        host.setKnob("core.verify-record-cache", 1);
        host.setKnob(
                "core.record-cache-bytes",
                List.of(0, 400, 700, 1500, 4000, 1 << 20)
                        .get(host.random("record cache").nextInt(6)));
    }

    /** Lets most processes keep their history in tiny generations. The others continue with those that they find. */
    private static void shrinkGenerations(SimHost host) {
        host.setKnob("core.generation-bytes", host.random("generations").nextInt(4) == 0 ? 0 : 1);
    }

    /**
     * Chooses the watch options at random. One possible choice is a small heap budget. With that budget, watchers fall
     * behind immediately, and even small revisions take the code path for large revisions.
     */
    private static WatchOptions watchOptions(MemberSite site) {
        RandomGenerator random = site.host().random("watch heap");
        Duration progressInterval = Duration.ofMillis(700);
        return random.nextBoolean()
                ? new WatchOptions(progressInterval)
                : new WatchOptions(progressInterval, 1L << random.nextInt(10, 18));
    }

    /** Draws the log retention. With a long one, members catch up from the log instead of from snapshots. */
    private static int retained(MemberSite site) {
        boolean needsSnapshots =
                site.scenario() == Scenario.OVERTAKING_SNAPSHOTS || site.scenario() == Scenario.INSTALLING_LEADER;
        return List.of(10, 10, 100, 5000)
                .get(site.host().simulation().random("retention").nextInt(needsSnapshots ? 2 : 4));
    }

    private AuthOptions authOptions(MemberSite site) {
        boolean signed = has(site, Feature.AUTHENTICATION) && has(site, Feature.SIGNED_TOKENS);
        if (signed) {
            write(site, KEY_FILE, "k".repeat(32).getBytes(StandardCharsets.US_ASCII));
        }
        return AuthOptions.of(
                signed ? "jwt,sign-method=HS256,priv-key=" + KEY_FILE : "simple",
                Duration.ZERO,
                PasswordOptions.MIN_COST,
                1);
    }

    private ClusterOptions clusterOptions(MemberSite site) {
        RandomGenerator cluster = site.host().simulation().random("cluster options");
        RandomGenerator member = site.host().simulation().random("options of " + site.name());
        boolean repairing = has(site, Feature.REPAIR);
        int maxLearners = repairing ? REPAIR_LIMIT : cluster.nextInt(1, 4);
        boolean strict = cluster.nextInt(4) != 0 || site.scenario() == Scenario.FULL_VOLUME;
        int priority = cluster.nextInt(3) == 0
                ? member.nextInt(3) * ClusterOptions.MAX_PRIORITY / 2
                : ClusterOptions.MAX_PRIORITY;
        boolean replica = member.nextBoolean();
        return new ClusterOptions(
                maxLearners,
                strict,
                Duration.ofMillis(300L * site.scenario().timeoutFactor()),
                repairing ? REPAIR_LIMIT : 0,
                priority,
                replica);
    }

    private CorruptionOptions corruptionOptions(MemberSite site) {
        if (site.runsEtcd()) {
            return new CorruptionOptions(Duration.ZERO, Duration.ZERO, false);
        }
        boolean initial = has(site, Feature.INITIAL_CHECK);
        // Members must find a fork without comparing their stores.
        return initial && site.scenario() == Scenario.DIVERGED_MEMBER || site.scenario() == Scenario.FORKED_HISTORY
                ? new CorruptionOptions(Duration.ZERO, Duration.ZERO, initial)
                : new CorruptionOptions(Duration.ofSeconds(1), Duration.ofMillis(800), initial);
    }

    private NodeConfig config(MemberSite site) {
        long quota = has(site, Feature.QUOTAS)
                ? 4096L << site.host().simulation().random("quota").nextInt(6)
                : 2L << 30;
        return new NodeConfig(
                new MemberInfo(
                        site.identity(),
                        site.name(),
                        List.of("http://" + site.name() + ":2379"),
                        API_VERSION,
                        site.runsEtcd() ? 0 : site.directoryId()),
                new FeatureOptions(
                        new RequestOptions(
                                Duration.ofSeconds(2L * site.scenario().timeoutFactor()), 1_572_864, 128, 1),
                        new LeaseOptions(Duration.ofSeconds(1), true, true),
                        watchOptions(site),
                        new StoreOptions(quota, 25, 64L << 10, Duration.ofSeconds(1), Duration.ZERO),
                        clusterOptions(site),
                        corruptionOptions(site),
                        CompactionOptions.OFF,
                        authOptions(site),
                        MeteringOptions.DEFAULT));
    }
}
