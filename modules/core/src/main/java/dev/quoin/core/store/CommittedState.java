package dev.quoin.core.store;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The revisions of the last commit, kept in memory so that opening a view needs no lookup. They change only together
 * with the backend, under the store's writer lock. Any thread may read them.
 */
final class CommittedState {
    private final StorageBackend backend;

    /**
     * A sequence lock that is odd during a commit. If a reader sees the same even value before and after opening a
     * view, the cached revisions match that view.
     */
    private final AtomicLong commits = new AtomicLong();

    private volatile long revision;
    private volatile long compacted;
    private volatile long compactedDone;
    private volatile boolean hasUnfinished;
    private volatile Generations generations = Generations.NONE;

    CommittedState(StorageBackend backend) {
        this.backend = backend;
    }

    void load(ReadView view) {
        revision = StoreMeta.REVISION.read(view, Store.FIRST_REVISION);
        compacted = StoreMeta.COMPACTED.read(view, -1);
        compactedDone = StoreMeta.COMPACTED_DONE.read(view, -1);
        generations = Generations.read(view);
    }

    Generations generations() {
        return generations;
    }

    long revision() {
        return revision;
    }

    long compacted() {
        return compacted;
    }

    long compactedDone() {
        return compactedDone;
    }

    /** Returns true while the next revision is only partly committed to the backend. */
    boolean hasUnfinished() {
        return hasUnfinished;
    }

    /** Commits the transaction of a batch. {@code isPart} is true if its last request continues in another one. */
    void commitBatch(StoreTxn batch, long appliedIndex, boolean isPart) {
        commits.incrementAndGet();
        batch.tables().commit(appliedIndex);
        revision = batch.endedRevision();
        compacted = batch.compacted();
        hasUnfinished = isPart;
        generations = batch.generations();
        commits.incrementAndGet();
    }

    /** Commits a compaction step, after which the compaction at {@code doneUpTo} is the last finished one. */
    void commitRemoval(WriteTxn txn, long doneUpTo, Generations remaining) {
        commits.incrementAndGet();
        txn.commit(backend.appliedIndex());
        compactedDone = doneUpTo;
        generations = remaining;
        commits.incrementAndGet();
    }

    /** Runs a replacement of the content as one commit, so that no reader pairs the new rows with the old revision. */
    void replace(Runnable swapAndLoad) {
        commits.incrementAndGet();
        try {
            swapAndLoad.run();
        } finally {
            commits.incrementAndGet();
        }
    }

    StoreView openView() {
        long before = commits.get();
        long last = revision;
        long gone = compacted;
        boolean partial = hasUnfinished;
        Generations layout = generations;
        ReadView view = backend.openView();
        if ((before & 1) == 0 && commits.get() == before) {
            return new StoreView(view, last, gone, partial, layout);
        }
        return new StoreView(
                view,
                StoreMeta.REVISION.read(view, Store.FIRST_REVISION),
                StoreMeta.COMPACTED.read(view, -1),
                UnfinishedRevision.isMarked(view),
                Generations.read(view));
    }
}
