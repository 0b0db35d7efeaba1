package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.List;

/**
 * Runs a {@link CloneDetector} while this process waits for a snapshot, and therefore applies no records. A clone's
 * snapshots go to the original's peer URL, so it would request them forever. Runs on the apply thread.
 */
final class CloneScan {
    private final Writer self;
    private final History history = new History();
    private final CloneDetector detector;
    private long position;

    /** @param since the position of this process's first record, which may be trimmed, or {@code Mark.NOT_READ} */
    CloneScan(Writer self, long since) {
        this.self = self;
        this.detector = new CloneDetector(self, history, since);
    }

    /** Returns the last position that was examined. */
    long position() {
        return position;
    }

    /** Examines the next records, and returns true if an older process has this member's ID. */
    boolean findsOriginal(LogBatch batch) {
        position = batch.first() - 1;
        for (byte[] bytes : batch.records()) {
            history.add(new LogBatch(++position, List.of(bytes)));
            try {
                LogRecord record = LogRecord.decode(bytes, position);
                if (record.writer().member() == self.member() && !record.kind().changesMembers()) {
                    detector.wrote(position, record);
                }
            } catch (ClusterException unreadable) {
                // The applier reports this record, unless the snapshot covers it.
            }
        }
        return detector.isClone();
    }
}
