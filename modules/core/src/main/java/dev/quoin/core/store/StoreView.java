package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.sort.Scratch;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The store at one point in time, or as an open transaction sees it. Used by one thread at a time. */
public class StoreView implements AutoCloseable {
    private ReadView view;
    private final long revision;
    private long compacted;
    private final boolean hasUnfinished;
    private final Generations generations;
    private final KvRecord probe = new KvRecord();
    private ClientViews.@Nullable Hold hold;
    private int openScans;
    /** Null for the view of a transaction, whose results must not depend on what this member has cached. */
    private @Nullable Store store;

    /** Wraps a backend view whose last revision and compacted revision are known. */
    public StoreView(ReadView view, long revision, long compacted) {
        this(view, revision, compacted, false, Generations.read(view));
    }

    /**
     * Creates a view of {@code revision}. The backend may already contain some writes of the next revision, if that
     * revision is partly committed. The view hides those writes by reading {@code revision} as if it were a past
     * revision.
     */
    StoreView(ReadView view, long revision, long compacted, boolean hasUnfinished, Generations generations) {
        this.generations = generations;
        this.hasUnfinished = hasUnfinished;
        this.view = view;
        this.revision = revision;
        this.compacted = compacted;
    }

    /** Lets this view of committed state use the store's caches and scratch space. */
    final StoreView of(Store owner) {
        store = owner;
        return this;
    }

    /** Lowers the compacted revision, because no version that this revision needs has been removed. */
    final StoreView completeFrom(long first) {
        compacted = Math.min(compacted, first);
        return this;
    }

    /** Returns the space for sorting all versions. A store that is small enough for lookups has none. */
    public final Scratch scratch() {
        return store != null && store.inUseBytes() > tuning().sortBytes() ? store.scratch() : Scratch.NONE;
    }

    /** Returns the store's current size, or 0 if it is unknown. */
    public final long storeBytes() {
        return store == null ? 0 : store.inUseBytes();
    }

    /** Returns the store's settings. */
    public Tuning tuning() {
        return store == null ? Tuning.DEFAULT : store.tuning();
    }

    /** Returns the revision of the last change visible here. */
    public long revision() {
        return revision;
    }

    /** Returns true if the head table holds exactly the state at a revision, so that reads need no history. */
    public final boolean isHead(long atRevision) {
        return !hasUnfinished && atRevision >= revision();
    }

    /** Returns the compacted revision, which is itself still readable. */
    public long compacted() {
        return compacted;
    }

    /** Returns the revision of the last finished compaction, or -1 if there is none. */
    public long compactedDone() {
        return StoreMeta.COMPACTED_DONE.read(backend(), -1);
    }

    /** Returns the term of the last applied entry. */
    public long term() {
        return StoreMeta.TERM.read(backend(), 0);
    }

    /**
     * Returns the backend's view. The key tables in it may contain a partly committed later revision; see
     * {@link #isHead}.
     */
    public ReadView backend() {
        return view;
    }

    /**
     * Validates a requested revision.
     *
     * @return the revision to read at, which is the current one for 0 and below
     * @throws RequestException if the revision is compacted or in the future
     */
    public long checkRevision(long requested) {
        if (requested <= 0) {
            return revision();
        }
        if (requested > revision()) {
            throw new RequestException(EtcdError.FUTURE_REV);
        }
        if (requested < compacted) {
            throw new RequestException(EtcdError.COMPACTED);
        }
        return requested;
    }

    /** Returns the current version of a key, or null. The buffer is valid until the next call. */
    public @Nullable ByteBuffer head(byte[] key) {
        return hasUnfinished ? at(key, revision) : backend().get(Tables.HEAD, key);
    }

    /** Returns the row of a key in the head table, even if an unfinished revision wrote it. */
    private @Nullable ByteBuffer headRow(byte[] key) {
        return hasUnfinished ? view.get(Tables.HEAD, key) : head(key);
    }

    /** Returns the version of a key visible at a revision, or null. The buffer is valid until the next call. */
    public @Nullable ByteBuffer at(byte[] key, long atRevision) {
        ByteBuffer head = headRow(key);
        if (isHead(atRevision) || (head != null && probe.read(head).modRevision() <= atRevision)) {
            return head;
        }
        return past(key, atRevision);
    }

