package dev.quoin.node;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.Pages;
import dev.quoin.control.membership.ClusterService;
import dev.quoin.control.membership.MemberControl;
import dev.quoin.control.membership.PromotionService;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.concurrency.Contenders;
import dev.quoin.core.concurrency.ElectionService;
import dev.quoin.core.concurrency.LocalApi;
import dev.quoin.core.concurrency.LockService;
import dev.quoin.core.cost.Census;
import dev.quoin.core.cost.CostHistory;
import dev.quoin.core.cost.CostJournal;
import dev.quoin.core.cost.CostTable;
import dev.quoin.core.cost.MinuteChecks;
import dev.quoin.core.cost.MinuteVitals;
import dev.quoin.core.externalauth.AuthRetries;
import dev.quoin.core.externalauth.ExternalGate;
import dev.quoin.core.externalauth.ExternalLogins;
import dev.quoin.core.health.MemberHealth;
import dev.quoin.core.lease.LeaseQueries;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.limit.LimitService;
import dev.quoin.core.limit.LimitStage;
import dev.quoin.core.maintenance.Defragmenter;
import dev.quoin.core.peer.EtcdPages;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.pipeline.RequestPipeline;
import dev.quoin.core.quota.LimitKeys;
import dev.quoin.core.quota.PacedRejections;
import dev.quoin.core.quota.QuotaAdmission;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.read.RangeServer;
import dev.quoin.core.read.RangeStreams;
import dev.quoin.core.read.RangeTimes;
import dev.quoin.core.read.ReadQueues;
import dev.quoin.core.read.Readers;
import dev.quoin.core.read.TxnReads;
import dev.quoin.core.recording.RecorderService;
import dev.quoin.core.relay.Relay;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.rpc.ApiMeters;
import dev.quoin.core.rpc.AuthService;
import dev.quoin.core.rpc.Authorizer;
import dev.quoin.core.rpc.CallAdmission;
import dev.quoin.core.rpc.CallObservers;
import dev.quoin.core.rpc.FullScanTimes;
import dev.quoin.core.rpc.HashService;
import dev.quoin.core.rpc.HealthService;
import dev.quoin.core.rpc.KvService;
import dev.quoin.core.rpc.LeaderStreams;
import dev.quoin.core.rpc.LeaseService;
import dev.quoin.core.rpc.LoginHandler;
import dev.quoin.core.rpc.MaintenanceService;
import dev.quoin.core.rpc.MethodGuards;
import dev.quoin.core.rpc.QuotaService;
import dev.quoin.core.rpc.ReflectionService;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.rpc.RevisionHashPage;
import dev.quoin.core.rpc.StatusService;
import dev.quoin.core.rpc.TokenWaits;
import dev.quoin.core.rpc.WritePath;
import dev.quoin.core.watch.WatchLister;
import dev.quoin.core.watch.WatchSurvey;
import dev.quoin.node.check.HealthChecks;
import dev.quoin.node.check.MachineFacts;
import dev.quoin.node.check.MemberFacts;
import dev.quoin.node.check.MemberNames;
import dev.quoin.node.health.HealthPages;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The third stage of assembly: the client services and the HTTP endpoints. */
final class Services {
    final RequestPipeline pipeline;
    final Pages pages;
    final Pages peerPages;
    final LeaderStreams leaderStreams = new LeaderStreams();
    final ApiMeters meters;
    final MinuteVitals vitals;
    final CostHistory costHistory;

    /** The facts about the process and the files for evidence. The server sets both before the start. */
    volatile MachineFacts machine = MachineFacts.NONE;

    volatile @Nullable CostJournal journal;

