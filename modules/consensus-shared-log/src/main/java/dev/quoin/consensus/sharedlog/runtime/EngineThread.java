package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.StateEnd;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The engine thread, which makes all of this member's appends. */
final class EngineThread implements EngineInbox, Leadership.Steps {
    private static final int INBOX = 1 << 14;

    private final ConsensusContext context;
    private final EngineOptions options;
    private final Writer self;
    final ProposalQueue proposals;
    final Barriers barriers;
    final LogFeeder feeder;
    final MemberStatus memberStatus;
    private final Agent agent;
    private final OwnRecords records;
    private final Appends appends;
    private final LogInitializer initializer;
    private final Leadership leadership;
    private final MemberChanges changes;
    private final LeaderTransfer handover;
    private final LogWriter writer;
    private final SplitDetector splits;
    private final MissingCommands missing = new MissingCommands();
    private final Outage refusal = new Outage("serve from");
    private final Queue<Runnable> pendingTasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    /** True once every record that was in the log at startup has been applied. */
    private boolean caughtUp;

    private boolean wasReady;

    /** The last time at which nothing kept this member from serving from its log. */
    private long unobstructedAt;

    private long appendedPosition;
    private long appliedPosition;

    /** The last time at which this member applied a record, or had applied all of its own. */
    private long keptUpAt;

    /** The result of {@link #isStalled}, for other threads. */
    private volatile boolean stalled;

    EngineThread(
            ConsensusContext context, SharedLog log, CheckpointStore checkpoint, EngineOptions options, Writer self) {
        this.context = context;
        this.options = options;
        this.self = self;
        long timeout = 5 * options.electionNanos();
        proposals = new ProposalQueue(options.maxProposals(), options.maxWaitingBytes());
        barriers = new Barriers(timeout);
        Tuning tuning = Tuning.of(context.host().knobs());
        writer = new LogWriter(context.host(), log, options, tuning, this);
        records = new OwnRecords(self, context.identity(), this::feeder);
        appends = new Appends(
                self, checkpoint.key(), records::mark, proposals, barriers, writer, options.maxUnreadBytes());
        initializer = new LogInitializer(context, records, appends, checkpoint);
        leadership = new Leadership(self, options, context.host().random("shared-log"), this);
        handover = new LeaderTransfer(context.peers(), options.electionNanos());
        feeder = new LogFeeder(context, log, checkpoint, self, options, this);
        memberStatus = new MemberStatus(self, context.stateMachine(), feeder);
        splits = new SplitDetector(self.member(), context.peers(), options, feeder, this::onceRead);
        unobstructedAt = now();
        changes = new MemberChanges(self, timeout, appends::add, records);
        context.host()
                .meters()
                .gauge(
                        "quoin_shared_log_reached",
                        "Whether the shared log can be read and written (1) or not (0).",
                        () -> trouble().isEmpty() ? 1 : 0);
        context.host()
                .meters()
                .gauge(
                        "quoin_shared_log_mismatch",
                        "Whether the shared log lacks records that this member's state covers (1) or not (0).",
                        () -> feeder.continuity().isMismatched() ? 1 : 0);
        context.host()
                .meters()
                .gauge("quoin_shared_log_records", "The number of records that the shared log retains.", () ->
                        (double) feeder.retained());
        agent = context.host().startAgent("shared-log", INBOX, this::pump);
    }

    void start() {
        feeder.start();
        request(() -> {
            begin();
            tick();
        });
    }

    /** Submits a task to the engine thread. Returns false if the engine is closed or its inbox is full. */
    boolean request(Runnable task) {
        return agent.offer(task);
    }

    /** Submits a task that must run even if the inbox is full. See {@link Tasks#deliver}. */
    void deliver(Runnable task) {
        Tasks.deliver(agent, task);
    }

    private long now() {
        return context.host().clock().nanoTime();
    }

    private void begin() {
        onceRead(() -> {
            caughtUp = true;
            splits.caughtUp(now());
        });
    }

    /** Returns true if the log is the cluster's, as far as this member can tell. */
    private boolean mayServe() {
        return feeder.binding().isBound()
                && splits.hasConsultedPeers()
                && splits.obstacle().isEmpty();
    }

    /**
     * Returns true unless the log continues this member's state, and no split keeps it from serving. The binding does
     * not matter, because the members of a move compare their stores before they are bound. Thread-safe.
     */
    boolean isDetached() {
        return !feeder.continuity().hasFollowed()
                || feeder.continuity().isMismatched()
                || feeder.transfer().isWaiting()
                || !splits.obstacle().isEmpty();
    }

