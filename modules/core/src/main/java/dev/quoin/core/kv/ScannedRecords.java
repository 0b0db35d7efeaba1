package dev.quoin.core.kv;

import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The records of a range in ascending or descending key order. The scan stops soon after the limit. */
final class ScannedRecords implements RangeRecords {
    /** After the limit, keys are counted one by one for this many bytes, and then from the store's block counts. */
    private static final int COUNTED_BYTES = 32 << 10;

    /** The least that a key contributes to {@link #COUNTED_BYTES}. */
    private static final int KEY_BYTES = 512;

    private final StoreView view;
    private final RangeQuery query;
    private final long revision;
    private final long limit;
    private final boolean descending;
    private final boolean needsValues;
    private final KvRecord fields = new KvRecord();

    /** The keys that remained at the end of the last step. */
    private KeyRange rest;

    private @Nullable KeyScan scan;

    private boolean isOutlineScan;
    private boolean isSweep;
    private boolean ended;
    private long scannedBytes;
    private long visited;
    private long taken;
    private long countedBytes;
    private boolean more;
    private long count = -1;
    private @Nullable KeyRange nextPage;
    private @Nullable KeyRange marked;
    private long takenAtMark;

    /** Prepares the scan. If the query needs a sort, this is its input, in ascending order. */
    ScannedRecords(StoreView view, RangeQuery query, long revision, long limit, boolean needsValues) {
        this.view = view;
        this.query = query;
        this.revision = revision;
        this.limit = limit;
        this.needsValues = needsValues;
        this.descending = query.isDescending() && !query.needsSort();
        this.rest = query.range();
    }

    @Override
    public boolean advance(Step step, Consumer<ByteBuffer> sink) {
        if (wantsAnother()) {
            scanOn(step, sink);
        }
        if (wantsAnother() || (count < 0 && !ended && step.isOnLoop)) {
            return false;
        }
        pause();
        if (count < 0) {
            count = visited + (ended ? 0 : view.count(rest, revision));
        }
        if (nextPage != null && !ended) {
            view.rememberCount(nextPage, revision, count - taken);
        }
        return true;
    }

    private boolean wantsAnother() {
        return !ended
                && (taken < limit || (count < 0 && countedBytes < view.tuning().chunkBytes(COUNTED_BYTES)));
    }

    private void scanOn(Step step, Consumer<ByteBuffer> sink) {
        KeyScan open = scanFor(step);

        boolean on;
        if (query.isPlain()) {
            // The view allows no lookups during this call, and a plain list needs none.
            on = open.nextRecords(record -> visit(record, step, sink));
        } else {
            do {
                on = open.next();
            } while (on && visit(open.record(), step, sink));
        }
        ended = !on;
        if (on) {
            rest = rest.beyond(KvRecord.keyOf(open.record()), descending);
        }
    }

    private KeyScan scanFor(Step step) {
        boolean outlines = !step.isOnLoop && (!passesValues() || !query.bounds().isEverything());
        int sweepBytes = view.tuning().sweepBytes();
        boolean sweeps = sweepBytes > 0 && scannedBytes > sweepBytes;
        if (scan == null || outlines != isOutlineScan || sweeps != isSweep) {
            pause();
            isOutlineScan = outlines;
            isSweep = sweeps;
            scan = outlines
                    ? view.outlines(rest, revision, descending, sweeps)
                    : view.scan(rest, revision, descending, sweeps);
        }
        return scan;
    }

    /** Returns the fields of the record that the sink has just received. A filter may have parsed them already. */
    KvRecord fieldsOf(ByteBuffer record) {
        return needsValues || query.bounds().isEverything() ? fields.read(record) : fields;
    }

    private boolean passesValues() {
        return needsValues && marked == null;
    }

    private boolean visit(ByteBuffer record, Step step, Consumer<ByteBuffer> sink) {
        visited++;
        boolean admitted = query.bounds().admit(record, fields);
        ByteBuffer read = record;
        if (taken == limit) {
            more |= admitted;
            countedBytes += more ? Math.max(KEY_BYTES, record.remaining()) : 0;
        } else if (admitted) {
            if (++taken == limit && query.isPlain()) {
                endPage(record);
            }
            read = isOutlineScan && passesValues() ? view.withValue(record) : record;
            sink.accept(read);
        }
        scannedBytes += read.remaining();
        step.spend(read.remaining());
        return wantsAnother() && !step.isOver();
    }

    /** Takes the count from the previous page of the list, if this member has served it. */
    private void endPage(ByteBuffer last) {
        nextPage = rest.beyond(KvRecord.keyOf(last), false);
        long known = query.revision() > 0 ? view.knownCount(query.range(), revision) : -1;
        if (known > taken) {
            count = known;
            more = true;
        }
    }

    @Override
    public void mark() {
        marked = rest;
        takenAtMark = taken;
    }

    @Override
    public void rewind() {
        rest = Objects.requireNonNull(marked);
        taken = takenAtMark;
        marked = null;
        ended = false;
    }

    @Override
    public long count() {
        return count;
    }

    @Override
    public boolean hasMore() {
        return more;
    }

    @Override
    public void pause() {
        fields.forget();
        if (scan != null) {
            scan.close();
            scan = null;
        }
    }

    @Override
    public void release() {
        pause();
    }
}
