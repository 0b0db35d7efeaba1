package dev.quoin.core.server;

import dev.quoin.api.transport.Call;
import dev.quoin.core.answer.CallResponses;
import dev.quoin.core.answer.HeapBudget;
import dev.quoin.core.answer.RequestException;
import dev.quoin.core.answer.ResponseHeaders;
import dev.quoin.core.auth.rules.RequestRules;
import dev.quoin.core.kv.ResponseLimit;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.read.LoopViews;
import dev.quoin.core.read.Readers;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;

/** Serves read-only transactions from a view, without going through the log. */
public final class TxnReads {
    private final LoopViews views;
    private final ResponseHeaders headers;
    private final Authorizer authorizer;
    private final Readers readers;
    private final HeapBudget heap;

    /**
     * Creates the handler.
     *
     * @param heap the budget for responses while they are built
     */
    public TxnReads(LocalState state, Authorizer authorizer, Readers readers, HeapBudget heap) {
        this.readers = readers;
        this.views = state.views();
        this.headers = state.headers();
        this.authorizer = authorizer;
        this.heap = heap;
    }

    /** Called on the call's event loop. A transaction that scans ranges continues on a reader thread. */
    void serve(Call call, TxnRequest txn) {
        StoreView view = views.current(call.loop());
        if (authorizer.isEnabled()) {
            RequestRules.txn(authorizer.authentication().access(call), txn, authorizer.keysOfLease(call));
        }
        if (TxnExecution.readsSingleKeys(txn)) {
            respond(call, txn, view);
            return;
        }
        views.detach(view);
        boolean accepted = readers.offer(() -> {
            try (view) {
                respond(call, txn, view);
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
            }
        });
        if (!accepted) {
            view.close();
            CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    private void respond(Call call, TxnRequest txn, StoreView view) {
        byte[] response;
        try (ResponseLimit limit = new ResponseLimit(heap, true)) {
            response = TxnExecution.reading(view, txn, limit).run(headers::encode);
            if (limit.omitsRecords()) {
                throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
        }
        call.complete(ByteBuffer.wrap(response));
    }
}