    /** Returns true if this member may lead. One that has stopped applying must not. */
    private boolean isReady() {
        return caughtUp && mayServe() && !feeder.hasEnded();
    }

    /** Processes all new progress and queued work. Runs after each batch of tasks. */
    private void pump() {
        long now = now();
        woken.set(false);
        Progress progress = feeder.progress();
        leadership.progressed(progress, now);
        if (progress.position() < appliedPosition) {
            initializer.offerAgain();
        }
        if (progress.position() != appliedPosition) {
            appliedPosition = progress.position();
            keptUpAt = now;
        }
        stalled = isStalled(now);
        // A stalled follower delivers no events. With a leader, it would still forward its clients' lease renewals.
        boolean silent = !mayServe()
                || (stalled && !leadership.isOwn())
                || writer.isSilent(now, appends.waitingSince(now))
                || feeder.outage().isLongerThan(options.outageNanos(), now);
        if (silent && memberStatus.ownTerm() > 0) {
            leadership.resign(memberStatus.ownTerm());
        }
        memberStatus.report(leadership, initializer.ensureInitialized() && caughtUp && !silent);
        for (Runnable next = pendingTasks.poll(); next != null; next = pendingTasks.poll()) {
            next.run();
        }
        appends.read(progress.position(), progress.applied(), feeder.history());
        if (isReady() && !wasReady) {
            // The only member, or the last leader, must claim leadership itself, and need not wait for the next tick.
            leadership.tick(now, appends.lastBegun());
        }
        wasReady = isReady();
        if (memberStatus.isLeaderless()) {
            // The node takes over the dropped requests. It holds them until there is a leader, but fails any request
            // that must not wait.
            appends.drop(Reason.NO_LEADER);
        }
        beginAppends(now);
    }

    private void beginAppends(long now) {
        boolean mayAppend = !initializer.awaitsFounder() || feeder.transfer().isWaiting();
        if (mayAppend && !writer.isPaused(now) && !feeder.hasEnded() && !isStalledLeader(now)) {
            appends.begin(now, mayServe(), initializer.ensureInitialized(), leadership.term());
        }
    }

    private void tick() {
        long now = now();
        compareLogs(now);
        if (isReady() && !isStalledLeader(now)) {
            leadership.tick(now, appends.lastBegun());
            if (initializer.ensureInitialized()) {
                initializer.rotateKey(options.keyGeneration());
            }
        }
        changes.tick(now);
        feeder.transfer().repeatRequest(now);
        handover.poll(leadership, now);
        endTermOfMissingCommands();
        boolean leaderless = leadership.leader() == 0;
        appends.expire(now, leaderless ? Reason.NO_LEADER : Reason.TIMEOUT, "the shared log did not respond in time");
        // A failed read is over only when a new record arrives, and the only member appends none while it is idle.
        boolean awaitsRecord =
                leadership.isAlone() && (!feeder.outage().message().isEmpty() || feeder.isInDoubt());
        if ((writer.isFailing() || awaitsRecord) && appends.isIdle() && !feeder.hasEnded()) {
            // Find out whether the log has recovered.
            sendHeartbeat();
        } else if (awaitsAdmission() && now - appends.lastBegun() > options.electionNanos() && !appends.hasMark()) {
            sendHeartbeat();
        }
        agent.schedule(options.tickNanos(), this::tick);
    }

    /** Returns true if no leader may be appending the records that this member needs before it can serve. */
    private boolean awaitsAdmission() {
        return !feeder.transfer().isWaiting()
                && (!feeder.binding().isBound()
                        || !feeder.progress().numbering().isKnown());
    }

    private void compareLogs(long now) {
        splits.tick(
                now,
                caughtUp
                        && feeder.binding().isBound()
                        && !feeder.hasEnded()
                        && !feeder.transfer().isWaiting()
                        && feeder.outage().message().isEmpty());
        String obstacle = feeder.binding().isBound()
                ? splits.obstacle()
                : feeder.binding().obstacle();
        if (obstacle.isEmpty()) {
            unobstructedAt = now;
            refusal.over(now);
        } else if (feeder.binding().isBound() || now - unobstructedAt > options.electionNanos()) {
            refusal.failed(new ClusterException(Reason.REJECTED, obstacle), now);
        }
    }

    /** Handles a peer's report of its position. Thread-safe. */
    void reported(long from, byte[] report) {
        request(() -> splits.received(from, report, now()));
    }

    /** Handles a peer's request for a report. Thread-safe. */
    void queried(long from) {
        request(() -> splits.report(from));
    }

