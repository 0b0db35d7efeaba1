package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.CostlyBatchEnd;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler.SnapshotReceiver;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.consensus.raft.algorithm.RaftConfig;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import dev.quoin.consensus.raft.runtime.log.EntryLoader;
import dev.quoin.consensus.raft.runtime.log.LogWriter;
import dev.quoin.consensus.raft.runtime.log.RaftStorage;
import dev.quoin.consensus.raft.runtime.member.Memberships;
import dev.quoin.consensus.raft.runtime.member.PendingChanges;
import dev.quoin.consensus.raft.runtime.member.PendingTransfers;
import dev.quoin.consensus.raft.runtime.propose.Admission;
import dev.quoin.consensus.raft.runtime.propose.Backlog;
import dev.quoin.consensus.raft.runtime.propose.ForwardedProposals;
import dev.quoin.consensus.raft.runtime.propose.ProposalQueue;
import dev.quoin.consensus.raft.runtime.propose.WriteStages;
import dev.quoin.consensus.raft.runtime.snapshot.OutgoingSnapshots;
import dev.quoin.consensus.raft.runtime.snapshot.SnapshotRecovery;
import dev.quoin.consensus.raft.runtime.snapshot.SnapshotSpool;
import dev.quoin.consensus.raft.runtime.snapshot.SnapshotStage;
import dev.quoin.consensus.raft.wal.LogStore;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Starts, connects and stops the threads of a member. */
final class RaftThreads {
    private static final int RAFT_INBOX = 8192;
    private static final int WORK_INBOX = 1024;
    private static final int MAX_READS = 1 << 16;
    private static final int MAX_MESSAGES = 4096;
    private static final int MAX_REQUESTS = 256;
    private static final long MAX_MESSAGES_BYTES = 64 << 20;
    private static final int MAX_FORWARDED_MESSAGES = 1 << 16;

    /**
     * The minimum capacity of the backlog for this member's own proposals. With default flags, the client writes in
     * flight on one member can fill at most half of this capacity.
     */
    private static final long MIN_OWN_BACKLOG_BYTES = 32 << 20;

    /**
     * The minimum capacity of the backlog for forwarded proposals. In a seven-member cluster, this capacity holds all
     * in-flight client writes of the other six members, with a margin.
     */
    private static final long MIN_FORWARDED_BACKLOG_BYTES = 128 << 20;

    private static final long READ_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SNAPSHOT_KEEP_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * The part of the request timeout that allows for disk latency. The full request timeout is this value plus two
     * election timeouts.
     */
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RaftOptions options;
    private final Tuning tuning;
    private final ConsensusContext context;
    private final Host host;
    private final LogStore log;
    private final PublishedStatus published;
    private final Supplier<ElectionLimit> limit;
    private final long ownId;
    private final Agent raft;
    private final Agent write;
    private final Agent apply;
    private final Agent read;
    private final EntryLoader loader;
    private final Backlog ownBacklog;
    private final Backlog forwardedBacklog;
    private final Meters.Counter droppedForwarded;
    private final LogWriter writer;
    private final EntryFeeder applier;
    private final PeerLinks links;
    private final RaftWork work;
    private final OutgoingSnapshots snapshots;
    private final SnapshotSpool spool;
    private final SnapshotStage stage;
    private final SnapshotRecovery recovery;
    private final BoundedInbox<ProposalQueue.Proposal> proposals;
    private final BoundedInbox<Completion<Long>> reads;
    private final BoundedInbox<PeerLinks.Received> messages;
    private final BoundedInbox<PeerLinks.Received> forwarded;
    private final BoundedInbox<Request> requests;
    private @Nullable RaftDriver driver;
    private final HeartbeatMeter heartbeats;
    private final CommitDelay commitDelay;
    private boolean ticksSlowly;
    private Agent.@Nullable Timer commitFlushTimer;
    private volatile boolean started;
    private volatile boolean stopping;

    /** An infrequent request to the raft thread. */
    private record Request(Consumer<RaftDriver> task, Runnable onStopped) {}

