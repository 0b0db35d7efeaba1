package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.message.StorageAppended;
import dev.quoin.consensus.raft.algorithm.message.StorageApplied;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles completion reports from the member's log and apply threads. */
final class StorageReports {
    private final RaftState raft;
    private final LeaderLog leaderLog;
    private final AutoLeave autoLeave;

    StorageReports(RaftState raft, LeaderLog leaderLog, AutoLeave autoLeave) {
        this.raft = raft;
        this.leaderLog = leaderLog;
        this.autoLeave = autoLeave;
    }

    void onAppended(StorageAppended report) {
        if (report.index() != 0) {
            raft.log.stableTo(report.index(), report.entryTerm());
        }
        onSnapshotInstalled(report.snapshot());
    }

    /**
     * Handles a report from an earlier term without marking its entries stable. They may since have been overwritten
     * and then restored, and a write still in progress could put the intermediate entries on disk. A later report from
     * the current term marks them stable. A snapshot is valid in any term.
     */
    void onOutdated(StorageAppended report) {
        if (report.index() != 0) {
            raft.trace.info(
                    "%x (term %d) does not mark entries durable for a %s of the earlier term %d",
                    raft.id, raft.term, report.type(), report.term());
        }
        onSnapshotInstalled(report.snapshot());
    }

    private void onSnapshotInstalled(@Nullable Snapshot snapshot) {
        if (snapshot != null) {
            raft.log.stableSnapshotTo(snapshot.index());
            appliedTo(snapshot.index(), 0);
        }
    }

    void onApplied(StorageApplied report) {
        List<Entry> entries = report.entries();
        if (!entries.isEmpty()) {
            appliedTo(entries.getLast().index(), Entry.encodedSize(entries));
            leaderLog.giveRoom(Entry.payloadSize(entries));
        }
    }

    private void appliedTo(long index, long size) {
        long applied = Math.max(index, raft.log.applying().applied());
        raft.log.applying().appliedTo(applied, size);
        autoLeave.ifDue();
    }
}
