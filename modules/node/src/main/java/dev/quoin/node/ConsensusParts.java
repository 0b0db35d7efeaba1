package dev.quoin.node;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.support.HeapSize;
import dev.quoin.backup.upload.BackupFault;
import dev.quoin.backup.upload.BackupOptions;
import dev.quoin.backup.upload.BackupSource;
import dev.quoin.backup.upload.CommandBuffer;
import dev.quoin.backup.upload.ContinuousBackup;
import dev.quoin.backup.upload.PeerLocations;
import dev.quoin.control.corruption.BackgroundCheck;
import dev.quoin.control.corruption.CheckSchedule;
import dev.quoin.control.corruption.CorruptionCheck;
import dev.quoin.control.corruption.DivergentMembers;
import dev.quoin.control.corruption.RestoreCheck;
import dev.quoin.control.leadership.Leadership;
import dev.quoin.control.membership.ChangeQueue;
import dev.quoin.control.membership.Removal;
import dev.quoin.control.repair.RepairCoordinator;
import dev.quoin.control.repair.RepairSteps;
import dev.quoin.control.version.SettingsCheck;
import dev.quoin.control.version.VersionGauge;
import dev.quoin.control.version.VersionMonitor;
import dev.quoin.control.view.MemberMonitor;
import dev.quoin.control.volume.VolumePolicy;
import dev.quoin.control.volume.Volumes;
import dev.quoin.core.apply.Applier;
import dev.quoin.core.apply.ApplyTimes;
import dev.quoin.core.apply.CommandTap;
import dev.quoin.core.apply.Operations;
import dev.quoin.core.auth.change.AuthOperations;
import dev.quoin.core.cluster.AlarmRaiser;
import dev.quoin.core.cluster.MemberChanges;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.health.MemberHealth;
import dev.quoin.core.lease.CheckpointGuard;
import dev.quoin.core.lease.LeaseProposer;
import dev.quoin.core.lease.LeaseWrites;
import dev.quoin.core.maintenance.AutoCompactor;
import dev.quoin.core.maintenance.LogTrimmer;
import dev.quoin.core.maintenance.PeriodicMaintenance;
import dev.quoin.core.maintenance.Quota;
import dev.quoin.core.maintenance.QuotaSize;
import dev.quoin.core.maintenance.RecoveryBump;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.membership.LeadershipTransfers;
import dev.quoin.core.membership.MemberRole;
import dev.quoin.core.peer.DirectoryIdGuard;
import dev.quoin.core.peer.HistoryGuard;
import dev.quoin.core.peer.LeaderCalls;
import dev.quoin.core.peer.MembersRpc;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.PeerExchange;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.RollbackGuard;
import dev.quoin.core.peer.StatusRpc;
import dev.quoin.core.peer.VersionRpc;
import dev.quoin.core.propose.PendingRequests;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.read.ConfirmedReads;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.recording.Recorder;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.Store;
import dev.quoin.protocol.error.EtcdError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The second stage of assembly: the state machine, the consensus engine, the proposer and the background tasks. */
final class ConsensusParts {
    private static final int MAX_PENDING = 1 << 16;
    /** Large enough for the maximum number of pending leader RPCs plus the periodic tasks. */
    private static final int HOUSEKEEPING_INBOX = 1 << 14;

    final PeerHub peers;
    final PendingRequests pending;
    final Removal removal = new Removal();
    final AppliedEvents events;
    final Applier machine;
    final Recorder recorder;
    final ConsensusNode consensus;
    final Proposer proposer;
    final LinearizableReads reads;
    final LinearizableReads renewals;
    final Agent housekeeping;
    final LeaderCalls leaderCalls;
    final ChangeQueue changes;
    final LeadershipTransfers moves;
    final Quota quota;
    final StatusRpc status;
    final PeerExchange exchange;
    final MemberMonitor monitor;
    final LogTrimmer trimmer;
    final PeriodicMaintenance maintenance;
    final RecoveryBump bump;
    final VersionMonitor versions;
    final CorruptionCheck corruption;
    final AutoCompactor autoCompactor;
    final DirectoryIdGuard directoryIdGuard;
    final HistoryGuard history;
    final DivergentMembers divergent;
    final MemberRole role;
    final MemberHealth health;