    /**
     * A leader that has stopped applying expires no leases. It must append nothing, because each record is a heartbeat.
     * If the log was trimmed past its state, it has been replaced, and must be able to request a snapshot.
     */
    private boolean isStalledLeader(long now) {
        return isStalled(now) && leadership.isOwn() && !feeder.transfer().isWaiting();
    }

    /** Returns true if this member has applied nothing for the outage timeout, although its own record is waiting. */
    private boolean isStalled(long now) {
        return appliedPosition < appendedPosition
                && now - keptUpAt > options.outageNanos()
                && leadership.membership().voters().size() > 1;
    }

    void acknowledged(Append append, long position) {
        if (appliedPosition >= appendedPosition) {
            keptUpAt = now();
        }
        appendedPosition = position;
        appends.acknowledged(append, position);
    }

    void failed(Append append, boolean certain) {
        if (!certain && append.orderedTerm != 0) {
            // The log may store these commands at any later time. Only a new term keeps them from following later ones.
            leadership.resign(append.orderedTerm);
        }
        appends.failed(append, certain);
        if (!certain && !append.commands.isEmpty()) {
            onceRead(() -> missing.add(append.commands));
        }
    }

    /** The leader claims the next term itself, because another leader would restart all lease timers. */
    private void endTermOfMissingCommands() {
        long leader = leadership.leader();
        if (!missing.needNewTerm(leadership.term()) || leader == 0) {
            return;
        }
        if (leader == self.member()) {
            takeOver(leadership.term());
        } else {
            handover.request(leader, leadership.term());
        }
    }

    /** Returns a description of any problem with the log, or an empty string. Thread-safe. */
    String trouble() {
        long now = now();
        String reading = feeder.outage().text(options.electionNanos(), now);
        String appending = writer.outage().text(options.electionNanos(), now);
        return Stream.of(reading, appending, feeder.transfer().text(), refusal.message())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse(stalled ? "this member has stopped applying the shared log" : "");
    }

    void change(MemberChange change, Completion<Membership> done) {
        if (!refusal.message().isEmpty()) {
            done.failed(new ClusterException(Reason.NO_LEADER, refusal.message()));
        } else if (initializer.ensureInitialized()) {
            changes.begin(change, done, now());
        } else {
            done.failed(new ClusterException(Reason.NO_LEADER, "the shared log is not initialized yet"));
        }
    }

    @Override
    public void survivorChosen(long removed, long survivor, long term) {
        changes.survivorChosen(removed, survivor, term);
    }

    @Override
    public void voided(long number) {
        changes.voided(number);
    }

    void transfer(long member, Completion<Void> done) {
        handover.begin(member, leadership, done, now());
    }

    @Override
    public void takeOver(long term) {
        request(() -> {
            if (isReady()
                    && term == leadership.term()
                    && leadership.membership().voters().contains(self.member())) {
                leadership.claim(now());
            }
        });
    }

    @Override
    public void wake() {
        if (!woken.getAndSet(true)) {
            request(() -> {});
        }
    }

    @Override
    public void post(Runnable task) {
        pendingTasks.add(task);
        wake();
    }

    @Override
    public void appendDurable(long position) {
        append(records.durable(position, options.catchUpEntries()));
    }

    @Override
    public void appendWanted(long request, long earlierRequests, StateEnd end) {
        append(records.wanted(request, earlierRequests, end));
    }

    @Override
    public void outdated(long number) {
        appends.outdated(number);
    }

    @Override
    public void changed(long number, Membership after, String refusal) {
        changes.changed(number, after, refusal);
    }

    private void append(LogRecord record) {
        appends.add(new Control(record));
    }

    @Override
    public void claim(long term) {
        append(records.claim(term));
    }

    @Override
    public void sendHeartbeat() {
        append(records.mark());
    }

    @Override
    public void onceRead(Runnable task) {
        Completion<Long> read = new Completion<>() {
            @Override
            public void done(Long index) {
                task.run();
            }

            @Override
            public void failed(ClusterException cause) {
                leadership.abandonBarrier();
                if (!caughtUp && cause.reason() != Reason.STOPPED) {
                    begin();
                }
            }
        };
        if (!barriers.add(read, now(), true)) {
            leadership.abandonBarrier();
        }
    }

    private LogFeeder feeder() {
        return feeder;
    }

    void stop() {
        agent.close();
        feeder.close();
        changes.stop();
        handover.stop();
        appends.drop(Reason.STOPPED);
        barriers.fail(appends.takeReads(), Reason.STOPPED, "the member is stopping");
        barriers.fail(barriers.take(), Reason.STOPPED, "the member is stopping");
    }
}