    private final HealthChecks healthChecks;
    private final Relay relay;
    private final Agent relayAgent;
    private final NodeConfig config;
    private final NodeEnvironment environment;
    private final StorageParts storage;
    private final ConsensusParts cluster;
    private final LocalState state;
    private final WritePath writes;
    private final Authorizer authorizer;
    private final Readers readers;
    private final ReadQueues queues;
    private final CallQueue.Limits waiting;
    /** The budget for large requests that wait for a read barrier or a reader thread. */
    private final HeapBudget requests;
    /**
     * A separate thread for hashes. A hash scans the whole store and would delay lists and counts on the reader
     * threads.
     */
    private final Readers hasher;

    Services(
            NodeConfig config,
            NodeEnvironment environment,
            StorageParts storage,
            ConsensusParts cluster,
            CloseStack parts) {
        this.config = config;
        this.environment = environment;
        this.storage = storage;
        this.cluster = cluster;
        Host host = environment.host();
        readers = parts.add(new Readers(host, config.options().requests().readerThreads()));
        RequestOptions limits = config.options().requests();
        requests = requestBudget(storage, "read-requests", limits);
        queues = new ReadQueues(readers, storage.store.clientViews(), storage.heap.parent(), limits.heapBytes() / 2);
        waiting = new CallQueue.Limits(storage.heap.parent(), limits.heapBytes() / 2, host.clock());
        hasher = parts.add(new Readers(host, "hasher", 1));
        state = new LocalState(storage.store, storage.headers, storage.tuning);
        authorizer = new Authorizer(
                storage.auth.authentication,
                storage.store,
                cluster.reads,
                requestBudget(storage, "auth-checks", limits));
        PacedRejections rejections =
                new PacedRejections(cluster.housekeeping, host.clock(), storage.tuning.pacedRejections());
        QuotaAdmission prefixes =
                new QuotaAdmission(storage.quotas, storage.store, cluster.proposer, rejections, host.clock());
        writes = new WritePath(
                cluster.quota, storage.heap, authorizer, new LimitKeys(storage.limits), prefixes, cluster.proposer);
        CallObservers observers = new CallObservers(
                environment.audit(), storage.auth.external::shownCaller, environment.tracing(), host.clock());
        CostTable costs = new CostTable(
                storage.tuning.costTable(), config.options().metering().keyPrefixes());
        meters = new ApiMeters(host, config.options().metering(), observers, costs);
        relayAgent = parts.add(host.startAgent("relay", Relay.INBOX, () -> {}));
        MemberContext context =
                new MemberContext(config.member().id(), relayAgent, host.clock(), storage.store, cluster.consensus);
        long electionNanos = config.options().cluster().electionTimeout().toNanos();
        MemberHealth health = cluster.health;
        relay = new Relay(
                context,
                config.member(),
                health,
                environment.peers(),
                cluster.status,
                cluster.reads,
                requestBudget(storage, "relayed-calls", limits),
                electionNanos,
                host.meters());
        pipeline = new RequestPipeline(
                api -> new ExternalGate(api, storage.auth.external, cluster.reads, health, this::gateBudget),
                new AuthRetries(storage.auth.external, name -> requestBudget(storage, name, limits)),
                meters,
                new CallAdmission(
                        cluster.consensus,
                        cluster.role,
                        health,
                        leaderStreams,
                        storage.heap,
                        relay,
                        limits,
                        authorizer,
                        cluster.proposer::countRefusal,
                        cluster.housekeeping,
                        host.clock()),
                new TokenWaits(authorizer),
                new LimitStage(
                        storage.limits,
                        storage.auth.external::shownCaller,
                        storage.store,
                        gateBudget("limited-calls"),
                        limits.maxTxnOps(),
                        storage.auth.passwords),
                new MethodGuards(authorizer));
        keys();
        leases();
        users();
        members();
        maintenance(parts.add(new Defragmenter(host, storage.backend, storage.hashes::isComputing)));
        quotas();
        new HealthService().register(pipeline);
        new ReflectionService(pipeline).register();
        pipeline.streaming(
                EtcdMethods.RECORDER_RECORD,
                new RecorderService(cluster.recorder, cluster.reads, storage.store, storage.auth.authentication)::open);
        WatchLister watches = new WatchLister(storage.watches, storage.auth.external::shownCaller);
        pipeline.unary(EtcdMethods.WATCHERS_LIST, (call, caller, request) -> watches.list(call));
        Agent housekeeping = cluster.housekeeping;
        MemberContext shared =
                new MemberContext(config.member().id(), housekeeping, host.clock(), storage.store, cluster.consensus);
        vitals = new MinuteVitals(shared, cluster.quota::bytes, costs);
        MinuteChecks failedChecks = new MinuteChecks();
        costHistory = new CostHistory(
                shared,
                config.member().name(),
                costs,
                new Census(housekeeping, watches, storage.store, readers, costs),
                vitals,
                failedChecks);
        healthChecks = parts.add(new HealthChecks(host, relayAgent, facts(context, costs), failedChecks));
        pipeline.unary(EtcdMethods.CHECKS_LIST, (call, caller, request) -> healthChecks.list(call));
        pipeline.unary(EtcdMethods.COSTS_LIST, (call, caller, request) -> costHistory.list(call, request));
        Contenders contenders = new Contenders(
                new LocalApi(pipeline.forInternalCalls(), waiting),
                cluster.proposer,
                storage.auth.authentication,
                cluster.housekeeping,
                requestBudget(storage, "locks", limits),
                storage.peerVersions::mayHaveEtcd);
        new LockService(contenders).register(pipeline);
        new ElectionService(contenders).register(pipeline);
        relay.start(pipeline.forRelayedCalls(), storage.watches::shown, cluster.corruption::withholdsData);
        HealthPages checks = new HealthPages(
                storage.store,
                cluster.consensus,
                cluster.reads,
                cluster.role,
                health,
                cluster.corruption::withholdsData,
                config.member().apiVersion(),
                host.meters());
        pages = checks;
        peerPages = forPeers(checks);
    }