    /** The guard against copies and rollbacks, or null if the engine needs none. */
    final @Nullable RollbackGuard rollbacks;

    private final Store store;
    private final QuotaSize quotaSize;
    private final Leadership leadership;
    private final RepairCoordinator repairs;
    private final RestoreCheck restoreCheck;
    private final @Nullable ContinuousBackup backup;

    ConsensusParts(
            NodeConfig config,
            NodeEnvironment environment,
            StorageParts storage,
            Function<StateMachine, ConsensusNode> engine,
            CloseStack parts) {
        Host host = environment.host();
        peers = environment.peers();
        long ownId = config.member().id();
        FeatureOptions options = config.options();
        long timeout = options.requests().timeout().toNanos();

        pending = new PendingRequests(ownId, host.clock().wallMillis(), MAX_PENDING);
        PeerDirectory directory = new PeerDirectory(peers, ownId);
        directory.hint(environment.known());
        ConfirmedReads confirmed = new ConfirmedReads(storage.store.backend().appliedIndex());
        events = new AppliedEvents(storage, pending, directory, removal, confirmed, this::chooseSuccessor, ownId);

        LeaseWrites leases = new LeaseWrites(storage.lessor, options.leases().minSeconds());
        recorder = new Recorder(host.clock());
        BackupOptions archive = environment.backup();
        CommandBuffer commands =
                archive == null ? null : parts.add(new CommandBuffer(host.clock(), archive.bufferBytes()));
        machine = new Applier(
                storage.backend,
                storage.store,
                new Operations(
                        storage.store,
                        storage.headers,
                        leases,
                        storage.counts,
                        storage.auth.rules,
                        new AuthOperations(
                                storage.auth.rules,
                                storage.auth.tokens,
                                storage.auth.sessions::apply,
                                storage.headers::message),
                        storage.rules,
                        options.corruption().atCompactions().isZero() ? revision -> {} : storage::compacting),
                new MemberChanges(options.cluster().maxLearners()),
                pending,
                events,
                new ApplyTimes(host, options.metering().slowApply(), environment.tracing()),
                recorder,
                commands == null ? CommandTap.NONE : commands,
                new HeapBudget(storage.heap.parent(), "write-responses", writeResponseBytes(options.requests())));

        parts.add(() -> pending.failAll(EtcdError.STOPPED));
        parts.add(peers.snapshots());
        consensus = parts.add(engine.apply(machine));
        proposer = new Proposer(
                consensus,
                pending,
                host.clock(),
                timeout,
                options.requests().maxBytes(),
                options.requests().heapBytes(),
                storage.heap.parent(),
                options.leases().urgentRevokes(),
                environment.tracing());
        events.proposer(proposer);
        long waitingBytes = config.options().requests().heapBytes();
        reads = parts.add(
                new LinearizableReads(consensus, confirmed, host, timeout, waitingBytes, storage.heap.parent()));
        storage.lessor.catchUpThrough((passed, refused) -> reads.barrier(Priority.URGENT, passed, refused));
        renewals = options.leases().fastKeepAlive()
                ? parts.add(LinearizableReads.ofLeader(consensus, host, timeout, waitingBytes, storage.heap.parent()))
                : reads;
        trimmer = parts.add(new LogTrimmer(host, storage.backend, consensus, machine::appliedBytes, options.store()));
        storage.compactor.syncThrough(trimmer::syncAfterCompaction);

        housekeeping = parts.add(host.startAgent("housekeeping", HOUSEKEEPING_INBOX, () -> {}));
        directory.start(housekeeping, machine::hasUnsyncedRemoval);
        MemberContext context = new MemberContext(ownId, housekeeping, host.clock(), storage.store, consensus);
        LeaseProposer leaseProposer = new LeaseProposer(reads, proposer, storage.auth.authentication::root);
        storage.lessor.proposeThrough(
                new CheckpointGuard(leaseProposer, context, reads, proposer, storage.peerVersions::mayHaveEtcd));
        leaderCalls = new LeaderCalls(peers, context, timeout);
        Volumes space = new Volumes(storage.store, consensus, trimmer);
        role = new MemberRole(options.cluster().readReplica());
        health = new MemberHealth(context, options.cluster().electionTimeout().toNanos(), host.meters());
        status = new StatusRpc(peers, ownId, config.member().directoryId());
        exchange = new PeerExchange(context, peers, status);
        monitor = new MemberMonitor(
                context,
                peers,
                exchange,
                health,
                space::space,
                options.cluster().leaderPriority());
        changes = new ChangeQueue(context, monitor, timeout);
        moves = new LeadershipTransfers(consensus, ownId);
        AlarmRaiser alarms = new AlarmRaiser(storage.store, proposer);
        quotaSize = new QuotaSize(context, options.store(), storage.peerVersions, host.disk());
        leadership = new Leadership(context, monitor, moves, options.cluster(), host.meters());
        VolumePolicy volumes = new VolumePolicy(context, space, monitor, alarms, leadership, health, host.meters());
        quota = new Quota(storage.store, consensus, volumes, alarms, ownId, quotaSize);
        maintenance = new PeriodicMaintenance(
                context,
                proposer,
                reads,
                pending,
                quota,
                config.member(),
                options.cluster().electionTimeout().toNanos());
        bump = new RecoveryBump(context, proposer);
        peers.respond(RecoveryBump.RPC, bump::mark);
        store = storage.store;
        VersionGauge gauge =
                new VersionGauge(host.meters(), storage.store, config.member().apiVersion());
        versions = new VersionMonitor(
                context, exchange, proposer, storage.rules, config.member(), gauge, storage.peerVersions);
        ClusterOptions cluster = options.cluster();
        history = new HistoryGuard(storage.store, ownId, peers.joinsRestore());
        divergent = new DivergentMembers(peers, ownId, environment.home(), history::isUnconfirmed, host.meters());
        corruption = new CorruptionCheck(
                context,
                peers,
                alarms,
                divergent,
                new BackgroundCheck(peers.snapshots(), ownId),
                storage.hashes,
                new CheckSchedule(context, storage.hashes, options.corruption(), storage.hashPolicy, storage.rules),
                cluster.repairs());
        RepairSteps steps = new RepairSteps(
                context, peers, changes, alarms, storage.rules, cluster, storage.peerVersions, host.meters());
        repairs = new RepairCoordinator(context, peers, reads, steps, corruption, cluster, host.meters());
        autoCompactor = new AutoCompactor(context, proposer, storage.peerVersions, options.compaction());
        restoreCheck =
                new RestoreCheck(housekeeping, host.clock(), storage.store, peers, storage.hashes, history, ownId);
        directoryIdGuard =
                DirectoryIdGuard.of(storage.store, history, config.member().directoryId());
        peers.guard(directoryIdGuard);
        rollbacks = consensus.logExtent().isEmpty() ? null : parts.add(rollbackGuard(config, environment, storage));
        peers.whenRemoved(removal::happened);
        MembersRpc.respond(peers, storage.store, storage.headers.message(0), machine::removalsAreDurable);
        VersionRpc.respond(peers, status, storage.store, config.member().apiVersion(), quotaSize::report);
        storage.hashes.respond(
                peers, consensus::isDetached, () -> consensus.status().appliedIndex());
        if (!config.sharedSettings().isEmpty()) {
            new SettingsCheck(context, sharedSettings(config, archive), config.repairUrls()).register(exchange);
        }
        backup = archive == null || commands == null
                ? null
                : parts.add(new ContinuousBackup(
                        archive,
                        new BackupSource(
                                config.member().identity().clusterId(),
                                config.member().directoryId(),
                                storage.store,
                                commands,
                                consensus,
                                new PeerLocations(exchange, config.member().directoryId(), archive.location()),
                                options.leases().minSeconds(),
                                housekeeping)));
    }

