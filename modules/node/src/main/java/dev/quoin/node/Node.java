package dev.quoin.node;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.Pages;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.corruption.InitialCheck;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.ImportMark;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.StoredMembership;
import dev.quoin.core.cost.CostJournal;
import dev.quoin.core.cost.ProcessVitals;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.quota.QuotaMetric;
import dev.quoin.core.rpc.ApiMeters;
import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.node.check.MachineFacts;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A member. Assembles the components over a storage backend and a consensus engine, and exposes the API to transports.
 * Depends on no plugin.
 *
 * <p>The constructor opens the backend and starts the components' threads. {@link #start} joins the cluster.
 * {@link #close} closes the components in reverse order, the backend last.
 */
public final class Node implements AutoCloseable {
    private final NodeConfig config;
    private final NodeEnvironment environment;
    private final CloseStack parts = new CloseStack();
    private final StorageParts storage;
    private final ConsensusParts cluster;
    private final Services services;

    /**
     * Assembles a member. On failure, closes everything that it has opened.
     *
     * @param engine opens the consensus engine on the member's state machine
     */
    public Node(NodeConfig config, NodeEnvironment environment, Function<StateMachine, ConsensusNode> engine) {
        this.config = config;
        this.environment = environment;
        try {
            storage = new StorageParts(config, environment, parts);
            cluster = new ConsensusParts(config, environment, storage, engine, parts);
            services = new Services(config, environment, storage, cluster, parts);
            NodeMeters.register(environment.host().meters(), config, storage, cluster);
        } catch (RuntimeException | Error e) {
            parts.close();
            throw e;
        }
    }

    /** Returns the tables that the backend must be opened with. */
    public static List<Table> tables() {
        return Tables.ALL;
    }

    /** Defragments a backend that no member is using. */
    public static void defragment(StorageBackend backend) {
        backend.reclaim();
        Store.defragmented(backend);
        backend.sync();
    }

    /** Returns the API for transports to serve. */
    public ApiHandler api() {
        return services.pipeline;
    }

    /** Returns the health and version endpoints. */
    public Pages pages() {
        return services.pages;
    }

    /** Returns this member's view of the consensus status. */
    public ConsensusStatus consensus() {
        return cluster.consensus.status();
    }

    /** Returns this member's ID. */
    public long memberId() {
        return config.member().id();
    }

    /** Returns this member's peer URLs in the applied state, which are none before its first start. */
    public List<URI> registeredPeerUrls() {
        try (StoreView view = storage.store.openView()) {
            return ClusterTable.members(view.backend()).stream()
                    .map(KnownMember::of)
                    .filter(member -> member.id() == memberId())
                    .flatMap(member -> PeerDirectory.urls(member).stream())
                    .toList();
        }
    }

    /** Returns true if authentication is enabled in the applied state. Thread-safe. */
    public boolean isAuthEnabled() {
        return storage.auth.authentication.isOn();
    }

    /** Returns the heap budget, which the transports share. */
    public HeapAccounts heap() {
        return storage.heap.parent();
    }

    /** Returns the call metrics. */
    public ApiMeters calls() {
        return services.meters;
    }

    /** Returns the metrics of the prefix quotas. */
    public List<QuotaMetric> quotaMetrics() {
        return QuotaMetric.all(storage.quotas);
    }

    /** Returns the etcd-compatible HTTP endpoints of the peer port. */
    public Pages peerPages() {
        return services.peerPages;
    }

    /**
     * Checks whether this member may start. Verifies its stored membership and, if the initial corruption check is
     * enabled, compares its data with the data of its peers. A large store is compared after the start instead. The
     * caller must wait for the result before it calls {@link #start}.
     *
     * @param done receives {@code Join}, {@code Repair} or {@code Refuse}; must not block
     */
    public void check(Consumer<Verdict> done) {
        long timeout = config.options().requests().timeout().toNanos();
        String conflict;
        InitialCheck check;
        try (StoreView view = storage.store.openView()) {
            conflict = StoredMembership.conflict(view.backend());
            check = new InitialCheck(
                    environment.host(), environment.peers(), config.member().identity(), view.backend(), timeout);
        }
        if (conflict != null) {
            done.accept(new Verdict.Refuse(Verdict.Cause.OTHER_MEMBERS, conflict));
        } else if (ImportMark.isUnconfirmed(storage.store.backend())) {
            check.compareMembers(verdict -> checkData(check, verdict, done));
        } else {
            checkData(check, new Verdict.Join(config.member().identity(), List.of(), false), done);
        }
    }

    private void checkData(InitialCheck check, Verdict soFar, Consumer<Verdict> done) {
        boolean repairs = config.options().cluster().repairs();
        // The peers of a restored member may have another history, and must not get it repaired.
        boolean protectsRestore = repairs && cluster.history.isUnconfirmed();
        boolean compares = soFar instanceof Verdict.Join
                && config.options().corruption().initial()
                && !protectsRestore
                && !cluster.corruption.takeOverInitialCheck();
        if (soFar instanceof Verdict.Join && environment.home().isDiverged()) {
            check.confirmHash(storage.store, storage.hashes, repairs && !protectsRestore, environment.home(), done);
        } else if (compares) {
            check.compareHashes(storage.store, storage.hashes, repairs, done);
        } else {
            if (soFar instanceof Verdict.Join && config.options().corruption().initial()) {
                // A peer with a smaller store may be checking it now, and must get time to show its log.
                environment.peers().announceStart();
            }
            done.accept(soFar);
        }
    }

    /**
     * Sets the source of the hosts that are connected to the client ports. A follower that this member marks as slow
     * moves only the clients on those hosts.
     */
    public void setClientHosts(Supplier<Set<String>> hosts) {
        cluster.monitor.setClientHosts(hosts);
    }

    /** Sets the source of the measurements of the process that each minute of the cost table records. */
    public void setProcessVitals(ProcessVitals source) {
        services.vitals.setProcess(source);
    }

    /** Sets the source of the facts about the process that the health checks need. Must precede {@link #start}. */
    public void setMachineFacts(MachineFacts source) {
        services.machine = source;
    }

    /**
     * Keeps the cost table in a directory, and records there how this process ends. Must precede {@link #start}.
     * Without a later call of {@link #recordStop}, the next start reports a crash.
     */
    public void keepEvidenceIn(Path directory) {
        services.journal = parts.add(new CostJournal(environment.host(), directory, memberId()));
    }

    /**
     * Records a clean stop, and saves the unfinished minute of the cost table.
     *
     * @param done runs after the writes, and never if the disk hangs; must not block
     */
    public void recordStop(Runnable done) {
        CostJournal journal = services.journal;
        if (journal == null) {
            done.run();
        } else {
            journal.markStopped();
            services.costHistory.saveNow(() -> journal.afterWrites(done));
        }
    }

    /**
     * Records that the process exits after a fatal error. Needs no thread that may have failed. Thread-safe.
     *
     * @param done runs after the write, and never if the disk hangs; must not block
     */
    public void recordFatalError(Runnable done) {
        CostJournal journal = services.journal;
        if (journal == null) {
            done.run();
        } else {
            journal.markFailed();
            journal.afterWrites(done);
        }
    }

    /** Makes all applied entries durable in the store. Thread-safe. */
    public void syncStore() {
        storage.backend.sync();
    }

    /** Starts to take part in the cluster. */
    public void start() {
        cluster.start();
        services.start();
        storage.compactor.start();
    }

    /**
     * Runs a task after this member has published its attributes, has caught up, has raised its revision after a
     * recovery, and has passed its initial check.
     *
     * @param task runs on an agent; must not block
     */
    public void whenReady(Runnable task) {
        cluster.whenCurrent(() -> cluster.corruption.whenChecked(task));
    }

    /** Sets whether the revision must rise to the clock before this member is ready. Must precede {@link #start}. */
    public void setRecoveryMark(boolean isSet) {
        RecoveryMark.write(storage.store, isSet ? environment.host().secrets().nextLong() | 1 : RecoveryMark.NONE);
    }

    /** Runs a task when this member learns that it was removed from the cluster. */
    public void whenRemoved(Runnable task) {
        cluster.removal.onRemoved(task);
    }

    /**
     * Runs a task when a majority of the voters contradicts this member's history or its hash. In the initial check of
     * a learner, one voter suffices. The caller must then stop the member.
     *
     * @param task receives a one-line reason; must not block
     */
    public void whenDiverged(Consumer<String> task) {
        cluster.divergent.whenDiverged(task);
    }

    /** Returns true if a majority has contradicted this member. Only then may a repair replace its diverged data. */
    public boolean isOutvoted() {
        return cluster.divergent.isOutvoted();
    }

    /**
     * Runs a task when this member learns of a data directory ID mismatch. In a mismatch, peers have recorded an ID for
     * this member that differs from its current ID. Those peers drop this member's messages.
     */
    public void onDirectoryIdMismatch(Runnable task) {
        cluster.directoryIdGuard.onDirectoryIdMismatch(task);
        cluster.maintenance.onDirectoryIdMismatch(task);
    }

    /**
     * Runs a task when this member learns that its data directory is a copy or replaces a lost one, or that it cannot
     * catch up after a rollback. The caller must then stop it without a repair, which would remove a copy's original.
     *
     * @param task receives a one-line reason; must not block
     */
    public void whenRefused(Consumer<String> task) {
        if (cluster.rollbacks != null) {
            cluster.rollbacks.whenRefused(task);
        }
    }

    /**
     * Runs a task, possibly more than once, while this member waits for its peers after a rollback. A member that
     * already serves clients must then stop, and may start again.
     *
     * @param task must not block
     */
    public void whenRestricted(Runnable task) {
        if (cluster.rollbacks != null) {
            cluster.rollbacks.whenRestricted(task);
        }
    }

    /** Fails the health checks and avoids leadership from now on, but continues to serve. */
    public void beginStop() {
        cluster.health.beginStop();
        cluster.avoidLeadership();
    }

    /**
     * Ends the watches and renewal streams, so that their clients can resume them on another member.
     *
     * @param done runs after the watches have got their resume points; must not block
     */
    public void endStreams(Runnable done) {
        services.leaderStreams.whenWatchesEnded(done);
        cluster.health.stop();
    }

    /**
     * Transfers leadership if this member is the leader and another voter is reachable.
     *
     * @param done runs after success or failure; must not block
     */
    public void handOver(Runnable done) {
        cluster.handOver(done);
    }

    /** Stops the member. Requests in flight fail with an error. */
    @Override
    public void close() {
        parts.close();
    }
}
