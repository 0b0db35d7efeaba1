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
 * Repairs a member whose log was truncated to a snapshot file that is damaged or does not fit beside the store. It asks
 * the other members for a snapshot that is at least as new. Any member's state is valid, because it is committed.
 *
 * <p>The member takes no part in Raft meanwhile, and keeps its vote and all entries that it has acknowledged. Owned by
 * the apply thread, except for {@link #isActive} and {@link #receive}.
 */
public final class SnapshotRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRecovery.class);

    /** A member opens a snapshot at the first request and sends it at the next. */
    private static final int REQUESTS_PER_MEMBER = 3;

    /** The file is retried after this many requests, in case space was freed. */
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
     * @param trouble takes the text for the health pages
     * @param recovered runs once, on the apply thread, when the state machine has reached the log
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

    /** Installs the snapshot file if the log needs it, or else replaces it. Frees the stage. */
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

    /** Begins to receive a replacement. Called by the transport's thread. */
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
            // The stage is ours now, so this flag cannot change until we release it.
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
