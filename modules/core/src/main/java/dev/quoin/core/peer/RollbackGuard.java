package dev.quoin.core.peer;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.LogExtent;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.PeerHandler.Handshake;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.cluster.StoredMembership;
import dev.quoin.core.history.AppliedHistory;
import dev.quoin.core.peer.FloorFile.Row;
import dev.quoin.core.peer.Greeting.Flag;
import dev.quoin.core.peer.HistoryComparison.Standing;
import dev.quoin.core.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Judges this member's own data directory by the greetings and reports of its peers. The directory may be a copy, may
 * be rolled back, may have diverged, or may replace a lost one. docs/internals/copies.md has the rules and the safety
 * argument. The invariants are:
 *
 * <ul>
 *   <li>A floor is at most what its member has synced, so the floor never refuses a directory that kept its data.
 *   <li>Once a process knows that it is behind its floor, it exchanges consensus messages only as a
 *       {@link RestrictedFollower}, also after a restart. The only voter has no log to catch up from, and stops.
 *   <li>Floors come before majorities: a peer that is behind its floor cannot outvote this member.
 * </ul>
 *
 * <p>The transport's threads check handshakes and record reports. This class's own agent sends reports and writes the
 * file, so a stalled disk delays no other task.
 */
public final class RollbackGuard implements AutoCloseable {
    /** Stands for the sender of an RPC, which does not name it. */
    private static final long UNNAMED_MEMBER = -1;

    private static final int TICKS_PER_ELECTION = 5;
    private static final int TICKS_PER_REPORT = 2 * TICKS_PER_ELECTION;
    private static final int RECENT_ELECTIONS = 3;
    private static final int INBOX = 16;
    private static final long FOUNDER_POLL_NANOS = 2_000_000L;

    private final Host host;
    private final MemberInfo self;
    private final long electionNanos;
    private final ConsensusNode consensus;
    private final PeerHub peers;
    private final DirectoryIdGuard directories;
    private final Runnable advanceLog;
    private final LogFloors floors;
    private final PeerProcesses processes;
    private final HistoryComparison histories;
    private final RestrictedFollower follower;
    private final FirstElection firstElection;
    private final StartNotices notices;
    private final FounderGuard founder;
    private final PeerReports reports;
    private final long commitAtStart;
    private final boolean wasBehindAtStart;

    /** For each witness, since when it has been receiving the reports of another process of this member. */
    private final Map<Long, Long> supplantedSince = new ConcurrentHashMap<>();

    private final CompletableFuture<String> refusal = new CompletableFuture<>();
    private final CompletableFuture<String> divergence = new CompletableFuture<>();
    private final AtomicBoolean hasShownHistory = new AtomicBoolean();
    private volatile Runnable onRestricted = () -> {};
    private volatile boolean mustStop;

    private volatile @Nullable Agent agent;
    private LogFloor reported = LogFloor.NONE;
    private long ticks;

    /**
     * The settings of a guard.
     *
     * @param file the file for the floors, or null to keep them only in memory
     */
    public record Options(@Nullable Path file, Duration electionTimeout) {}

    /**
     * The state that a guard judges.
     *
     * @param advanceLog proposes an entry that changes nothing; must not block
     */
    public record Subject(MemberInfo self, Store store, AppliedHistory history, Runnable advanceLog) {}

    /** Returns true if the floors of a stopped member record that it lacks entries that it has acknowledged. */
    public static boolean hasSavedVerdict(Disk disk, Path floors) throws IOException {
        if (!disk.exists(floors)) {
            return false;
        }
        try (DiskFile file = disk.openForRead(floors)) {
            return FloorFile.hasVerdict(file);
        }
    }