    private RollbackGuard rollbackGuard(NodeConfig config, NodeEnvironment environment, StorageParts storage) {
        ClusterOptions cluster = config.options().cluster();
        RollbackGuard guard = new RollbackGuard(
                environment.host(),
                new RollbackGuard.Subject(config.member(), storage.store, machine.history(), maintenance::advanceLog),
                new RollbackGuard.Options(environment.floorFile(), cluster.electionTimeout()),
                consensus,
                peers,
                directoryIdGuard);
        guard.whenDiverged(divergent::diverge);
        peers.guard(guard);
        return guard;
    }

    private static Map<String, String> sharedSettings(NodeConfig config, @Nullable BackupOptions archive) {
        Map<String, String> values = new HashMap<>(config.sharedSettings());
        // A read replica never uploads.
        if (!config.options().cluster().readReplica()) {
            values.put("backup-url", archive == null ? "" : archive.url().toString());
        }
        if (archive != null) {
            values.put("backup-key-file", Boolean.toString(archive.objects().isEncrypted()));
        }
        return values;
    }

    /** Called by the engine, and so only after {@link #start}. */
    private long chooseSuccessor(List<Long> candidates) {
        return leadership.successorAfterStall(candidates);
    }

    Optional<List<BackupFault>> backupFaults() {
        return Optional.ofNullable(backup).map(ContinuousBackup::faults);
    }

