package dev.quoin.control.corruption;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.core.peer.SnapshotGate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the {@link CheckState} of an initial corruption check that runs after the start, and keeps the snapshot gate
 * consistent with it. After {@link #begin}, only the member's shared agent uses it.
 */
public final class BackgroundCheck {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundCheck.class);
    /** The number of comparisons that may miss a running member, usually because of a compaction. */
    private static final int MAX_MISSES = 3;
    /** The wait for the hash of a voter that does not replicate, in addition to this member's hashing time. */
    private static final long STALL_NANOS = 10_000_000_000L;

    private final SnapshotGate snapshots;
    private final String name;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile CheckState state = CheckState.IDLE;
    private int misses;

    /** Creates a check that is not due. */
    public BackgroundCheck(SnapshotGate snapshots, long ownId) {
        this.snapshots = snapshots;
        this.name = Long.toHexString(ownId);
    }

    void begin() {
        LOG.info(
                "starting initial corruption check in the background, because the store is large; this member replicates meanwhile, but serves no clients");
        moveTo(CheckState.UNCHECKED);
    }

    void whenReleased(Runnable task) {
        if (state == CheckState.IDLE) {
            task.run();
        } else {
            released.thenRun(task);
        }
    }

    CheckState state() {
        return state;
    }

    /** Returns true if a snapshot waits for this check, and nothing suggests that the data is wrong. */
    boolean isAwaited() {
        return state == CheckState.UNCHECKED && delaysSnapshot();
    }

    boolean delaysSnapshot() {
        return !snapshots.waiting().isEmpty();
    }

    /** Skips the members that are themselves waiting for this check, and ends the check if no other voter responds. */
    void skipWaiting(HashRound round, Set<Long> voters, boolean isHashing) {
        if (state.isDue() && isHashing) {
            round.retrySilent();
        }
        List<Long> waiting = snapshots.waiting();
        waiting.forEach(round::skip);
        if (isAwaited()
                && round.members().stream()
                        .filter(voters::contains)
                        .allMatch(id -> waiting.contains(id) || round.isUnreachable(id))) {
            inconclusive(false);
        }
    }

    /**
     * Skips the voters that respond but do not replicate, because the quorum may need the snapshot that waits for them.
     * Called only once this member has its hash. A voter that can still read thus has twice this member's time to
     * contradict it.
     */
    void skipStalled(HashRound round, ConsensusStatus status, long now, long hashingNanos) {
        for (long id : round.members()) {
            if (round.stalledNanos(id, status, now) > STALL_NANOS + hashingNanos
                    && isAwaited()
                    && status.membership().voters().contains(id)) {
                LOG.atWarn()
                        .addKeyValue("remote-peer-id", Long.toHexString(id))
                        .log("initial corruption check skips a voter that neither replicates nor returns a hash");
                round.skip(id);
            }
        }
    }

    /** Called while another member sends the snapshots, after which the waiting members can be compared. */
    void notLeading() {
        snapshots.cancelDelayed();
    }

    /** Enters the state that a comparison has led to. */
    void compared(CheckState next, Findings found) {
        if (state.isDue() && !next.holdsSnapshots()) {
            LOG.atInfo()
                    .addKeyValue("local-member-id", name)
                    .log(
                            found.hasDifference()
                                    ? "initial corruption check confirmed this member's data, but other members differ"
                                    : "initial corruption checking passed; no corruption");
        }
        moveTo(next);
        if (!found.isScan() && !found.isContradicted()) {
            inconclusive(found.missedRunningMember());
        }
    }

    void settled() {
        moveTo(CheckState.CONFIRMED);
    }

    /**
     * Handles a comparison with neither a majority nor a difference. As in etcd, silent peers are skipped. Silence does
     * not end a dispute, because the silent voter may be the one with the right data.
     */
    void inconclusive(boolean missedRunningMember) {
        if (state == CheckState.DISPUTED) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", name)
                    .log("the voter whose hash differs does not respond; start it, or restart this member"
                            + " if its own data is right");
        } else if (state == CheckState.UNCHECKED && (!missedRunningMember || ++misses >= MAX_MISSES)) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", name)
                    .log("initial corruption check ended without a result; too few voters returned a hash");
            moveTo(CheckState.SKIPPED);
        }
    }

    private void moveTo(CheckState next) {
        CheckState previous = state;
        state = previous.to(next);
        if (next.holdsSnapshots() && !previous.holdsSnapshots()) {
            snapshots.hold();
        } else if (previous.holdsSnapshots() && !next.holdsSnapshots()) {
            snapshots.release();
            released.complete(null);
        }
    }
}