    /** Returns the version of a key that was written at exactly this revision. Unlike {@link #at}, needs no cursor. */
    public @Nullable ByteBuffer madeAt(byte[] key, long modRevision) {
        ByteBuffer head = headRow(key);
        return head != null && probe.read(head).modRevision() == modRevision
                ? head
                : history().find(key, modRevision, modRevision);
    }

    /** Returns a copy of the version in the history table that is visible at a revision, or null. */
    final @Nullable ByteBuffer past(byte[] key, long atRevision) {
        byte[] version = history().newestAt(key, atRevision);
        return version.length == 0 ? null : ByteBuffer.wrap(version);
    }

    Generations generations() {
        return generations;
    }

    /** Returns the history table. A transaction's result is valid until a key is next changed. */
    final History history() {
        return new History(backend(), generations());
    }

    /** Counts the keys in a range at a validated revision. */
    public long count(KeyRange range, long atRevision) {
        return KeyCount.of(this, range, atRevision);
    }

    /** Records the number of keys in the range that remains after a page of a list. */
    public final void rememberCount(KeyRange rest, long atRevision, long keys) {
        if (store != null) {
            store.pageCounts().add(new PageCounts.Count(rest, atRevision, keys));
        }
    }

    /** Returns the {@linkplain #rememberCount recorded} number of keys in a range, or -1 if it is unknown. */
    public final long knownCount(KeyRange range, long atRevision) {
        PageCounts.Count known = enclosingCount(range, atRevision);
        return known != null && Arrays.equals(known.range().from(), range.from()) ? known.keys() : -1;
    }

    final PageCounts.@Nullable Count enclosingCount(KeyRange range, long atRevision) {
        return store == null ? null : store.pageCounts().enclosing(range, atRevision);
    }

    /** Scans the keys in a range at a validated revision. */
    public KeyScan scan(KeyRange range, long atRevision) {
        return scan(range, atRevision, false, false);
    }

    /** Scans in either direction. If {@code once} is true, the scan does not fill the backend's cache. */
    public KeyScan scan(KeyRange range, long atRevision, boolean descending, boolean once) {
        if (range.isEmpty()) {
            return EmptyScan.INSTANCE;
        }
        if (!isHead(atRevision)) {
            return new HistoryScan(this, range, atRevision, descending, once);
        }
        return opened(
                descending
                        ? new DescendingScan(this, cursors(once), range, atRevision, true, _ -> true)
                        : new HeadScan(this, cursors(once).open(Tables.HEAD, range.from(), range.to())));
    }

    /**
     * Scans for a reader that needs no values, so any record may be an {@linkplain KvRecord outline}. The scan may step
     * over many deleted keys, and must not run on an event loop.
     */
    public final KeyScan outlines(KeyRange range, long atRevision, boolean descending, boolean once) {
        return hasIndex()
                ? new OutlineScan(this, range, atRevision, descending, once)
                : scan(range, atRevision, descending, once);
    }

    /** Scans the index. The scan ends early as soon as {@code mayStep} returns false. */
    final KeyScan scanIndex(KeyRange range, long atRevision, boolean descending, BooleanSupplier mayStep) {
        if (range.isEmpty()) {
            return EmptyScan.INSTANCE;
        }
        Cursors cursors = VersionIndex.cursors(backend());
        KeyRange rows = VersionIndex.rowsOf(range);
        return opened(
                descending
                        ? new DescendingScan(this, cursors, rows, atRevision, false, _ -> mayStep.getAsBoolean())
                        : new IndexScan(this, cursors.openHistory(rows), atRevision, mayStep));
    }

    final boolean hasIndex() {
        return store != null && store.index().isCompleteIn(backend());
    }