    /** Creates a guard, and reads its file. The engine must support {@link ConsensusNode#logExtent}. */
    public RollbackGuard(
            Host host,
            Subject subject,
            Options options,
            ConsensusNode consensus,
            PeerHub peers,
            DirectoryIdGuard directories) {
        this.host = host;
        this.self = subject.self();
        this.electionNanos = options.electionTimeout().toNanos();
        this.consensus = consensus;
        this.peers = peers;
        this.directories = directories;
        this.advanceLog = subject.advanceLog();
        floors =
                new LogFloors(new FloorFile(host.disk(), options.file(), self.directoryId()), self.id(), host.meters());
        processes = new PeerProcesses(peers, floors, RECENT_ELECTIONS * electionNanos);
        long processId = host.random("process-id").nextLong() | 1;
        histories = new HistoryComparison(subject.history(), directories, self.directoryId(), processId);
        follower = new RestrictedFollower(consensus, self.id(), host.random("rollback"));
        firstElection = new FirstElection(follower, self.id(), electionNanos);
        founder = new FounderGuard(subject.store(), self, !peers.urls().isEmpty(), extent().lastIndex() == 0);
        reports = new PeerReports(consensus, peers, floors, histories, follower);
        commitAtStart = consensus.status().commitIndex();
        notices = new StartNotices(peers, self.id(), this::noticed);
        Row own = floors.own();
        wasBehindAtStart = own != null;
        if (own != null) {
            fellBehind(own.witness(), own.floor());
        }
    }

    /**
     * Starts to report and save floors.
     *
     * @param mayServe runs once, unless this member has founded its cluster a second time; must not block
     */
    public void start(Runnable mayServe) {
        Agent started = host.startAgent("floors", INBOX, () -> {});
        agent = started;
        started.offer(() -> tick(started));
        if (founder.isFounding() || mustStop) {
            long begun = now();
            started.offer(() -> listen(started, begun, mayServe));
        } else {
            mayServe.run();
        }
    }

    /** Runs a task, possibly more than once, while this member waits after a rollback. The task must not block. */
    public void whenRestricted(Runnable task) {
        onRestricted = task;
        if (follower.isWaiting()) {
            task.run();
        }
    }

    /** Runs a task with a one-line reason when this member must stop, and must not be repaired. Must not block. */
    public void whenRefused(Consumer<String> task) {
        refusal.thenAccept(task);
    }

    /** Runs a task with a one-line reason when a majority of the voters contradicts this member's history. */
    public void whenDiverged(Consumer<String> task) {
        divergence.thenAccept(task);
    }

    /**
     * Sends this member's history to its peers at the first call, and returns true for that call. A handshake may
     * precede the replay of the log. A leader that this report contradicts responds to no later read barrier.
     */
    public boolean showsHistory() {
        if (!reports.hasReceivers() || hasShownHistory.getAndSet(true)) {
            return false;
        }
        reports.send(true);
        return true;
    }

    /**
     * Shows this member's log to its peers. Called every 200 ms while this member checks its data, before its start.
     */
    void announceStart() {
        firstElection.sentNotices(consensus.status(), now());
        notices.send(to -> greeting(to, true));
    }

    private void noticed(long from, Greeting peer) {
        if (isWitness(from, peer) && !peer.has(Flag.RESTRICTED) && !histories.contradicts(peer.claim())) {
            firstElection.greeted(from, peer, true, consensus.status(), now());
        }
    }

    /** Returns true if this member has replayed its log, and may get no further entries until a peer's check ends. */
    boolean awaitsCheckOfPeer() {
        return firstElection.awaitsCheck(now()) && consensus.status().appliedIndex() >= commitAtStart;
    }

    /** Returns true if consensus messages may be sent to a member. */
    boolean talksTo(long member) {
        return !mustStop && !follower.isWaiting() && !histories.isApart(member) && !reports.awaitsHistory(member);
    }

    /** Handles an RPC that only a member sends. Once this member serves, the sender may be one that it has added. */
    void calledByMember() {
        if (founder.isListening()) {
            suspectFormerPeer(UNNAMED_MEMBER, 0);
        }
    }

