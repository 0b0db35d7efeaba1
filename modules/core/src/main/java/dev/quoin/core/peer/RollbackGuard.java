package dev.quoin.core.peer;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.LogExtent;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.PeerHandler.Handshake;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.peer.FloorFile.Row;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps copied and rolled-back data directories out of the cluster. Such a directory has the right ID, but has
 * forgotten entries and votes. docs/internals/copies.md has the safety argument. The invariants are:
 *
 * <ul>
 *   <li>A floor is at most what its member has synced, so the floor never refuses a directory that kept its data.
 *   <li>No message stream opens to or from a process whose log ends before its floor.
 *   <li>While this member's streams lead to one process, no other process of that member can open a stream.
 *   <li>Once a process knows that it is behind its floor, it takes no more messages, also after a restart.
 * </ul>
 *
 * <p>The transport's threads check handshakes and record reports. This class's own agent sends reports and writes the
 * file, so a stalled disk delays no other task.
 */
public final class RollbackGuard implements AutoCloseable {
    private static final String CAUSE = "is a copy or was rolled back";
    private static final int TICKS_PER_ELECTION = 5;
    private static final int RECENT_ELECTIONS = 3;
    private static final int INBOX = 16;

    /** The time in which a peer redials a member's URL. */
    private static final Duration REDIAL = Duration.ofSeconds(5);

    private final Host host;
    private final MemberInfo self;
    private final Options options;
    private final ConsensusNode consensus;
    private final PeerHub peers;
    private final DirectoryIdGuard directories;
    private final Runnable advanceLog;
    private final LogFloors floors;
    private final long processId;
    private final long commitAtStart;
    private final boolean wasRefused;

    /** For each member, the process that accepted this member's latest stream, if it sent a greeting. */
    private final Map<Long, Reached> reached = new ConcurrentHashMap<>();

    private final Map<Long, Long> reportedAt = new ConcurrentHashMap<>();
    private final CompletableFuture<Refusal> refusal = new CompletableFuture<>();
    private volatile boolean behind;
    private volatile boolean wasDialed;
    private volatile boolean sawDuplicate;

    private volatile @Nullable Agent agent;
    private LogFloor reported = LogFloor.NONE;
    private long ticks;
    private @Nullable Long behindSince;

    private record Reached(long processId, boolean wasDialed) {}

    /**
     * The settings of a guard.
     *
     * @param file the file for the floors, or null to keep them only in memory
     * @param repairs true if automatic repair is on
     */
    public record Options(@Nullable Path file, Duration electionTimeout, boolean repairs) {}

    /**
     * The verdict that this member's data directory must not be used.
     *
     * @param reason one line for the operator
     * @param isAtOwnAddress true if a peer has dialed this process at the member's URL, so it is not a second process
     */
    public record Refusal(String reason, boolean isAtOwnAddress) {}

    /**
     * Creates a guard, and reads its file. The engine must support {@link ConsensusNode#logExtent}.
     *
     * @param advanceLog proposes an entry that changes nothing; must not block
     */
    public RollbackGuard(
            Host host,
            MemberInfo self,
            Options options,
            ConsensusNode consensus,
            PeerHub peers,
            DirectoryIdGuard directories,
            Runnable advanceLog) {
        this.host = host;
        this.self = self;
        this.options = options;
        this.consensus = consensus;
        this.peers = peers;
        this.directories = directories;
        this.advanceLog = advanceLog;
        floors =
                new LogFloors(new FloorFile(host.disk(), options.file(), self.directoryId()), self.id(), host.meters());
        processId = host.random("process-id").nextLong();
        commitAtStart = consensus.status().commitIndex();
        // A member that lists no other voter extends its log at each start, so its length proves nothing.
        wasRefused = floors.own() != null && (!listsOtherVoter() || refusesOwnLog(floors.of(self.id())));
        if (!wasRefused) {
            floors.dropOwn();
        }
        behind = wasRefused;
    }