    /** Returns the record itself, or looks it up if it is an outline. The result is valid until the next lookup. */
    public final ByteBuffer withValue(ByteBuffer record) {
        if (!probe.read(record).lacksValue()) {
            return record;
        }
        long modRevision = probe.modRevision();
        ByteBuffer whole = madeAt(probe.key(), modRevision);
        if (whole == null || !whole.hasRemaining()) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, "a listed key has no version with revision " + modRevision);
        }
        return whole;
    }

    /** Scans a large range once, without filling the backend's cache. */
    public KeyScan sweep(KeyRange range, long atRevision) {
        return scan(range, atRevision, false, true);
    }

    /**
     * Opens the revision log after a revision, including a partly committed one. Without the upper bound, the backend
     * would pass all rows that were written after this view was opened.
     */
    final Cursor logAfter(long atRevision) {
        return backend().cursor(Tables.LOG, LogRow.lowerBound(atRevision + 1), LogRow.lowerBound(revision() + 2));
    }

    final Cursors cursors(boolean once) {
        return once ? backend()::sweep : backend()::cursor;
    }

    /** Returns cursors for a scan of a past revision. */
    final Cursors cursorsAt(long atRevision, boolean once) {
        return (table, from, to) -> table == Tables.HISTORY
                ? history().cursor(atRevision, from, to, once)
                : cursors(once).open(table, from, to);
    }

    /** Counts a scan that will call {@link #scanClosed}. */
    final KeyScan opened(KeyScan scan) {
        if (hold != null) {
            hold.enter();
        }
        openScans++;
        return scan;
    }

    /** Called once by each scan when it is closed. */
    final void scanClosed() {
        openScans--;
        if (hold != null) {
            hold.leave();
        }
    }

    /** Called by a scan before it reads, because the scan may have been opened before the view was refused. */
    final void requireNotRefused() {
        if (hold != null) {
            hold.requireOpen();
        }
    }

    /**
     * Subjects this view to the limits for clients. Scans may be open, but no other cursors. If the view is refused or
     * later revoked, reads fail with {@code BUSY}. The caller must close the view in any case.
     *
     * @return false if the view was refused
     */
    public final boolean holdForClient(ClientViews limits) {
        hold = limits.hold(openScans + 1, view::close);
        view = new RevocableView(view, hold);
        return hold.isOpen();
    }

    /** Like {@link #holdForClient}, for an unused view that watches read at their own pace. */
    public final boolean holdForWatches(ClientViews limits) {
        hold = limits.holdForWatches(view::close);
        view = new RevocableView(view, hold);
        return hold.isOpen();
    }

    /**
     * Reports that the client sets the pace from now on. Until then, a held view only waits for this member's threads,
     * and never counts as stalled. Called at most once.
     */
    public final void awaitClient() {
        if (hold != null) {
            hold.leave();
        }
    }

    /** Runs a task during which this held view cannot be revoked. Returns nothing if it has been revoked. */
    public final <T> Optional<T> useIfHeld(Function<StoreView, T> task) {
        ClientViews.Hold held = Objects.requireNonNull(hold);
        if (!held.tryEnter()) {
            return Optional.empty();
        }
        try {
            return Optional.of(task.apply(this));
        } finally {
            held.leave();
        }
    }

    /** Says whether a held view waits for its turn, during which it never counts as stalled. */
    public final void setQueued(boolean queued) {
        if (hold != null) {
            hold.setQueued(queued);
        }
    }

    /** Opens backend cursors, either cached or uncached. */
    interface Cursors {
        /** Opens a cursor, like {@link ReadView#cursor}. */
        Cursor open(Table table, byte @Nullable [] from, byte @Nullable [] to);

        /** Opens a cursor over the history of a range of keys. */
        default Cursor openHistory(KeyRange range) {
            byte[] to = range.to();
            return open(
                    Tables.HISTORY, HistoryKey.lowerBound(range.from()), to == null ? null : HistoryKey.lowerBound(to));
        }
    }

    @Override
    public void close() {
        backend().close();
    }

    private enum EmptyScan implements KeyScan {
        INSTANCE;

        @Override
        public boolean next() {
            return false;
        }

        @Override
        public ByteBuffer record() {
            throw new IllegalStateException("the scan is not positioned on a record");
        }

        @Override
        public void close() {}
    }
}