    /** Returns true if a consensus message from a member may be delivered. */
    boolean listensTo(long member) {
        if (founder.isFounding()) {
            suspectFormerPeer(member, 0);
        }
        return talksTo(member) && !(founder.isJudging() && !listsOtherVoter());
    }

    /** Returns true if the sender of a message runs a build from before the oldest supported release. */
    boolean refusesBuild(long member) {
        return processes.refusesBuild(member);
    }

    byte[] greeting(long to, boolean dials) {
        LogExtent log = extent();
        ConsensusStatus status = consensus.status();
        Set<Flag> flags = EnumSet.allOf(Flag.class);
        flags.removeIf(flag -> !switch (flag) {
            case DIALS -> dials;
            case LEARNER -> !status.membership().voters().contains(self.id());
            case RECENT_REPORT -> processes.hasRecentReport(to, now());
            case RESTRICTED -> !follower.isIntact();
            case COMPARES -> true;
            // A state that is behind the start of the log needs a snapshot first, and has lost that history already.
            case REPLAYING -> status.appliedIndex() < commitAtStart && status.appliedIndex() >= status.firstIndex() - 1;
        });
        Claim claim = histories.claim(to, histories.summary().brief());
        return new Greeting(flags, claim, log.lastIndex(), log.lastTerm(), floors.of(to)).encode();
    }

    /** Returns the reason to refuse a stream, if there is one. */
    Optional<String> greeted(long from, Handshake handshake, byte[] bytes) {
        Greeting peer = Greeting.decode(bytes);
        boolean compares = peer != null && peer.has(Flag.COMPARES);
        boolean isDuplicate = handshake == Handshake.INBOUND && processes.isSecondProcess(from, peer);
        boolean differs = false;
        if (!isDuplicate && (peer != null || handshake != Handshake.REFUSED)) {
            reports.greeted(from, peer);
        }
        if (peer != null && !isDuplicate) {
            differs = histories.differs(from, peer.claim(), standing(from, handshake, peer));
            checkOwnLog(from, peer, differs);
        }
        // Only a peer that compares histories keeps a restricted copy out.
        if (mustStop || (!follower.isIntact() && !compares)) {
            return Optional.of("the data directory of member " + hex(self.id()) + " " + PeerProcesses.CAUSE);
        }
        if (differs) {
            return Optional.of("members " + hex(self.id()) + " and " + hex(from) + " have applied different entries");
        }
        return processes.admit(from, handshake, peer, isDuplicate, now());
    }

    private Standing standing(long from, Handshake handshake, Greeting peer) {
        if (handshake == Handshake.INBOUND || processes.isSecondProcess(from, peer)) {
            return Standing.UNPROVEN;
        }
        return handshake == Handshake.REVERSE
                        || peer.has(Flag.RESTRICTED)
                        || reports.isBehind(from, peer.claim(), peer.lastIndex(), peer.lastTerm())
                ? Standing.WITHOUT_SAY
                : Standing.WITH_SAY;
    }

    private void checkOwnLog(long from, Greeting peer, boolean differs) {
        LogFloor floor = peer.receiversFloor();
        suspectFormerPeer(from, floor.directoryId());
        if (!isWitness(from, peer)) {
            return;
        }
        LogExtent log = extent();
        // Each start of the only voter extends its log, which may thus have passed the floor.
        if (floor.refuses(self.directoryId(), log.lastIndex(), log.lastTerm())
                || (isOnlyVoter()
                        && floor.directoryId() == self.directoryId()
                        && histories.contradicts(peer.claim()))) {
            fellBehind(from, floor);
            checkForOriginal(from, peer);
        } else if (!differs && !peer.has(Flag.RESTRICTED)) {
            firstElection.greeted(from, peer, false, consensus.status(), now());
        }
    }

