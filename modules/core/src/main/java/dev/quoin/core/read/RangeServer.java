package dev.quoin.core.read;

import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.kv.KvCounts;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serves range requests. A short range completes on the event loop that received it. A long range continues in slices
 * on a reader thread, so that it blocks neither the loop nor other long ranges. If the transport runs low on memory,
 * the remaining records are scanned only to compute the response size. Those records are then read again as the client
 * consumes the response.
 */
public final class RangeServer {
    /** The maximum number of bytes that an event loop reads for one range. */
    private static final long LOOP_BYTES = 256 << 10;

    private static final int TRIAL_STEPS = 4;

    private final Store store;
    private final Tuning tuning;
    private final ReadQueues queues;
    private final ResponseHeaders headers;
    private final KvCounts counts;
    private final ReadRules rules;
    private final RangeTimes times;

    /** Creates a server that continues long ranges through {@code queues}. */
    public RangeServer(LocalState state, ReadQueues queues, KvCounts counts, ReadRules rules, RangeTimes times) {
        this.store = state.store();
        this.tuning = state.tuning();
        this.headers = state.headers();
        this.queues = queues;
        this.counts = counts;
        this.rules = rules;
        this.times = times;
    }

    /**
     * Serves a range on the call's event loop. If the revision is unavailable or access is denied, throws an exception
     * with the error for the client. Permissions are checked after the view is opened, so that the check never uses
     * permissions that are older than the view.
     */
    public void serve(Call call, RangeQuery query) {
        counts.ranges.increment();
        Range range = new Range(call, query);
        try {
            range.begin();
        } catch (RuntimeException e) {
            range.failed();
            throw e;
        }
    }

    private static int bytes(List<ByteBuffer> parts) {
        int bytes = 0;
        for (int i = 0; i < parts.size(); i++) {
            bytes += parts.get(i).remaining();
        }
        return bytes;
    }

    /** One request. It has one owner at a time, and may start over on a newer view until it has sent something. */
    private final class Range implements Runnable {
        private final Call call;
        private final RangeQuery query;
        private final long begun = times.begin();
        private @Nullable StoreView view;
        private @Nullable RangeRead read;
        private @Nullable Permit permit;
        private long sortBytes;
        private boolean isShort;
        private boolean takesPieces = true;

        Range(Call call, RangeQuery query) {
            this.call = call;
            this.query = query;
        }

        void begin() {
            // A transport reclaims its buffers only when the call ends, so a read that may have to wait takes none.
            boolean mayWait =
                    !call.isReady() || query.needsSort() || (!query.range().single() && queues.isBusy());
            StoreView opened = openView();
            RangeRead first = newRead(mayWait ? ByteBuffer::allocate : call::allocate);
            // A scan at a past revision has to step over deleted keys, so it can do a lot of work for few keys.
            boolean isBounded = query.range().single() || opened.isHead(opened.checkRevision(query.revision()));
            if (isBounded
                    && tuning.loopKeys() > 0
                    && first.step(tuning.loopKeys(), mayWait ? ReadQueues.SMALL_BYTES : LOOP_BYTES, false)
                    && (!mayWait || first.size() <= ReadQueues.SMALL_BYTES)) {
                finish(first);
                return;
            }

            permit = mayWait ? null : turn().queue().permits().tryAcquire(1);
            if (permit != null && opened.holdForClient(store.clientViews()) && queues.readers.offer(this)) {
                return;
            }
            boolean isLarge = !query.needsSort() && first.size() > ReadQueues.SMALL_BYTES;
            close();
            if (isLarge && (query.range().single() || !queues.isBusy())) {
                awaitSlots();
            } else {
                queues.trial(call, () -> guarded(this::trial));
            }
        }

        private StoreView openView() {
            StoreView opened = store.openView();
            view = opened;
            rules.requireRead(call, query.range());
            return opened;
        }

        private RangeRead newRead(IntFunction<ByteBuffer> allocator) {
            StoreView opened = Objects.requireNonNull(view);
            read = new RangeRead(opened, query, headers.encode(opened.revision()), allocator, queues.heap);
            return read;
        }

        private void trial() {
            StoreView opened = openView();
            sortBytes = RangeRead.sortBytes(opened, query);
            RangeRead brief = newRead(ByteBuffer::allocate);
            for (int i = 0; turn().slots() == 1 && i < TRIAL_STEPS && brief.size() <= ReadQueues.SMALL_BYTES; i++) {
                if (brief.step(RangeRead.SLICE_KEYS, ReadQueues.SMALL_BYTES, true)
                        && brief.size() <= ReadQueues.SMALL_BYTES) {
                    finish(brief);
                    return;
                }
            }
            brief.close();
            isShort = queues.mayPass(opened, List.of(query));
            close();
            awaitSlots();
        }

        private ReadQueues.Turn turn() {
            return queues.turnOf(isShort || query.range().single(), sortBytes);
        }

        private void awaitSlots() {
            turn().await(call, this::granted);
        }

        private void granted(Permit granted) {
            permit = granted;
            run();
        }

        @Override
        public void run() {
            guarded(this::readSlices);
        }

        private void readSlices() {
            RangeRead slices = read;
            if (slices == null) {
                if (!openView().holdForClient(store.clientViews()) && !call.isCancelled()) {
                    close();
                    turn().awaitView(call, this::granted);
                    return;
                }
                slices = newRead(call::allocate);
            }
            while (!CallResponses.closeIfCancelled(call)) {
                if (takesPieces && !call.isReady()) {
                    slices.measureRest();
                }
                boolean isComplete = slices.step(RangeRead.SLICE_KEYS, RangeRead.SLICE_BYTES, true);
                RangeRead.requireWithinMessageLimit(slices.size());
                if (!isComplete) {
                    if (queues.readers.othersWait() && queues.readers.offer(this)) {
                        return;
                    }
                } else if (slices.measured() == 0) {
                    finish(slices);
                    return;
                } else if (sendMeasured(slices)) {
                    return;
                } else {
                    // The transport takes only whole responses, and refuses this one itself if it has no memory.
                    takesPieces = false;
                    slices.close();
                    slices = newRead(call::allocate);
                }
            }
            close();
        }

        /** Returns true if a stream has taken over the view, the read and the permit. */
        private boolean sendMeasured(RangeRead measured) {
            StoreView held = Objects.requireNonNull(view);
            MeasuredRange chunks = new MeasuredRange(call, query, held, measured);
            PacedStream stream = turn().stream(call, permit);
            if (!call.sendInPieces(chunks.size(), stream)) {
                return false;
            }
            times.ended(query, begun, chunks.size());
            held.awaitClient();
            stream.begin(chunks);
            return true;
        }

        private void finish(RangeRead complete) {
            List<ByteBuffer> response = complete.finish();
            times.ended(query, begun, bytes(response));
            call.send(response);
            call.close(StatusCode.OK, "");
            close();
        }

        private void guarded(Runnable work) {
            try {
                work.run();
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
                failed();
            }
        }

        void failed() {
            times.failed(begun);
            close();
        }

        private void close() {
            try (Permit _ = permit;
                    StoreView _ = view;
                    RangeRead _ = read) {
                permit = null;
                view = null;
                read = null;
            }
        }
    }
}
