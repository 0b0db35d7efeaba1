package dev.quoin.core.recording;

import dev.quoin.api.host.Clock;
import dev.quoin.core.response.Outcome;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The active recordings on this member. If there are none, a request costs only a check of an empty list. */
public final class Recorder {
    private static final int MAX_RECORDINGS = 4;

    private final Clock clock;
    private final List<Recording> running = new CopyOnWriteArrayList<>();

    public Recorder(Clock clock) {
        this.clock = clock;
    }

    /** Returns true if any recording is active. Thread-safe. */
    public boolean isOn() {
        return !running.isEmpty();
    }

    /**
     * Records an applied request. Called by the apply thread, in log order.
     *
     * @param operation its field number in {@code InternalRaftRequest}
     * @param command the command from the log, which must not be modified afterwards
     * @param revision the store's revision after the request
     */
    public void applied(long index, int operation, byte[] command, long revision, Outcome outcome) {
        if (isRecorded(operation)) {
            boolean isTxn = operation == InternalRaftRequest.TXN_FIELD_NUMBER;
            AppliedRequest applied = AppliedRequest.of(index, clock.wallMillis(), revision, command, outcome, isTxn);
            running.forEach(recording -> recording.add(applied));
        }
    }

    private static boolean isRecorded(int operation) {
        return switch (operation) {
            case InternalRaftRequest.PUT_FIELD_NUMBER,
                    InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER,
                    InternalRaftRequest.TXN_FIELD_NUMBER,
                    InternalRaftRequest.COMPACTION_FIELD_NUMBER,
                    InternalRaftRequest.LEASE_GRANT_FIELD_NUMBER,
                    InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER -> true;
            default -> false;
        };
    }

    /**
     * Ends all recordings after a snapshot has replaced the state. The recordings cannot continue, because this member
     * never sees the requests that the snapshot covers.
     */
    public void stateReplaced(long index) {
        running.forEach(recording -> recording.lose(index));
    }

    /** Activates a recording. Returns false if too many are active. */
    synchronized boolean begin(Recording recording) {
        return running.size() < MAX_RECORDINGS && running.add(recording);
    }

    void end(Recording recording) {
        running.remove(recording);
    }
}
