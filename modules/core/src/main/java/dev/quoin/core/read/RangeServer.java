package dev.quoin.core.read;

import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.CostedCall;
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

    /**
     * The states of a range. It ends when it has sent its response, has failed, or is cancelled. The transitions are:
     *
     * <pre>
     * INLINE         -> READING         it is long, and a slot, a view and a reader thread are available
     *                -> AWAITING_SLOTS  it lacks one of those, and a trial could not help
     *                -> TRIAL           it lacks one of those, and may be small or short, or needs a sort
     * TRIAL          -> AWAITING_SLOTS  it is not small
     * AWAITING_SLOTS -> READING         it has its slots and a view
     *                -> AWAITING_VIEW   it has its slots, but clients hold all views
     * AWAITING_VIEW  -> READING         it has its slots again, and a view
     * READING        -> MEASURING       the transport is not ready for more bytes
     * MEASURING      -> READING_WHOLE   the transport cannot send a response in pieces
     * </pre>
     */
    private enum State {
        /** Reads on the event loop, for a bounded number of keys. */
        INLINE,
        /** Queues for a brief read on a reader thread, which completes a small range and classifies any other. */
        TRIAL,
        /** Queues for slots. Holds no view, and will start over. */
        AWAITING_SLOTS,
        /** Has returned its slots, and queues for them again after a delay. Holds no view, and will start over. */
        AWAITING_VIEW,
        /** Reads slices into the response, on a reader thread. */
        READING,
        /** Only computes the size of the remaining records. A {@link PacedStream} then takes over and sends them. */
        MEASURING,
        /** Reads again from the start of the same view, without measuring. */
        READING_WHOLE
    }

    /**
     * One request. It has one owner at a time, and may start over on a newer view until it has sent something. The
     * owner must set the state before it hands the range to a queue.
     */
    private final class Range implements Runnable {
        private final Call call;
        private final RangeQuery query;
        private final long begun = times.begin();
        private @Nullable StoreView view;
        private @Nullable RangeRead read;
        private @Nullable Permit permit;
        private State state = State.INLINE;

        /** The queue and the slots of this range. Null until it leaves the event loop; a trial refines it. */
        private ReadQueues.@Nullable Turn turn;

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

            turn = queues.turnOf(query.range().single(), 0);
            permit = mayWait ? null : turn().queue().permits().tryAcquire(1);
            if (permit != null && opened.holdForClient(store.clientViews())) {
                state = State.READING;
                if (queues.readers.offer(this)) {
                    return;
                }
                state = State.INLINE;
            }
            boolean isLarge = !query.needsSort() && first.size() > ReadQueues.SMALL_BYTES;
            close();
            if (isLarge && (query.range().single() || !queues.isBusy())) {
                awaitSlots();
            } else {
                state = State.TRIAL;
                queues.trial(call, this);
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
            long sortBytes = RangeRead.sortBytes(opened, query);
            turn = queues.turnOf(query.range().single(), sortBytes);
            RangeRead brief = newRead(ByteBuffer::allocate);
            for (int i = 0; turn().slots() == 1 && i < TRIAL_STEPS && brief.size() <= ReadQueues.SMALL_BYTES; i++) {
                if (brief.step(RangeRead.SLICE_KEYS, ReadQueues.SMALL_BYTES, true)
                        && brief.size() <= ReadQueues.SMALL_BYTES) {
                    finish(brief);
                    return;
                }
            }
            brief.close();
            if (queues.mayPass(opened, List.of(query))) {
                turn = queues.turnOf(true, sortBytes);
            }
            close();
            awaitSlots();
        }

        private ReadQueues.Turn turn() {
            return Objects.requireNonNull(turn);
        }

        private void awaitSlots() {
            state = State.AWAITING_SLOTS;
            turn().await(call, this::granted);
        }

        private void granted(Permit granted) {
            permit = granted;
            run();
        }

        /** Continues on a reader thread. */
        @Override
        public void run() {
            try {
                switch (state) {
                    case TRIAL -> trial();
                    case AWAITING_SLOTS, AWAITING_VIEW -> startOver();
                    case READING, MEASURING, READING_WHOLE -> readSlices();
                    case INLINE -> throw new IllegalStateException("the event loop still owns the range");
                }
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
                failed();
            }
        }

        private void startOver() {
            if (!openView().holdForClient(store.clientViews()) && !call.isCancelled()) {
                close();
                state = State.AWAITING_VIEW;
                turn().awaitView(call, this::granted);
                return;
            }
            newRead(call::allocate);
            state = State.READING;
            readSlices();
        }

        private void readSlices() {
            RangeRead slices = Objects.requireNonNull(read);
            while (!CallResponses.closeIfCancelled(call)) {
                if (state == State.READING && !call.isReady()) {
                    state = State.MEASURING;
                    slices.measureRest();
                }
                boolean isComplete = slices.step(RangeRead.SLICE_KEYS, RangeRead.SLICE_BYTES, true);
                CostedCall.examined(call, slices.takeExamined());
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
                    state = State.READING_WHOLE;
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
            times.ended(call, query, begun, chunks.size());
            held.awaitClient();
            stream.begin(chunks);
            return true;
        }

        private void finish(RangeRead complete) {
            CostedCall.examined(call, complete.takeExamined());
            List<ByteBuffer> response = complete.finish();
            times.ended(call, query, begun, bytes(response));
            call.send(response);
            call.close(StatusCode.OK, "");
            close();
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
