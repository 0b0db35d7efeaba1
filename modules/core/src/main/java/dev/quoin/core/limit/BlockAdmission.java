package dev.quoin.core.limit;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Rejects the unary calls of a blocked client, except those with which it leaves a lock or an election. Its session
 * resumes its renewals after a short block, so a key that it could not delete would block other clients indefinitely.
 *
 * <p>A key belongs to a lock if its last segment names an existing lease. The admitted calls wait as long as the
 * rejected ones, so that a client cannot flood with them. Thread-safe.
 */
final class BlockAdmission {
    private final Store store;
    private final ClientLimits limits;
    private final Delays delays;
    private final int maxTxnOps;

    BlockAdmission(Store store, ClientLimits limits, Delays delays, int maxTxnOps) {
        this.store = store;
        this.limits = limits;
        this.delays = delays;
        this.maxTxnOps = maxTxnOps;
    }

    /** Called on the call's event loop. */
    void admit(EtcdMethods method, Call call, ByteBuffer request, List<ClientLimit> rules, UnaryHandler next) {
        boolean isRead = method == EtcdMethods.KV_RANGE && Releases.includes(method, request);
        long lease = Releases.leaseOfDeletedKey(method, request, maxTxnOps);
        if (!isRead && lease == Releases.NO_LEASE) {
            delays.reject(call, rules, Refusal.BLOCKED);
            return;
        }
        Delays.Held held = delays.hold(rules, request);
        if (held == null) {
            // A flood has used up the memory for waiting. The client's locks must not depend on that.
            finish(isRead || exists(lease), call, request, rules, next);
            return;
        }
        limits.agent().schedule(Math.min(Delays.ERROR_DELAY_NANOS, delays.maxWaitNanos(call)), () -> {
            boolean isAdmitted = isRead || exists(lease);
            call.loop().execute(() -> finish(isAdmitted, call, held.release(), rules, next));
        });
    }

    private boolean exists(long lease) {
        try (StoreView view = store.openView()) {
            return LeaseTable.exists(view, lease);
        } catch (StorageException e) {
            // An exception would make the member exit.
            return false;
        }
    }

    private void finish(boolean isAdmitted, Call call, ByteBuffer request, List<ClientLimit> rules, UnaryHandler next) {
        if (CallResponses.closeIfCancelled(call)) {
            return;
        }
        if (!isAdmitted) {
            limits.countRejected(rules);
            Refusal.BLOCKED.fail(call);
            return;
        }
        try {
            next.handle(call, request);
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
    }
}