    /** Starts to report and save floors. */
    public void start() {
        Agent started = host.startAgent("floors", INBOX, () -> {});
        agent = started;
        started.offer(() -> tick(started));
    }

    /** Runs a task when this member must stop, because its log is behind its floor. The task must not block. */
    public void whenRefused(Consumer<Refusal> task) {
        refusal.thenAccept(task);
    }

    /** Returns true if a peer has refused an earlier process on this data directory. This one must then not serve. */
    public boolean wasRefused() {
        return wasRefused;
    }

    /** Returns true if this member must drop all messages. */
    boolean isBehind() {
        return behind;
    }

    byte[] greeting(long to, boolean dials) {
        LogExtent log = extent();
        boolean isLearner = !consensus.status().membership().voters().contains(self.id());
        Long heard = reportedAt.get(to);
        boolean hasRecentReport = heard != null
                && host.clock().nanoTime() - heard
                        < RECENT_ELECTIONS * options.electionTimeout().toNanos();
        return new Greeting(
                        dials,
                        isLearner,
                        hasRecentReport,
                        self.directoryId(),
                        processId,
                        log.lastIndex(),
                        log.lastTerm(),
                        floors.of(to))
                .encode();
    }

    /** Returns the reason to refuse a stream, if there is one. */
    Optional<String> greeted(long from, Handshake handshake, byte[] bytes) {
        Greeting peer = Greeting.decode(bytes);
        Reached current = reached.get(from);
        boolean isReached = current != null && peer != null && peer.processId() == current.processId();
        boolean isDuplicate = handshake == Handshake.INBOUND && current != null && !isReached && isConnected(from);
        if (peer != null && !isDuplicate) {
            checkOwnLog(from, peer);
        }
        if (behind) {
            return Optional.of("the data directory of member " + hex(self.id()) + " " + CAUSE);
        }
        LogFloor floor = floors.of(from);
        if (peer != null && floor.refuses(peer.directoryId(), peer.lastIndex(), peer.lastTerm())) {
            // Under load, a report can overtake the handshake of the same process, which then simply dials again.
            return Optional.of((isReached
                            ? "the handshake of member " + hex(from) + " is older than its last report"
                            : "the data directory of member " + hex(from) + " " + CAUSE)
                    + ": " + comparison(peer.lastIndex(), peer.lastTerm(), floor));
        }
        if (isDuplicate) {
            // On a reverse connection, the reached process may be the copy, and must not get ahead of the original.
            if (current != null && current.wasDialed() && peer != null && peer.directoryId() == floor.directoryId()) {
                sawDuplicate = true;
            }
            return Optional.of("another process of this member is connected");
        }
        if (handshake == Handshake.OUTBOUND || handshake == Handshake.REVERSE) {
            reached.compute(
                    from,
                    (_, _) -> peer == null ? null : new Reached(peer.processId(), handshake == Handshake.OUTBOUND));
        }
        return Optional.empty();
    }

    private void checkOwnLog(long from, Greeting peer) {
        boolean refuses = refusesOwnLog(peer.receiversFloor());
        // A dial from before the refusal proves nothing, because another process may have taken over the URL since.
        if (peer.dials() && (refuses || wasRefused)) {
            wasDialed = true;
        }
        if (refuses && isWitness(from, peer)) {
            floors.raise(self.id(), from, peer.receiversFloor());
            behind = true;
        }
    }

    /**
     * Returns true if a peer's floor may stop this member. A learner that was left out of a planned rollback must not
     * stop all voters. An unlisted voter may belong to a cluster that was forced from a copy of this member. It counts
     * only if this member would otherwise serve alone, and no such copy is reporting to that voter.
     */
    private boolean isWitness(long from, Greeting peer) {
        return !peer.isLearner()
                && directories.mayHave(from, peer.directoryId())
                && (isMember(consensus.status().membership(), from)
                        || (!listsOtherVoter() && peer.dials() && !peer.hasRecentReport()));
    }

