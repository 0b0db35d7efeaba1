package dev.quoin.consensus.raft.runtime.snapshot;

import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.peer.PeerHandler.SnapshotReceiver;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.runtime.member.Memberships;
import dev.quoin.consensus.raft.wal.LogStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stages an incoming snapshot: streams it into a new copy of the state, while the current state stays in use. The
 * snapshot is complete and verified before Raft sees it. If the snapshot is damaged or the volume is full, the sender
 * therefore only has to try again.
 *
 * <p>An installation has these steps, each of which is durable before the next begins:
 *
 * <ol>
 *   <li>The transport's thread stages the state and writes an announcement file, which identifies the snapshot.
 *   <li>The apply thread switches to the new state.
 *   <li>The log thread truncates the log. If the member crashes just before this step, {@link #alignLog} truncates the
 *       log instead.
 *   <li>The announcement file is removed.
 * </ol>
 *
 * <p>The stage holds one snapshot at a time. Only the thread that performs the current step uses the stage.
 */
public final class SnapshotStage {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotStage.class);

    private final StateMachine machine;
    private final SnapshotSpool spool;

    /**
     * True while the stage is in use. It starts as true, because the member may first have to install a snapshot file.
     */
    private final AtomicBoolean occupied = new AtomicBoolean(true);

    private volatile @Nullable SnapshotSink sink;
    private volatile boolean prepared;

    public SnapshotStage(StateMachine machine, SnapshotSpool spool) {
        this.machine = machine;
        this.spool = spool;
    }

    /**
     * Truncates the log to the staged snapshot, if the state machine has switched to that snapshot but the log does not
     * reflect it yet. No other thread may be writing the log.
     */
    public static void alignLog(SnapshotSpool spool, LogStore log, long applied) throws IOException {
        Snapshot snapshot = spool.announced();
        if (snapshot == null) {
            return;
        }
        if (snapshot.index() == applied && applied >= log.firstIndex() && log.term(applied) != snapshot.term()) {
            restartLog(log, snapshot);
        }
        spool.removeAnnouncement();
    }

    /**
     * Durably discards all entries, so that the log continues the given state. No other thread may be writing the log.
     */
    public static void restartLog(LogStore log, Snapshot snapshot) {
        HardState state = log.hardState();
        if (state.term() < snapshot.term()) {
            log.append(List.of(), new HardState(snapshot.term(), 0, state.commit()));
        }
        log.install(snapshot);
    }

    /**
     * Starts to receive a snapshot. After the {@code arrival} callback has been called, the caller of this method must
     * {@link #release} the stage.
     */
    public SnapshotReceiver receive(InstallSnapshot message, byte[] encoded, SnapshotSpool.Arrival arrival)
            throws IOException {
        if (!occupy()) {
            throw new IOException("another snapshot is being received or installed");
        }
        try {
            Snapshot snapshot = message.snapshot();
            SnapshotSink begun = machine.beginInstall(new SnapshotMeta(
                    snapshot.index(), snapshot.term(), Memberships.toMembership(snapshot.confState())));
            sink = begun;
            return new Receiver(begun, spool.announce(message, encoded, arrival));
        } catch (IOException | RuntimeException e) {
            release();
            throw refusal(e);
        }
    }

    /** Claims the stage. Returns false if it is already in use. */
    boolean occupy() {
        return occupied.compareAndSet(false, true);
    }

    /** Switches the state machine to the staged state. Called by the apply thread. */
    public void commit() throws IOException {
        SnapshotSink staged = Objects.requireNonNull(sink, "no snapshot is staged");
        sink = null;
        prepared = false;
        staged.commit();
    }

    /** Frees the stage for the next snapshot, and discards a state that was not committed. */
    public void release() {
        try {
            discard();
            spool.removeAnnouncement();
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot remove leftover snapshot files; the next start removes them: {}", e.getMessage());
        }
        occupied.set(false);
    }

    /** Discards a snapshot that has arrived and was not used. Called after the member's threads have ended. */
    public void close() {
        if (prepared) {
            release();
        }
    }

    private void discard() {
        SnapshotSink unused = sink;
        sink = null;
        prepared = false;
        if (unused != null) {
            unused.abort();
        }
    }

    private static IOException refusal(Exception cause) {
        LOG.warn("refused a snapshot: {}", cause.getMessage());
        return cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
    }

    private final class Receiver implements SnapshotReceiver {
        private final SnapshotSink target;
        private final SnapshotReceiver announcement;
        private boolean over;

        Receiver(SnapshotSink target, SnapshotReceiver announcement) {
            this.target = target;
            this.announcement = announcement;
        }

        @Override
        public void part(ByteBuffer bytes) throws IOException {
            try {
                target.write(bytes);
            } catch (IOException | RuntimeException e) {
                throw refusal(e);
            }
        }

        @Override
        public void end() throws IOException {
            try {
                target.prepare();
                prepared = true;
                announcement.end();
                over = true;
            } catch (IOException | RuntimeException e) {
                throw refusal(e);
            }
        }

        @Override
        public void broken() {
            if (!over) {
                over = true;
                announcement.broken();
                release();
            }
        }
    }
}