    /**
     * Returns true if a peer's floor may restrict this member. A learner that was left out of a planned rollback must
     * not stop all voters. An unlisted voter may belong to a cluster that was forced from a copy of this member. It
     * counts only if this member would otherwise serve alone, and no such copy is reporting to that voter.
     */
    private boolean isWitness(long from, Greeting peer) {
        return !peer.has(Flag.LEARNER)
                && directories.mayHave(from, peer.directoryId())
                && (isMember(consensus.status().membership(), from)
                        || (!listsOtherVoter() && peer.has(Flag.DIALS) && !peer.has(Flag.RECENT_REPORT)));
    }

    private void fellBehind(long witness, LogFloor floor) {
        // The agent drops this member's floor under the same lock, so a restricted member always has one to save.
        synchronized (follower) {
            floors.raise(self.id(), witness, floor);
            if (!follower.lost(floor) || isOnlyVoter()) {
                mustStop = true;
            }
        }
        if (!mustStop) {
            whenRestricted(onRestricted);
        }
    }

    /** Stops a copy whose original keeps reporting. The reports of a process that was just rolled back expire. */
    private void checkForOriginal(long witness, Greeting peer) {
        long now = now();
        if (!peer.has(Flag.RECENT_REPORT)) {
            supplantedSince.remove(witness);
        } else if (now - supplantedSince.computeIfAbsent(witness, _ -> now) > (RECENT_ELECTIONS + 1) * electionNanos) {
            mustStop = true;
        }
    }

    private void suspectFormerPeer(long from, long directoryId) {
        Agent own = agent;
        if (!listsOtherVoter() && founder.heard(from, !peers.urls(from).isEmpty(), directoryId, now()) && own != null) {
            own.offer(this::judgeFounder);
        }
    }

    /** Handles a message that is one of this guard's reports, and returns false for any other. */
    boolean takes(long from, byte[] message) {
        if (LogFloor.isReport(message)) {
            LogFloor floor = LogFloor.ofReport(message, directories.known(from));
            if (floor != null && !mustStop && !histories.isApart(from)) {
                floors.raise(from, self.id(), floor);
                processes.reportedFloor(from, now());
            }
            return true;
        }
        if (!PeerReport.isReport(message)) {
            return false;
        }
        PeerReport report = PeerReport.decode(message);
        if (report != null
                && !mustStop
                && directories.mayHave(from, report.claim().directoryId())) {
            reports.received(
                    from, report, processes.wasDialed(from, report.claim().processId()));
        }
        return true;
    }

    void forget(long member) {
        processes.forget(member);
        histories.forget(member);
        reports.greeted(member, null);
        supplantedSince.remove(member);
    }

    private void listen(Agent own, long begun, Runnable mayServe) {
        judgeFounder();
        if (!mustStop && founder.hasListened(now() - begun)) {
            founder.stopListening();
            mayServe.run();
        } else if (!refusal.isDone()) {
            own.schedule(FOUNDER_POLL_NANOS, () -> listen(own, begun, mayServe));
        }
    }

    private void judgeFounder() {
        long former = founder.verdict(consensus.status(), listsOtherVoter(), now());
        if (former != 0) {
            fellBehind(former, new LogFloor(0, 1, 1));
            refuse();
        }
    }

    private void tick(Agent own) {
        ConsensusStatus status = consensus.status();
        Membership members = status.membership();
        firstElection.update(status, now());
        judgeFounder();
        // A forced cluster begins with entries that remove the other members. Its log is no evidence for them.
        boolean hasReplayed = status.appliedIndex() >= commitAtStart;
        if (hasReplayed) {
            floors.retain(id -> isMember(members, id));
            judge(members);
            ticks++;
            if (!mustStop) {
                reports.send(ticks % TICKS_PER_REPORT == 1);
            }
            if (follower.isIntact()) {
                reportFloor(members);
            }
        }
        boolean isAlone =
                hasReplayed && members.voters().size() + members.learners().size() == 1;
        own.schedule(isAlone ? electionNanos : electionNanos / TICKS_PER_ELECTION, () -> tick(own));
    }

