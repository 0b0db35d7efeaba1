package dev.quoin.core.store;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageStats;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the views that stay open for as long as a client wants: those of long reads, of snapshot downloads, and of
 * watches that are behind a compaction. Thread-safe.
 *
 * <p>All other views are short-lived or belong to a background task, so their number is bounded by the number of
 * threads. They fit in {@link StorageBackend#RESERVED_VIEWS}, and therefore never fail with {@code BUSY}.
 *
 * <p>An open view keeps obsolete data in memory and on disk. When views, heap or disk space run short, the views of
 * stalled clients are revoked. A refused or revoked view fails with {@code BUSY} at its next use.
 */
public final class ClientViews {
    private static final Logger LOG = LoggerFactory.getLogger(ClientViews.class);

    /** The time without use after which a view counts as stalled. */
    private static final long STALL_NANOS = 2_000_000_000L;
    /** The same for a shortage of disk space, which is less urgent, and during which operators save snapshots. */
    private static final long DISK_STALL_NANOS = 10_000_000_000L;
    /** The number of views that are admitted even if views retain too much heap. */
    private static final int MIN_VIEWS = 4;
    /** A stalled view may make the files' unused space grow by the free space divided by this number. */
    private static final int FREE_SPACE_DIVISOR = 4;

    /** Each snapshot download also keeps a chunk and the current rows on the heap, which can be several megabytes. */
    public static final int MAX_DOWNLOADS = 4;

    private final StorageBackend backend;
    private final Set<Hold> holds = new HashSet<>();
    private final Set<Hold> downloads = new HashSet<>();
    private final Set<Hold> history = new HashSet<>();

    private volatile BooleanSupplier isDownloadWaiting = () -> false;

    ClientViews(StorageBackend backend) {
        this.backend = backend;
    }

    /** Sets the check for a snapshot download that waits for its turn. Only then do stalled downloads give way. */
    public void checkWaitingDownloadsWith(BooleanSupplier check) {
        isDownloadWaiting = check;
    }

    /**
     * Registers an open view. If there is no capacity for it, the view is closed at once.
     *
     * @param users the number of {@link Hold#leave} calls that are already due
     * @param release closes the view; runs once, on any thread
     */
    Hold hold(int users, Runnable release) {
        return admit(new Hold(users, release), false);
    }

    /**
     * Registers a view that keeps compacted revisions for watches. The first one may use a reserved view, because lists
     * wait for views and would take every free one. Further ones leave enough views to the lists.
     */
    Hold holdForWatches(Runnable release) {
        Hold hold = new Hold(0, release);
        synchronized (this) {
            if (history.isEmpty() || hasAmpleCapacity()) {
                history.add(hold);
                return hold;
            }
        }
        hold.close();
        return hold;
    }

    /** Registers the view of a snapshot download, like {@link #hold}. */
    public Hold holdForDownload(Runnable release) {
        return admit(new Hold(0, release), true);
    }

    private Hold admit(Hold hold, boolean isDownload) {
        synchronized (this) {
            // Lists wait for views and would take every free one, so one download may use a reserved view.
            boolean hasView = !isExhausted() || (isDownload && downloads.isEmpty());
            if (hasView && (!isDownload || downloads.size() < MAX_DOWNLOADS)) {
                holds.add(hold);
                if (isDownload) {
                    downloads.add(hold);
                }
                return hold;
            }
        }
        hold.close();
        return hold;
    }

    /** Returns the number of views that may be held now. */
    public int capacity() {
        return Math.min(backend.maxClientViews(), backend.viewsRetainTooMuch() ? MIN_VIEWS : Integer.MAX_VALUE);
    }

    /** Returns true if many more views can be held before any is revoked to make space. */
    public synchronized boolean hasAmpleCapacity() {
        return holds.size() + history.size() + MIN_VIEWS < capacity() / 2;
    }

    private synchronized boolean isExhausted() {
        return holds.size() + Math.max(0, history.size() - 1) >= capacity();
    }

    /** Revokes stalled views if they are in the way. Called by one thread, at least once a second. */
    public void poll(long now, boolean isVolumeFull) {
        List<Hold> open;
        Set<Hold> blockingDownloads;
        boolean downloadWaits = isDownloadWaiting.getAsBoolean();
        synchronized (this) {
            open = Stream.concat(holds.stream(), history.stream()).toList();
            blockingDownloads = downloadWaits ? Set.copyOf(downloads) : Set.of();
        }
        if (open.isEmpty()) {
            return;
        }
        boolean exhausted = isExhausted();
        StorageStats stats = backend.stats();
        long unused = stats.diskBytes() - stats.inUseBytes();
        long allowedGrowth = backend.room() / FREE_SPACE_DIVISOR;
        int revoked = 0;
        for (Hold hold : open) {
            synchronized (hold) {
                long stalled = hold.stalledNanos(now, unused);
                boolean needsDisk = isVolumeFull || unused - hold.unusedAtLastUse > allowedGrowth;
                boolean blocksOthers = exhausted || blockingDownloads.contains(hold);
                if ((blocksOthers && stalled >= STALL_NANOS) || (needsDisk && stalled >= DISK_STALL_NANOS)) {
                    hold.close();
                    revoked++;
                }
            }
        }
        if (revoked > 0) {
            LOG.atWarn().addKeyValue("reads", revoked).log("canceled reads whose clients have stopped reading");
        }
    }

    /** A client's claim on a view. It is never revoked between {@link #enter} and {@link #leave}. */
    public final class Hold implements AutoCloseable {
        private final Runnable release;
        private int users;
        private boolean usedSincePoll = true;
        private boolean isQueued;
        private long lastUse;
        private long unusedAtLastUse;
        private volatile boolean closed;

        private Hold(int users, Runnable release) {
            this.users = users;
            this.release = release;
        }

        /**
         * Begins a use of the view.
         *
         * @throws StorageException of kind BUSY if the view was refused or revoked
         */
        public synchronized void enter() {
            requireOpen();
            users++;
        }

        synchronized boolean tryEnter() {
            users += closed ? 0 : 1;
            return !closed;
        }

        public synchronized void leave() {
            users--;
            usedSincePoll = true;
        }

        synchronized void setQueued(boolean queued) {
            isQueued = queued;
        }

        boolean isOpen() {
            return !closed;
        }

        void requireOpen() {
            if (closed) {
                throw new StorageException(StorageException.Kind.BUSY, "too many long reads are open");
            }
        }

        private long stalledNanos(long now, long unused) {
            if (usedSincePoll || users > 0 || isQueued) {
                usedSincePoll = false;
                lastUse = now;
                unusedAtLastUse = unused;
            }
            return now - lastUse;
        }

        @Override
        public synchronized void close() {
            if (!closed) {
                closed = true;
                try {
                    release.run();
                } finally {
                    synchronized (ClientViews.this) {
                        holds.remove(this);
                        downloads.remove(this);
                        history.remove(this);
                    }
                }
            }
        }
    }
}