    private boolean listsOtherVoter() {
        return consensus.status().membership().voters().stream().anyMatch(id -> id != self.id());
    }

    private boolean refusesOwnLog(LogFloor floor) {
        LogExtent log = extent();
        return floor.refuses(self.directoryId(), log.lastIndex(), log.lastTerm());
    }

    private boolean isConnected(long member) {
        return peers.language(member) == PeerLanguage.OWN && peers.activeNanos(member) >= 0;
    }

    void reported(long from, byte[] report) {
        LogFloor floor = LogFloor.ofReport(report, directories.known(from));
        if (floor != null) {
            floors.raise(from, self.id(), floor);
            reportedAt.put(from, host.clock().nanoTime());
        }
    }

    void forget(long member) {
        reached.remove(member);
        reportedAt.remove(member);
    }

    private void tick(Agent own) {
        ConsensusStatus status = consensus.status();
        Membership members = status.membership();
        // A forced cluster begins with entries that remove the other members. Its log is no evidence for them.
        boolean hasReplayed = status.appliedIndex() >= commitAtStart;
        if (hasReplayed) {
            floors.retain(id -> isMember(members, id));
            if (behind) {
                decide();
            } else {
                report(members);
            }
        }
        boolean isAlone =
                hasReplayed && members.voters().size() + members.learners().size() == 1;
        long election = options.electionTimeout().toNanos();
        own.schedule(isAlone ? election : election / TICKS_PER_ELECTION, () -> tick(own));
    }

    /** Reports each change at once. A message may be lost, so the report is also repeated. */
    private void report(Membership members) {
        LogExtent log = extent();
        LogFloor floor = new LogFloor(self.directoryId(), log.durableIndex(), log.durableTerm());
        boolean isDue = ++ticks % TICKS_PER_ELECTION == 0;
        if (floor.index() > 0 && (isDue || !floor.equals(reported))) {
            reported = floor;
            byte[] report = floor.report();
            reached.keySet().stream()
                    .filter(id -> isMember(members, id))
                    .sorted()
                    .forEach(id -> peers.sendReport(id, report));
        }
        if (sawDuplicate) {
            // One more entry leaves a second process behind the floor for good, even in an idle cluster.
            sawDuplicate = false;
            advanceLog.run();
        }
        if (isDue) {
            floors.save();
        }
    }

    /** Saves the verdict and reports it. Before a repair, it waits for proof that peers dial this process. */
    private void decide() {
        Row own = floors.own();
        if (own == null || (!wasRefused && directories.isRemoved(own.witness()))) {
            // This process has forced a new cluster, and met the witness before it applied the removals.
            floors.dropOwn();
            behind = false;
            return;
        }
        floors.save();
        long now = host.clock().nanoTime();
        behindSince = behindSince == null ? now : behindSince;
        boolean mayBeRepaired = options.repairs() && listsOtherVoter();
        if (!mayBeRepaired || wasDialed || now - behindSince >= REDIAL.toNanos()) {
            refusal.complete(new Refusal(reason(own), wasDialed));
        }
    }

    private String reason(Row own) {
        return "the data directory of member " + hex(self.id()) + " " + CAUSE + ": it has lost entry "
                + own.floor().index()
                + " of term " + own.floor().term() + ", which it reported to member " + hex(own.witness())
                + " as durable and committed. Do not start a copy. After a rollback, follow \"Replace a lost disk\" in"
                + " docs/recovery.md, or \"Recover from quorum loss\" if the other voters have no quorum";
    }

    private static String comparison(long lastIndex, long lastTerm, LogFloor floor) {
        return "its log ends at index " + lastIndex + " of term " + lastTerm + ", but it has reported index "
                + floor.index() + " of term " + floor.term() + " as durable and committed";
    }

    private LogExtent extent() {
        return consensus.logExtent().orElseThrow();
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
