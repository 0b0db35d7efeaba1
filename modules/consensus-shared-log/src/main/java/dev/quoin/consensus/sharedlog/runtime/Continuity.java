package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.place.Mismatch;

/**
 * Tracks whether the log continues this member's state, by rules 1 and 3 of
 * {@code docs/internals/shared-log-safety.md}, and stops applying if it does not. Runs on the apply thread.
 */
final class Continuity implements LogInput.Verifier, StateTransfer.Listener {
    private static final long PROBE_NANOS = 1_000_000_000;

    private final LogFeeder feeder;
    private final CheckpointStore checkpoint;
    private volatile boolean mismatched;

    /** True once this process has continued its state from a log. */
    private volatile boolean hasFollowed;

    /** True if the log was too short. Unlike the saved flag, this covers an empty or different log. */
    private volatile boolean sawShortLog;

    /** True if the log holds other records than the state. A snapshot that confirms nothing does not prove that. */
    private volatile boolean sawOtherRecords;

    /** True if the short log was shown to be this member's own. A misdirected member must not stop its peers. */
    private volatile boolean isOwnLogShort;

    Continuity(LogFeeder feeder, CheckpointStore checkpoint) {
        this.feeder = feeder;
        this.checkpoint = checkpoint;
    }

    /** Called whenever the log continues the state. */
    void followed() {
        sawShortLog = false;
        if (checkpoint.wasContradicted()) {
            feeder.save(() -> checkpoint.saveContradicted(false));
        }
        hasFollowed = true;
    }

    @Override
    public void transferred() {
        sawShortLog = false;
        hasFollowed = true;
        feeder.transferred();
    }

    void leaveLog() {
        sawShortLog = false;
    }

    void resumed() {
        mismatched = false;
        sawOtherRecords = false;
    }

    boolean hasFollowed() {
        return hasFollowed;
    }

    /** Returns true if the log lacks records that the state covers. Thread-safe. */
    boolean isMismatched() {
        return mismatched || feeder.input().isTooShort();
    }

    /** Returns true if the log is known to lack an entry of the state, and not only heartbeats. Thread-safe. */
    boolean hasFoundLoss() {
        return sawOtherRecords
                || (sawShortLog && isOwnLogShort && feeder.input().isTooShort());
    }

    @Override
    public boolean needsProof() {
        return (sawShortLog || checkpoint.wasContradicted())
                && feeder.progress().applied() >= feeder.progress().numbering().lastFounder();
    }

    @Override
    public void endsBefore(long position) {
        if (position > feeder.order().covered()) {
            rewind();
        } else if (feeder.progress().numbering().isKnown()) {
            sawShortLog = true;
            saveContradiction();
        }
    }

    private void saveContradiction() {
        isOwnLogShort = checkpoint.wasContradicted();
        if (!checkpoint.wasContradicted()) {
            feeder.input().ifSameLog(() -> {
                isOwnLogShort = true;
                feeder.save(() -> checkpoint.saveContradicted(true));
            });
        }
    }

    @Override
    public boolean isOwnLog(LogBatch start) {
        return feeder.order().isOwnLog(start);
    }

    @Override
    public void differs(Mismatch found) {
        if (found.position() > feeder.order().covered()) {
            rewind();
        } else {
            mismatched = true;
            sawOtherRecords = true;
            feeder.broken(found.error());
            if (hasFollowed) {
                feeder.save(() -> checkpoint.saveContradicted(true));
            }
            saveContradiction();
            lookFor(
                    found.position(),
                    feeder.history().at(found.position()),
                    feeder.input().pass());
        }
    }

    /** Polls for a lost record. If it returns or is trimmed, the state is checked again, as after a restart. */
    private void lookFor(long position, int sum, int pass) {
        if (sum == 0 || pass != feeder.input().pass()) {
            return;
        }
        feeder.agent().schedule(PROBE_NANOS, () -> lookFor(position, sum, pass));
        if (feeder.input().isIdle()) {
            feeder.input()
                    .probe(
                            position - 1,
                            batch -> {
                                if (batch.first() > feeder.order().covered()
                                        || History.startsWith(batch, position, sum)) {
                                    rewind();
                                } else {
                                    saveContradiction();
                                }
                            },
                            cause -> {});
        }
    }

    @Override
    public void forked() {
        mismatched = true;
        sawOtherRecords = true;
        feeder.save(() -> checkpoint.saveContradicted(true));
        feeder.broken(new Mismatch(feeder.order().covered()).error());
    }

    @Override
    public void unproven() {
        // This is not saved, so that a restart asks the other members again.
        mismatched = true;
        feeder.broken(new ClusterException(
                Reason.CORRUPT,
                "no snapshot confirms this member's last entry in the shared log:"
                        + " if it has lost records, run quoin recover-log; otherwise restart this member after all"
                        + " others are running; if this error remains, remove it and add it again"));
    }

    /** Forgets the records that had no effect on the state, such as heartbeats. */
    private void rewind() {
        feeder.save(() -> checkpoint.rewind(feeder.progress().applied()));
        feeder.resume();
    }
}