    /** Transfers leadership before this member stops. */
    void handOver(Runnable done) {
        if (backup != null) {
            backup.beforeHandOver();
        }
        leadership.leave(done);
    }

    void avoidLeadership() {
        monitor.beginStop();
        leadership.avoid(backup == null ? () -> {} : backup::beforeHandOver);
    }

    void start() {
        consensus.start();
        trimmer.start();
        RollbackGuard guard = rollbacks;
        if (guard == null) {
            maintenance.start(health::isBehind);
        } else {
            guard.start(() -> maintenance.start(() -> health.isBehind() || guard.showsHistory()));
        }
        exchange.start();
        versions.start();
        corruption.start();
        restoreCheck.start();
        autoCompactor.start();
        repairs.start();
        maintenance.whenReady(() -> {
            quotaSize.caughtUp();
            monitor.start();
            leadership.start();
            if (role.readReplica()) {
                health.startReplicaProbe();
            }
        });
        ContinuousBackup uploads = backup;
        if (uploads != null && RecoveryMark.read(store) == RecoveryMark.NONE) {
            uploads.start();
        } else if (uploads != null) {
            // The bump ends a timeline, so an earlier base would be wasted.
            whenCurrent(uploads::start);
        }
    }

    /** Runs a task on the agent after this member has caught up, and has raised its revision after a recovery. */
    void whenCurrent(Runnable task) {
        maintenance.whenReady(() -> bump.whenDone(task));
    }

    /**
     * Returns the heap for assembling the response to one write, which takes twice the response's size. Even if the
     * heap can grow, a response stays within 1/4 of its budget, because a larger one would make the transports evict
     * other calls.
     */
    private static long writeResponseBytes(RequestOptions limits) {
        long heap = limits.totalHeapBytes();
        if (heap == Long.MAX_VALUE) {
            return limits.heapBytes();
        }
        return Math.min(Math.min((heap + HeapSize.growth()) / 4, heap / 2), Integer.MAX_VALUE);
    }
}