    private MemberFacts facts(MemberContext context, CostTable costs) {
        return new MemberFacts(
                context,
                new MemberNames(config.member()),
                cluster.health,
                cluster.peers,
                cluster.exchange,
                cluster.monitor,
                cluster.quota::bytes,
                config.options().compaction(),
                new WatchSurvey(storage.watches),
                costs,
                cluster::backupFaults,
                () -> Optional.ofNullable(journal),
                () -> machine);
    }

    private HeapBudget gateBudget(String name) {
        RequestOptions limits = config.options().requests();
        long bytes = Math.max(limits.heapBytes() / 8, 3L * limits.maxBytes());
        return new HeapBudget(storage.heap.parent(), name, bytes);
    }

    /** Starts to check the member's condition. Call this after the consensus engine has started. */
    void start() {
        CostJournal files = journal;
        if (files != null) {
            costHistory.keepIn(files);
        }
        costHistory.start();
        healthChecks.start();
        cluster.health.start(relayAgent, relay.progress(), condition -> {
            vitals.observe(condition);
            leaderStreams.check(condition, cluster.health.movableClients());
            if (condition.staysCutOff(cluster.consensus.needsQuorum())) {
                cluster.machine.timeOutBatch();
            }
        });
    }

    /** Returns a budget that holds at least one request of the maximum size. */
    private static HeapBudget requestBudget(StorageParts storage, String name, RequestOptions limits) {
        return new HeapBudget(storage.heap.parent(), name, Math.max(limits.heapBytes() / 2, 3L * limits.maxBytes()));
    }

    /** Returns the HTTP endpoints for joining members and etcd peers. */
    private Pages forPeers(HealthPages checks) {
        long clusterId = config.member().identity().clusterId();
        PageHandler members = checks.members(clusterId);
        PageHandler hashes = new RevisionHashPage(
                storage.store,
                hasher,
                storage.hashCache,
                clusterId,
                environment.host().clock(),
                config.options().requests().timeout());
        return checks.forPeers(members)
                .or(new EtcdPages(environment.peers(), members))
                .or(path -> path.equals("/members/hashkv") ? hashes : null);
    }