    /** Starts the threads, which are idle until {@link #start}. */
    RaftThreads(
            RaftOptions options,
            ConsensusContext context,
            LogStore log,
            SnapshotSpool spool,
            PublishedStatus published,
            Supplier<ElectionLimit> limit) {
        this.limit = limit;
        this.options = options;
        this.context = context;
        this.host = context.host();
        this.tuning = Tuning.of(host.knobs(), options);
        this.log = log;
        this.published = published;
        this.spool = spool;
        this.stage = new SnapshotStage(context.stateMachine(), spool);
        this.ownId = context.identity().memberId();
        this.heartbeats = new HeartbeatMeter(host, tickNanos());
        this.commitDelay = new CommitDelay(commitDelayNanos());
        // Without peers, the transport's thread saves no hand-off, and a thread of the host collects larger batches.
        raft = startsAlone(context)
                ? host.startAgent("raft", RAFT_INBOX, (CostlyBatchEnd) this::endRound)
                : context.peers().startAgent(host, "raft", RAFT_INBOX, this::endRound);
        write = host.startAgent("raft-log", WORK_INBOX, this::endWrite);
        apply = host.startAgent("raft-apply", WORK_INBOX, this::endApply);
        read = host.startAgent("raft-read", EntryLoader.MAX_READS, () -> {});
        loader = new EntryLoader(
                log, read, task -> toDriver(d -> task.run()), () -> withDriver(RaftDriver::entriesLoaded, () -> {}));
        ownBacklog = new Backlog(Math.max(MIN_OWN_BACKLOG_BYTES, options.maxUncommittedBytes()));
        forwardedBacklog = new Backlog(Math.max(MIN_FORWARDED_BACKLOG_BYTES, options.maxUncommittedBytes()));
        droppedForwarded = host.meters()
                .counter(
                        "quoin_forwarded_proposals_dropped_total",
                        "Proposals of other members that this member dropped because too many were waiting.");
        forwarded = new BoundedInbox<>(
                MAX_FORWARDED_MESSAGES,
                raft,
                received -> withDriver(d -> d.receive(received), () -> dropForwarded(received)),
                received -> {});
        messages = new BoundedInbox<>(
                MAX_MESSAGES,
                MAX_MESSAGES_BYTES,
                PeerLinks.Received::bytes,
                raft,
                received -> withDriver(d -> d.receive(received), () -> {}),
                received -> {});
        requests = new BoundedInbox<>(
                MAX_REQUESTS,
                raft,
                request -> withDriver(request.task, request.onStopped),
                request -> request.onStopped.run());
        links = new PeerLinks(
                ownId,
                context.peers(),
                this::received,
                this::unreachable,
                peer -> request(d -> d.exited(peer), () -> {}),
                this::receiveSnapshot,
                member -> entry -> Memberships.forEtcd(entry, member, context.stateMachine()),
                host.random("raft-peers").nextLong());
        writer = new LogWriter(host, log, ownId, links::send, this::written);
        applier = new EntryFeeder(context.stateMachine(), this::applied);
        work = new RaftWork(
                host, write, apply, writer, loader, applier, context.stateMachine(), spool, stage, this::toDriver);
        recovery = new SnapshotRecovery(
                context.stateMachine(),
                spool,
                stage,
                log,
                apply,
                new SnapshotRecovery.Member(
                        ownId, electionNanos(), this::requestSnapshot, published::setTrouble, this::stateIsReady));
        snapshots = new OutgoingSnapshots(
                context.peers(),
                work::openSnapshot,
                (peer, delivered) -> toDriver(d -> d.snapshotSent(peer, delivered)),
                SNAPSHOT_KEEP_NANOS);
        proposals = new BoundedInbox<>(
                options.maxProposals(),
                raft,
                proposal -> withDriver(d -> d.propose(proposal), () -> dropped(proposal)),
                this::dropped);
        reads = new BoundedInbox<>(
                MAX_READS, raft, read -> withDriver(d -> d.read(read), () -> stopped(read)), RaftThreads::stopped);
    }

    /** Returns true if the cluster has no other member. A joining member knows no members yet, but is not alone. */
    private static boolean startsAlone(ConsensusContext context) {
        Membership stored = context.stateMachine().membership();
        int members = stored.voters().size() + stored.learners().size();
        return (members > 0 ? members : context.bootstrap().initialMembers().size()) == 1;
    }

    /** Starts participating in the cluster. */
    void start() {
        apply.offer(() -> {
            // A snapshot received before the last shutdown must be installed before any entry is replayed.
            if (context.stateMachine().stagesSnapshots()) {
                recovery.start();
            } else {
                work.installLeftOver(log.firstIndex() - 1);
                stateIsReady();
            }
        });
        context.peers().start(links);
    }

    /** Tells the raft thread to begin, now that the state machine is ready. Runs on the apply thread. */
    private void stateIsReady() {
        applier.installed(Memberships.toConfState(context.stateMachine().membership()));
        raft.offer(this::begin);
    }

