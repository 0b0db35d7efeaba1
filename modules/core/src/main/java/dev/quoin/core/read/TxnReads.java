package dev.quoin.core.read;

import dev.quoin.api.host.Clock;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.kv.Leases;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.kv.ResponseLimit;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.kv.TxnScans;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves read-only transactions from a view, without going through the log. A small response is built on the heap, and
 * a large one is streamed.
 */
public final class TxnReads {

    private final Store store;
    private final ResponseHeaders headers;
    private final BiConsumer<Call, TxnRequest> permissions;
    private final ReadQueues queues;
    private final Clock clock;
    private final Leases leases;

    /**
     * Creates the handler.
     *
     * @param permissions throws if the caller may not run a transaction
     */
    public TxnReads(
            LocalState state, BiConsumer<Call, TxnRequest> permissions, ReadQueues queues, Clock clock, Leases leases) {
        this.leases = leases;
        this.clock = clock;
        this.queues = queues;
        this.store = state.store();
        this.headers = state.headers();
        this.permissions = permissions;
    }

    /**
     * Serves a transaction. Called on the call's event loop. A transaction that scans ranges continues on a reader
     * thread.
     *
     * @param scans the scans that need a trial run, or null
     */
    public void serve(Call call, TxnRequest txn, @Nullable TxnScans scans) {
        if (scans == null && TxnExecution.readsSingleKeys(txn)) {
            trial(call, txn, null);
        } else {
            queues.trial(call, () -> trial(call, txn, scans));
        }
    }

    /** Responds if the response is small, and otherwise queues the transaction to start over. */
    private void trial(Call call, TxnRequest txn, @Nullable TxnScans scans) {
        ReadQueues.Turn turn;
        try (StoreView view = store.openView()) {
            permissions.accept(call, txn);
            if (scans != null) {
                scans.requireWithinLimit(view, clock, call::isCancelled);
            }
            if (CallResponses.closeIfCancelled(call) || respond(call, txn, view, ReadQueues.SMALL_BYTES)) {
                return;
            }
            turn = queues.turnOf(
                    TxnExecution.readsSingleKeys(txn)
                            || (queues.isBusy()
                                    && queues.mayPass(
                                            view,
                                            TxnExecution.reads(view, txn, headers::encode)
                                                    .ranges())),
                    Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                            .mapToLong(op -> RangeRead.sortBytes(view, RangeQuery.of(op.getRequestRange())))
                            .max()
                            .orElse(0));
        }
        turn.await(call, permit -> new Slices(call, txn, turn, permit).run());
    }

    /**
     * Runs the trial of a transaction that writes. Called on the call's event loop.
     *
     * @param admitted runs on that loop unless the call has failed; an exception fails the call
     */
    public void admit(Call call, TxnScans scans, Runnable admitted) {
        onReader(call, view -> scans.requireWithinLimit(view, clock, call::isCancelled), admitted);
    }

    /**
     * Fails a transaction that writes if it would read an unavailable revision. Called on the call's event loop, after
     * a read barrier, so the failure is linearizable.
     *
     * <p>Such a transaction must not reach the log: etcd 3.5 and 3.6 skip its top-level ranges, and apply its writes.
     * The versions of the peers do not matter, because a member that is rolled back to etcd later replays the entry.
     *
     * @param alarms throws the error of an active alarm, which takes precedence as it does when an entry is applied
     * @param admitted runs on that loop unless the call has failed; an exception fails the call
     */
    public void admitRevisions(Call call, TxnRequest txn, BiConsumer<StoreView, TxnRequest> alarms, Runnable admitted) {
        boolean available;
        try (StoreView view = store.openView()) {
            available = TxnExecution.hasRevisions(view, txn);
            if (!available) {
                alarms.accept(view, txn);
            }
        }
        if (available) {
            admitted.run();
        } else {
            // The error reveals the outcome of the comparisons, so the caller needs its permissions now.
            permissions.accept(call, txn);
            onReader(call, view -> TxnExecution.dryRun(view, leases, txn), admitted);
        }
    }

    private void onReader(Call call, Consumer<StoreView> check, Runnable admitted) {
        queues.trial(call, () -> {
            try (StoreView view = store.openView()) {
                check.accept(view);
            }
            call.loop().execute(LinearizableReads.guarded(call, admitted));
        });
    }

    /** Builds the response on the heap and sends it. Returns false if it exceeds {@code maxBytes} or the budget. */
    private boolean respond(Call call, TxnRequest txn, StoreView view, long maxBytes) {
        byte[] response;
        try (ResponseLimit limit = new ResponseLimit(queues.heap, true, maxBytes)) {
            TxnExecution execution = TxnExecution.reading(view, txn, limit);
            response = execution.run(headers::encode);
            if (limit.omitsRecords()) {
                return false;
            }
            CostedCall.examined(call, execution.examinedKeys());
        }
        call.complete(ByteBuffer.wrap(response));
        return true;
    }

    /** Runs a transaction on the reader threads, and owns its view until the response is streamed. */
    private final class Slices implements Runnable {
        private final Call call;
        private final TxnRequest txn;
        private final StoreView view = store.openView();
        private final ReadQueues.Turn turn;
        private final Permit permit;
        private @Nullable MeasuredTxn large;

        Slices(Call call, TxnRequest txn, ReadQueues.Turn turn, Permit permit) {
            this.call = call;
            this.txn = txn;
            this.turn = turn;
            this.permit = permit;
        }

        @Override
        public void run() {
            try {
                if (!call.isCancelled() && continuesElsewhere()) {
                    return;
                }
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
            }
            if (large != null) {
                large.close();
            } else {
                CallResponses.closeIfCancelled(call);
                view.close();
            }
            permit.close();
        }

        /** Returns true if another slice or the stream has taken over the view and the permit. */
        private boolean continuesElsewhere() {
            MeasuredTxn response = large;
            if (response == null) {
                permissions.accept(call, txn);
                if (!view.holdForClient(store.clientViews())) {
                    permit.close();
                    turn.awaitView(call, next -> new Slices(call, txn, turn, next).run());
                    return true;
                }
                TxnExecution.Reads reads = TxnExecution.reads(view, txn, headers::encode);
                response = new MeasuredTxn(call, view, reads.head(), reads.ranges(), queues.heap);
                large = response;
            }
            while (!response.measure()) {
                if (call.isCancelled()) {
                    return false;
                } else if (queues.readers.othersWait() && queues.readers.offer(this)) {
                    return true;
                }
            }
            if (response.sendWhole()) {
                return false;
            }
            PacedStream stream = turn.stream(call, permit);
            if (call.sendInPieces(response.size(), stream)) {
                view.awaitClient();
                stream.begin(response);
                return true;
            }
            response.shrink();
            if (respond(call, txn, view, Long.MAX_VALUE)) {
                return false;
            }
            throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }
}