    private void keys() {

        RangeServer ranges = new RangeServer(
                state,
                queues,
                storage.counts,
                storage.auth.authentication::requireRead,
                new RangeTimes(
                        environment.host(),
                        config.options().metering().slowApply(),
                        storage.auth.external::shownCaller));
        new KvService(
                        writes,
                        cluster.reads,
                        ranges,
                        new TxnReads(
                                state,
                                authorizer::requireTxn,
                                queues,
                                environment.host().clock(),
                                LeaseTable::exists),
                        storage.compactor,
                        requests,
                        config.options().requests().maxTxnOps(),
                        storage.peerVersions)
                .register(pipeline);
        pipeline.streaming(
                EtcdMethods.KV_RANGE_STREAM,
                new RangeStreams(storage.store, cluster.reads, queues, storage.headers, storage.auth.authentication));
        pipeline.streaming(EtcdMethods.WATCH, storage.watches.handler());
    }

    private void quotas() {
        pipeline.unary(EtcdMethods.QUOTAS_USAGE, (call, caller, request) -> storage.usage.measure(call, request));
        new QuotaService(storage.quotas, storage.limits, cluster.proposer).register(pipeline);
        new LimitService(
                        storage.limits,
                        storage.auth.authentication,
                        cluster.proposer,
                        environment.host().clock())
                .register(pipeline);
    }

    private void leases() {
        LeaseQueries replies =
                new LeaseQueries(cluster.reads, cluster.renewals, storage.lessor, state, cluster.leaderCalls, waiting);
        replies.register(environment.peers());
        new LeaseService(
                        state,
                        writes,
                        replies,
                        storage.lessor,
                        environment.host().random("lease-id"),
                        waiting)
                .register(pipeline);
    }

    private void users() {
        AuthParts auth = storage.auth;
        LoginHandler logIns = new LoginHandler(
                storage.store,
                cluster.reads,
                auth.authentication,
                auth.tokens,
                auth.passwords,
                cluster.proposer,
                requests,
                waiting,
                new ExternalLogins(
                        auth.external,
                        auth.tokens,
                        cluster.proposer,
                        storage.peerVersions,
                        environment.host().clock())::take);
        new AuthService(cluster.proposer, auth.passwords, logIns, auth.rules::now, storage.heap, waiting)
                .register(pipeline);
    }

    private void members() {
        PeerHub peers = environment.peers();
        boolean strict = config.options().cluster().strictReconfig() && cluster.consensus.needsQuorum();
        MemberControl control =
                new MemberControl(cluster.consensus, cluster.monitor, strict, cluster.changes, storage.rules);
        cluster.removal.start(
                new MemberContext(
                        config.member().id(),
                        cluster.housekeeping,
                        environment.host().clock(),
                        storage.store,
                        cluster.consensus),
                peers);
        int configured = config.options().cluster().maxLearners();
        IntSupplier maxLearners = () -> storage.peerVersions.maxLearners(configured);
        new ClusterService(
                        state,
                        cluster.reads,
                        control,
                        maxLearners,
                        storage.auth.authentication,
                        environment.host().clock())
                .register(pipeline);
        new PromotionService(
                        state,
                        cluster.reads,
                        control,
                        cluster.leaderCalls,
                        environment.host().meters())
                .register(pipeline, peers);
    }

    private void maintenance(Defragmenter defragmenter) {
        FullScanTimes times = new FullScanTimes(environment.host());
        new StatusService(state, cluster.consensus, cluster.health, config.member(), cluster.quota::bytes)
                .register(pipeline);
        new HashService(state, hasher, storage.hashCache, times, waiting).register(pipeline);
        new MaintenanceService(state, queues.downloads(), writes, times)
                .register(pipeline, storage.compactor, defragmenter, cluster.maintenance, cluster.moves);
    }
}