    private void requestSnapshot(PeerMessage request) {
        if (context.peers().language(request.to()) == PeerLanguage.OWN) {
            links.send(request);
        }
    }

    private SnapshotReceiver receiveSnapshot(InstallSnapshot message, byte[] encoded) throws IOException {
        if (!context.stateMachine().stagesSnapshots()) {
            return spool.receive(message, encoded, this::arrived);
        }
        if (recovery.isActive()) {
            return recovery.receive(message, encoded);
        }
        if (!started) {
            throw new IOException("the member is starting");
        }
        return stage.receive(message, encoded, this::arrived);
    }

    boolean propose(ProposalQueue.Proposal proposal) {
        if (!ownBacklog.tryAdd(1, proposal.command().length)) {
            return false;
        }
        boolean taken = proposals.offer(proposal);
        if (!taken) {
            ownBacklog.remove(1, proposal.command().length);
        }
        return taken;
    }

    /**
     * Queues a message from a peer. Proposals have their own queue, because Raft does not resend a dropped proposal.
     * Raft resends all other messages.
     */
    private void received(PeerLinks.Received received) {
        if (!(received.message() instanceof Propose proposal)) {
            messages.offer(received);
        } else if (!forwardedBacklog.tryAdd(proposal.entries().size(), Entry.payloadSize(proposal.entries()))) {
            droppedForwarded.add(proposal.entries().size());
        } else if (!forwarded.offer(received)) {
            dropForwarded(received);
        }
    }

    private void dropForwarded(PeerLinks.Received received) {
        List<Entry> entries = ((Propose) received.message()).entries();
        forwardedBacklog.remove(entries.size(), Entry.payloadSize(entries));
        droppedForwarded.add(entries.size());
    }

    boolean read(Completion<Long> done) {
        return reads.offer(done);
    }

    boolean request(Consumer<RaftDriver> task, Runnable onStopped) {
        return requests.offer(new Request(task, onStopped));
    }

    /**
     * Queues a task for the raft thread. That thread's inbox is large enough for all reports that can be in flight, so
     * an overflow is a fatal error.
     */
    void toDriver(Consumer<RaftDriver> task) {
        if (!raft.offer(() -> withDriver(task, () -> {})) && !stopping) {
            host.fatal(
                    "the inbox of the raft thread is full",
                    new IllegalStateException("received more reports than requests were dispatched"));
        }
    }

    /** Stops the threads after they finish their accepted work. Must not be called by one of them. */
    void stop() {
        stopping = true;
        context.peers().close();
        raft.close();
        read.close();
        work.writeCommit();
        write.close();
        apply.close();
        stage.close();
        proposals.stop();
        reads.stop();
        messages.stop();
        forwarded.stop();
        requests.stop();
        if (driver != null) {
            driver.stop();
        }
    }

    private void begin() {
        RandomGenerator random = host.random("raft");
        boolean isNew = log.isEmpty();
        long applied = context.stateMachine().appliedIndex();
        WriteStages stages = new WriteStages(host.meters());
        UnconfirmedProposals unconfirmed = new UnconfirmedProposals(links, host.clock(), requestNanos() / 2);
        RaftDriver begun = new RaftDriver(
                new RaftNode(config(random, applied)),
                applied,
                work,
                context.stateMachine(),
                links,
                snapshots,
                new RaftDriver.Trackers(
                        new Admission(
                                new ProposalQueue(ownBacklog),
                                new ForwardedProposals(forwardedBacklog),
                                new Admission.Limits(
                                        options.maxUncommittedBytes(),
                                        tuning.writeWindowBytes(),
                                        requestNanos() + electionNanos()),
                                unconfirmed::send,
                                work::logBacklogBytes,
                                stages,
                                host.clock().nanoTime()),
                        unconfirmed,
                        new ReadBarriers(random.nextLong(), READ_RETRY_NANOS, requestNanos()),
                        new PendingChanges(random.nextLong(), requestNanos()),
                        new PendingTransfers(electionNanos())),
                new RaftDriver.Reporters(
                        published,
                        stages,
                        new ElectionLog(host),
                        new StallMonitor(work, published, host.meters(), options.electionTicks())),
                options);
        driver = begun;
        started = true;
        if (isNew && !context.bootstrap().initialMembers().isEmpty()) {
            begun.bootstrap(initialEntries());
        } else {
            begun.limitElections(limit.get());
            begun.campaignIfAlone();
        }
        begun.advance(options.advancedTicks());
        raft.schedule(tickNanos(), this::tick);
    }

