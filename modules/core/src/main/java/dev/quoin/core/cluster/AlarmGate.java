package dev.quoin.core.cluster;

import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;

/**
 * Rejects requests while an alarm is active. If any member has a NOSPACE alarm, requests that add data are rejected.
 * During a CORRUPT alarm, all changes to keys and leases are rejected. Alarms are replicated state, so all members
 * reject the same requests. Used by the apply thread.
 */
public final class AlarmGate {
    private boolean noSpace;
    private boolean corrupt;

    private AlarmGate() {}

    /** Creates a gate from the alarms in the store. */
    public static AlarmGate of(Store store) {
        AlarmGate capacity = new AlarmGate();
        try (StoreView view = store.openView()) {
            capacity.reload(view);
        }
        return capacity;
    }

    /** Throws the error with which the alarms in a view would reject a transaction that writes. Thread-safe. */
    public static void requireOpen(StoreView view, TxnRequest request) {
        AlarmGate gate = new AlarmGate();
        gate.reload(view);
        gate.requireNotCorrupt();
        gate.requireSpaceFor(request);
    }

    /** Reloads the alarms after they have changed. */
    public void reload(StoreView view) {
        noSpace = !Alarms.list(view.backend(), AlarmType.NOSPACE).isEmpty();
        corrupt = !Alarms.list(view.backend(), AlarmType.CORRUPT).isEmpty();
    }

    public void requireNotCorrupt() {
        if (corrupt) {
            throw new RequestException(EtcdError.CORRUPT);
        }
    }

    public void requireSpace() {
        if (noSpace) {
            throw new RequestException(EtcdError.NO_SPACE);
        }
    }

    public void requireSpaceFor(TxnRequest request) {
        if (noSpace && adds(request)) {
            throw new RequestException(EtcdError.NO_SPACE);
        }
    }

    /** Returns true if any branch of a transaction contains a put. */
    public static boolean adds(TxnRequest request) {
        return request.getSuccessList().stream().anyMatch(AlarmGate::adds)
                || request.getFailureList().stream().anyMatch(AlarmGate::adds);
    }

    private static boolean adds(RequestOp op) {
        return op.hasRequestPut() || op.hasRequestTxn() && adds(op.getRequestTxn());
    }
}