    private void judge(Membership members) {
        List<Long> against = histories.contradictingMajority(members.voters());
        Row own = floors.own();
        if (!against.isEmpty()) {
            divergence.complete("a majority of the voters, " + StoredMembership.format(against)
                    + ", has applied other entries, as after a rollback of their data directories");
        } else if (own == null) {
            return;
        } else if (!wasBehindAtStart && isOnlyVoter() && directories.isRemoved(own.witness())) {
            // This process has forced a new cluster, and met the witness before it applied the removals.
            mustStop = false;
            liftIf(() -> true);
        } else if (mustStop || isOnlyVoter()) {
            refuse();
        } else if (floors.save()) {
            follower.resumeIfSafe(reports.ownLog(), histories::isApart);
            liftIf(() -> follower.hasCaughtUp(extent()));
        }
    }

    private void liftIf(BooleanSupplier condition) {
        synchronized (follower) {
            if (condition.getAsBoolean()) {
                follower.lift();
                floors.dropOwn();
            }
        }
        floors.save();
    }

    /** Reports each change at once. A message may be lost, so the report is also repeated. */
    private void reportFloor(Membership members) {
        LogExtent log = extent();
        LogFloor floor = new LogFloor(self.directoryId(), log.durableIndex(), log.durableTerm());
        boolean isDue = ticks % TICKS_PER_ELECTION == 0;
        if (floor.index() > 0 && (isDue || !floor.equals(reported))) {
            reported = floor;
            byte[] report = floor.report();
            processes.reachedMembers().stream()
                    .filter(id -> isMember(members, id))
                    .forEach(id -> peers.sendReport(id, report));
        }
        if (processes.takeDuplicate()) {
            // One more entry leaves a second process behind the floor for good, even in an idle cluster.
            advanceLog.run();
        }
        if (isDue) {
            floors.save();
        }
    }

    /** Saves the verdict, and then reports it. */
    private void refuse() {
        mustStop = true;
        floors.save();
        Row own = floors.own();
        if (own != null) {
            refusal.complete(reason(own));
        }
    }

    private String reason(Row own) {
        if (own.floor().directoryId() != self.directoryId()) {
            String witness = own.witness() == UNNAMED_MEMBER ? "a former peer" : "member " + hex(own.witness());
            return "member " + hex(self.id()) + " has already been bootstrapped, with another data directory, and has"
                    + " founded an empty cluster although " + witness + " still knows it: follow"
                    + " \"Replace a lost disk\" in docs/recovery.md. To keep this new cluster instead, stop the former"
                    + " members and delete member/floors in the data directory";
        }
        return "the data directory of member " + hex(self.id()) + " " + PeerProcesses.CAUSE + ": it has lost entry "
                + own.floor().index() + " of term " + own.floor().term() + ", which it reported to member "
                + hex(own.witness()) + " as durable and committed. Do not start a copy. After a rollback, follow"
                + " \"Replace a lost disk\" in docs/recovery.md";
    }

    private boolean listsOtherVoter() {
        Set<Long> voters = consensus.status().membership().voters();
        return voters.size() > (voters.contains(self.id()) ? 1 : 0);
    }

    private boolean isOnlyVoter() {
        return consensus.status().membership().voters().equals(Set.of(self.id()));
    }

    private LogExtent extent() {
        return consensus.logExtent().orElseThrow();
    }

    private long now() {
        return host.clock().nanoTime();
    }

    private static boolean isMember(Membership members, long id) {
        return members.voters().contains(id) || members.learners().contains(id);
    }

    private static String hex(long id) {
        return Long.toHexString(id);
    }

    /** Stops the agent, and saves the latest reports. */
    @Override
    public void close() {
        Agent started = agent;
        if (started != null) {
            started.close();
            floors.save();
        }
    }
}
