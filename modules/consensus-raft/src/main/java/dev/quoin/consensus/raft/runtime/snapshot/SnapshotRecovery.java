package dev.quoin.consensus.raft.runtime.snapshot;

import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.PeerHandler.SnapshotReceiver;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.wal.LogStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a member that has truncated its log for a received snapshot, but then cannot install the snapshot file. The
 * installation fails if the file is damaged, or if the disk is too small for both the file and the store. This class
 * asks the other members for a snapshot that is at least as new as the failed one. A snapshot from any member will do,
 * because a snapshot contains only committed state.
 *
 * <p>During the repair, the member takes no part in Raft. It keeps its vote and all entries that it has acknowledged.
 * Owned by the apply thread, except for {@link #isActive} and {@link #receive}.
 */
public final class SnapshotRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRecovery.class);

    /**
     * The number of consecutive requests to send to one member before trying another. At least two are needed, because
     * a member opens a snapshot on the first request and sends it on a later one.
     */
    private static final int REQUESTS_PER_MEMBER = 3;

    /** After this many requests, the member tries again to install its local snapshot file, in case space was freed. */
    private static final int REQUESTS_PER_RETRY = 30;

    private final StateMachine machine;
    private final SnapshotSpool spool;
    private final SnapshotStage stage;
    private final LogStore log;
    private final Agent apply;
    private final Member member;
    private final long neededIndex;
    private volatile boolean active;
    private int requests;

    /**
     * The member that is being repaired.
     *
     * @param retryNanos the time between two requests
     * @param send sends a request
     * @param trouble receives a description of the problem, for the health pages
     * @param recovered runs once, on the apply thread, when the state machine has caught up with the start of the log
     */
    public record Member(
            long id, long retryNanos, Consumer<PeerMessage> send, Consumer<String> trouble, Runnable recovered) {}

    public SnapshotRecovery(
            StateMachine machine, SnapshotSpool spool, SnapshotStage stage, LogStore log, Agent apply, Member member) {
        this.machine = machine;
        this.spool = spool;
        this.stage = stage;
        this.log = log;
        this.apply = apply;
        this.member = member;
        this.neededIndex = log.firstIndex() - 1;
    }

    /**
     * Installs the snapshot file if the state machine is behind the start of the log. If the installation fails, starts
     * requesting a replacement from the other members. In all cases, releases the {@link SnapshotStage}.
     */
    public void start() {
        active = machine.appliedIndex() < neededIndex && !installFile();
        stage.release();
        if (active) {
            request();
        } else {
            member.recovered.run();
        }
    }

    public boolean isActive() {
        return active;
    }

    /** Starts to receive a replacement snapshot. Called by the transport's thread. */
    public SnapshotReceiver receive(InstallSnapshot message, byte[] encoded) throws IOException {
        if (message.snapshot().index() < neededIndex) {
            throw new IOException("this member needs a snapshot at index " + neededIndex + " or later");
        }
        SnapshotReceiver receiver = stage.receive(message, encoded, arrived -> {
            if (!apply.offer(this::installStaged)) {
                throw new IOException("the member is stopping");
            }
        });
        try {
            // This thread now holds the SnapshotStage, so "active" cannot change until the stage is released.
            if (!active) {
                throw new IOException("this member has recovered meanwhile");
            }
            spool.truncate(neededIndex);
        } catch (IOException e) {
            receiver.broken();
            throw e;
        }
        return receiver;
    }

    private boolean installFile() {
        try {
            spool.feed(neededIndex, machine);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            String trouble = "cannot install the snapshot at index " + neededIndex + " (" + e.getMessage()
                    + "); asking the other members for a new one";
            LOG.warn(trouble);
            member.trouble.accept(trouble);
            return false;
        }
    }

    private void request() {
        if (!active) {
            return;
        }
        apply.schedule(member.retryNanos, this::request);
        if (!stage.occupy()) {
            return;
        }
        if (++requests % REQUESTS_PER_RETRY == 0 && installFile()) {
            finish();
            return;
        }
        stage.release();
        long[] others = Arrays.stream(log.confState().allVoters().toArray())
                .filter(id -> id != member.id)
                .toArray();
        if (others.length > 0) {
            long other = others[(requests / REQUESTS_PER_MEMBER) % others.length];
            member.send.accept(SnapshotRequest.request(member.id, other, neededIndex));
        }
    }

    private void installStaged() {
        try {
            stage.commit();
            SnapshotStage.alignLog(spool, log, machine.appliedIndex());
            spool.discard(neededIndex);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        finish();
    }

    private void finish() {
        active = false;
        stage.release();
        member.trouble.accept("");
        member.recovered.run();
    }
}
