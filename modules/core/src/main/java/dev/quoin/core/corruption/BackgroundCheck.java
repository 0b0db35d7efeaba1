package dev.quoin.core.corruption;

import dev.quoin.core.peer.SnapshotGate;
import dev.quoin.core.snapshot.BackendHome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of an initial corruption check that runs after the start. While it is due, the member sends no snapshot. It
 * stays due as long as the voters' hashes differ without a majority. After {@link #begin}, only the member's shared
 * agent uses it.
 */
public final class BackgroundCheck {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundCheck.class);
    /** The number of comparisons that may miss a running member, usually because of a compaction. */
    private static final int MAX_MISSES = 3;

    private final SnapshotGate snapshots;
    private final BackendHome home;
    private final String name;
    private volatile boolean isDue;
    private int misses;

    /** Creates a check that is not due. */
    public BackgroundCheck(SnapshotGate snapshots, BackendHome home, long ownId) {
        this.snapshots = snapshots;
        this.home = home;
        this.name = Long.toHexString(ownId);
    }

    /** Returns false if an earlier check failed, so that the member must also compare before it starts. */
    boolean begin() {
        LOG.info("starting initial corruption check in the background, because the store is large");
        isDue = true;
        snapshots.hold();
        return !home.isDiverged();
    }

    boolean isDue() {
        return isDue;
    }

    /** Stops waiting for the members that are themselves waiting for this check. */
    void skipWaiting(HashRound round) {
        snapshots.waiting().forEach(round::skip);
    }

    void passed() {
        LOG.atInfo().addKeyValue("local-member-id", name).log("initial corruption checking passed; no corruption");
        home.setDiverged(false);
        end();
    }

    void failed() {
        home.setDiverged(true);
    }

    /** Handles a comparison with neither a majority nor a difference. As in etcd, silent peers are skipped. */
    void inconclusive(boolean missedRunningMember) {
        if (isDue && (!missedRunningMember || ++misses >= MAX_MISSES)) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", name)
                    .log("initial corruption check ended without a result; too few voters returned a hash");
            end();
        }
    }

    private void end() {
        isDue = false;
        snapshots.release();
    }
}
