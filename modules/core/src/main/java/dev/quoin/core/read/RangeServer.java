package dev.quoin.core.read;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.kv.KvCounts;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Serves range requests. A short range completes on the event loop that received it. A long range continues in slices
 * on a reader thread, so that it blocks neither the loop nor other long ranges. If the transport runs low on memory,
 * the remaining records are scanned only to compute the response size. Those records are then read again as the client
 * consumes the response.
 */
public final class RangeServer {
    /** The maximum number of bytes that an event loop reads for one range. */
    private static final long LOOP_BYTES = 256 << 10;

    static final int SLICE_KEYS = 4096;
    /** Small enough that a range notices in time that the transport is low on memory. */
    static final long SLICE_BYTES = 1 << 20;

    private final Store store;
    private final Tuning tuning;
    private final Readers readers;
    private final ResponseHeaders headers;
    private final KvCounts counts;
    private final ReadRules rules;
    private final RangeTimes times;
    private final HeapBudget heap;

    /** Creates a server that continues long ranges on {@code readers}. */
    public RangeServer(
            LocalState state, Readers readers, KvCounts counts, ReadRules rules, RangeTimes times, HeapBudget heap) {
        this.store = state.store();
        this.tuning = state.tuning();
        this.headers = state.headers();
        this.readers = readers;
        this.counts = counts;
        this.rules = rules;
        this.times = times;
        this.heap = heap;
    }

    /**
     * Serves a range on the call's event loop. If the revision is unavailable or access is denied, throws an exception
     * with the error for the client. Permissions are checked after the view is opened, so that the check never uses
     * permissions that are older than the view.
     */
    public void serve(Call call, RangeQuery query) {
        counts.ranges.increment();
        long begun = times.begin();
        try {
            serve(call, query, begun);
        } catch (RuntimeException e) {
            times.failed(begun);
            throw e;
        }
    }

    private void serve(Call call, RangeQuery query, long begun) {
        StoreView view = store.openView();
        boolean isHandedOver = false;
        try {
            rules.requireRead(call, query.range());
            RangeRead read = new RangeRead(view, query, headers.encode(view.revision()), call::allocate, heap);
            // A scan at a past revision has to step over deleted keys, so it can do a lot of work even if it returns
            // few keys.
            boolean isBounded = query.range().single() || view.isHead(view.checkRevision(query.revision()));
            if (isBounded && tuning.loopKeys() > 0 && stepOnLoop(read)) {
                finish(call, query, read, begun);
                return;
            }
            view.holdForClient(store.clientViews());
            Slices slices = new Slices(call, query, view, read, begun);
            isHandedOver = true;
            if (!readers.offer(slices)) {
                slices.close();
                CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
        } finally {
            if (!isHandedOver) {
                view.close();
            }
        }
    }

    private boolean stepOnLoop(RangeRead read) {
        try {
            return read.step(tuning.loopKeys(), LOOP_BYTES, false);
        } catch (RuntimeException e) {
            // Close the read, or its share of the heap budget would leak.
            read.close();
            throw e;
        }
    }

    private void finish(Call call, RangeQuery query, RangeRead read, long begun) {
        try (read) {
            List<ByteBuffer> response = read.finish();
            times.ended(query, begun, bytes(response));
            call.send(response);
            call.close(StatusCode.OK, "");
        }
    }

    private static int bytes(List<ByteBuffer> parts) {
        int bytes = 0;
        for (int i = 0; i < parts.size(); i++) {
            bytes += parts.get(i).remaining();
        }
        return bytes;
    }

    /** Reads the rest of a long range, one slice at a time. */
    private final class Slices implements Runnable {
        private final Call call;
        private final RangeQuery query;
        private final StoreView view;
        private final RangeRead read;
        private final long begun;

        Slices(Call call, RangeQuery query, StoreView view, RangeRead read, long begun) {
            this.call = call;
            this.query = query;
            this.begun = begun;
            this.view = view;
            this.read = read;
        }

        @Override
        public void run() {
            try {
                while (!call.isCancelled()) {
                    if (!call.isReady()) {
                        read.measureRest();
                    } else if (tuning.sweepBytes() > 0 && read.size() > tuning.sweepBytes()) {
                        read.sweepRest();
                    }
                    if (read.step(SLICE_KEYS, SLICE_BYTES, true)) {
                        if (read.measured() > 0) {
                            sendMeasured();
                            return;
                        }
                        finish(call, query, read, begun);
                        break;
                    }
                    RangeRead.requireWithinMessageLimit(read.size());
                    if (readers.othersWait() && readers.offer(this)) {
                        return;
                    }
                }
                CallResponses.closeIfCancelled(call);
            } catch (RuntimeException e) {
                times.failed(begun);
                CallResponses.fail(call, e);
            }
            close();
        }

        private void sendMeasured() {
            RangeRead.requireWithinMessageLimit(read.size());
            MeasuredRange chunks = new MeasuredRange(call, query, view, read);
            PacedStream stream = new PacedStream(call, readers);
            if (!call.sendInPieces(chunks.size(), stream)) {
                throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
            times.ended(query, begun, chunks.size());
            view.awaitClient();
            stream.begin(chunks);
        }

        void close() {
            read.close();
            view.close();
        }
    }
}
