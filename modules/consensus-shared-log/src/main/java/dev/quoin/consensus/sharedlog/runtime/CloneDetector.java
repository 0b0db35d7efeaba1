package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.Mark;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;

/**
 * Detects a second process with this member's ID, such as one on a copied data directory. The process that began to
 * write later must exit, so that a copy that is restarted forever cannot displace the original. Runs on the apply
 * thread.
 *
 * <p>A record of another process proves nothing, because the log may store an append after its process has ended. Each
 * process therefore responds with a mark. A mark that has read this process's record proves that both ran at the same
 * time.
 */
final class CloneDetector {
    private final Writer self;
    private final History history;
    private final long earlier;
    private volatile long since = Mark.NOT_READ;
    private boolean mustRespond;
    private boolean isClone;

    /**
     * @param earlier the position of a record of this process that precedes the examined ones, or {@link Mark#NOT_READ}
     */
    CloneDetector(Writer self, History history, long earlier) {
        this.earlier = earlier;
        this.self = self;
        this.history = history;
    }

    /** Returns the position of this process's first record. Thread-safe. */
    long since() {
        return since;
    }

    /** Forgets a first record that must be read again. */
    void resumed(long position) {
        if (since > position) {
            since = Mark.NOT_READ;
        }
    }

    /** Examines a record with this member's ID. */
    void wrote(long position, LogRecord record) {
        if (record.writer().equals(self)) {
            if (since == Mark.NOT_READ) {
                since = position;
            }
        } else if (position > since) {
            mustRespond = true;
            if (record.kind() == RecordKind.MARK && record.term() >= since) {
                Mark mark = Mark.decode(record.body());
                isClone |= mark.since() < Math.min(earlier, since)
                        && mark.sum() != 0
                        && mark.sum() == history.at(record.term());
            }
        }
    }

    /** Returns true if another process has written since the last call. */
    boolean takeResponse() {
        boolean due = mustRespond;
        mustRespond = false;
        return due;
    }

    boolean isClone() {
        return isClone;
    }
}
