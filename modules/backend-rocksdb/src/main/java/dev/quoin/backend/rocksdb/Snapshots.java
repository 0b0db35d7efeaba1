package dev.quoin.backend.rocksdb;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.backend.support.Gate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/**
 * Shares one snapshot among all views that are opened between two commits, so that opening a view needs no native call.
 */
final class Snapshots {
    private final RocksDB db;
    private final Gate gate;
    private final Shared latest;

    @GuardedBy("gate")
    private @Nullable Shared current;

    Snapshots(RocksDB db, Gate gate) {
        this.db = db;
        this.gate = gate;
        this.latest = new Shared(null);
    }

    /**
     * A reference-counted snapshot with its read options. The current snapshot has one extra reference, which keeps it
     * open even if no view uses it.
     */
    final class Shared {
        // Range tombstones cover only discarded ranges, whose records may remain visible, so reads skip the check.
        @SuppressWarnings("deprecation") // the option has no replacement
        final ReadOptions options = new ReadOptions().setIgnoreRangeDeletions(true);

        private final @Nullable Snapshot snapshot;
        private int users = 1;

        Shared(@Nullable Snapshot snapshot) {
            this.snapshot = snapshot;
            if (snapshot != null) {
                options.setSnapshot(snapshot);
            }
        }

        void drop() {
            if (--users == 0) {
                options.close();
                if (snapshot != null) {
                    db.releaseSnapshot(snapshot);
                    snapshot.close();
                }
            }
        }
    }

    /** Returns a snapshot of the last commit. The caller must drop the reference. */
    Shared current() {
        synchronized (gate) {
            Shared shared = current;
            if (shared == null) {
                shared = new Shared(db.getSnapshot());
                current = shared;
            }
            shared.users++;
            return shared;
        }
    }

    /** Returns the read options for the write transaction, which needs no snapshot because it is the only writer. */
    Shared latest() {
        latest.users++;
        return latest;
    }

    /** Drops the current snapshot after a commit, so that new views take a new one. */
    void retire() {
        synchronized (gate) {
            if (current != null) {
                current.drop();
                current = null;
            }
        }
    }

    void close() {
        retire();
        synchronized (gate) {
            latest.drop();
        }
    }
}