    private List<Entry> initialEntries() {
        return context.bootstrap().initialMembers().stream()
                .map(change -> ConfChangeCodec.singleProposal(0, Memberships.toSingleChange(change), change.context()))
                .toList();
    }

    private RaftConfig config(RandomGenerator random, long applied) {
        RaftStorage storage = new RaftStorage(
                log,
                loader,
                Memberships.toConfState(context.stateMachine().membership()),
                () -> snapshots.offer(log.firstIndex() - 1));
        return RaftConfig.builder(ownId, storage)
                .applied(applied)
                .electionTick(options.electionTicks())
                .heartbeatTick(1)
                .asyncStorageWrites(true)
                .maxSizePerMessage(tuning.messageBytes())
                .maxCommittedSizePerReady(options.windowBytes())
                .maxInflightMessages(tuning.inflightMessages())
                .maxInflightBytes(options.windowBytes())
                .stepDownOnRemoval(true)
                .reduceMessages(tuning.spareMessages())
                .randomInt(random::nextInt)
                .tracer(new LogTracer())
                .build();
    }

    private void tick() {
        heartbeats.tick(!ticksSlowly && published.status().leader());
        // Slow ticks suffice if there are no heartbeats to send. Ticks then serve only to check timeouts, which are
        // several seconds long.
        ticksSlowly = tuning.slowTicksAlone() && driver != null && driver.canTickSlowly();
        raft.schedule(ticksSlowly ? electionNanos() : tickNanos(), this::tick);
        withDriver(RaftDriver::tick, () -> {});
    }

    private void unreachable(long peer) {
        // This is only a hint, so it can be dropped if the queue is full.
        request(driver -> driver.unreachable(peer), () -> {});
    }

    private void arrived(InstallSnapshot snapshot) throws IOException {
        if (!request(driver -> driver.snapshotArrived(snapshot), () -> {})) {
            throw new IOException("too many requests are pending");
        }
    }

    private void written(int count, List<Message> responses) {
        toDriver(d -> d.written(count, responses));
    }

    private void applied(ApplyReport report) {
        published.applied(report.lastIndex(), !report.changes().isEmpty());
        toDriver(d -> d.applied(report));
    }

    private void endRound() {
        work.resume();
        RaftDriver running = driver;
        if (running != null) {
            running.round();
            commitDelay.observe(running.lastIndex(), running.hasDeferredCommit(), work.now());
            if (running.hasDeferredCommit() && !commitDelay.isWorthwhile()) {
                running.flushCommit();
                running.round();
            }
            if (tuning.uncacheSettled()) {
                log.uncache(running.settledIndex());
            }
            scheduleCommitFlush(running.hasDeferredCommit());
        }
    }

    /**
     * Schedules a timer that sends the deferred commit index to the followers. Cancels the timer if appends have
     * carried the commit index to them in the meantime.
     */
    private void scheduleCommitFlush(boolean needed) {
        Agent.Timer pending = commitFlushTimer;
        if (needed && pending == null) {
            commitFlushTimer = raft.schedule(commitDelayNanos(), () -> {
                commitFlushTimer = null;
                withDriver(RaftDriver::flushCommit, () -> {});
            });
        } else if (!needed && pending != null) {
            pending.cancel();
            commitFlushTimer = null;
        }
    }

    private void endWrite() {
        writer.endBatch();
    }

    private void endApply() {
        applier.endBatch();
    }

    private void withDriver(Consumer<RaftDriver> task, Runnable otherwise) {
        RaftDriver running = driver;
        if (running == null) {
            otherwise.run();
        } else {
            running.limitElections(limit.get());
            task.accept(running);
        }
    }

    private void dropped(ProposalQueue.Proposal proposal) {
        ownBacklog.remove(1, proposal.command().length);
        proposal.onDropped().dropped(Reason.STOPPED);
    }

    private static void stopped(Completion<Long> read) {
        read.failed(new ClusterException(Reason.STOPPED, "the member is not running"));
    }

    private long commitDelayNanos() {
        return TimeUnit.MICROSECONDS.toNanos(tuning.commitDelayMicros());
    }

    private long tickNanos() {
        return TimeUnit.MILLISECONDS.toNanos(options.heartbeatMillis());
    }

    private long electionNanos() {
        return TimeUnit.MILLISECONDS.toNanos(options.electionMillis());
    }

    private long requestNanos() {
        return REQUEST_NANOS + 2 * electionNanos();
    }
}
