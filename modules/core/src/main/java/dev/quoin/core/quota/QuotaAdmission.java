package dev.quoin.core.quota;

import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.propose.Waiter;
import dev.quoin.core.response.Outcome;
import dev.quoin.core.store.Store;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Proposes a write if it fits into the quotas of all of its keys, and otherwise fails its call. Called on the call's
 * event loop, after authorization, so that a client cannot use up the quota of a prefix that it may not write to.
 *
 * <p>One lock guards all quotas, so a write reserves from all of its quotas or from none. A write whose keys have no
 * quota does not take the lock.
 */
public final class QuotaAdmission {
    private final PrefixQuotas quotas;
    private final Store store;
    private final Proposer proposer;
    private final PacedRejections rejections;
    private final Clock clock;

    public QuotaAdmission(
            PrefixQuotas quotas, Store store, Proposer proposer, PacedRejections rejections, Clock clock) {
        this.quotas = quotas;
        this.store = store;
        this.proposer = proposer;
        this.rejections = rejections;
        this.clock = clock;
    }

    /** Proposes or rejects a put. The waiter is called only if the put is proposed. */
    public void put(Call call, Proposal put, Waiter waiter) {
        if (quotas.active().isEmpty()) {
            proposer.propose(put, waiter);
        } else {
            admit(call, estimator().of(put.request()), put, waiter);
        }
    }

    /** Proposes or rejects a transaction. The waiter is called only if the transaction is proposed. */
    public void txn(Call call, TxnRequest decoded, Proposal txn, Waiter waiter) {
        if (quotas.active().isEmpty()) {
            proposer.propose(txn, waiter);
        } else {
            admit(call, estimator().of(decoded), txn, waiter);
        }
    }

    private DemandEstimator estimator() {
        return new DemandEstimator(quotas.active(), store);
    }

    private void admit(Call call, Map<PrefixQuota, Demand> demands, Proposal proposal, Waiter waiter) {
        if (demands.isEmpty()) {
            proposer.propose(proposal, waiter);
            return;
        }
        EtcdError error = reserve(demands);
        if (error == null) {
            proposer.propose(proposal, new Reservation(demands, waiter));
        } else {
            rejections.reject(call, error);
        }
    }

    /** Reserves all demands and returns null, or reserves none and returns the error. */
    private synchronized @Nullable EtcdError reserve(Map<PrefixQuota, Demand> demands) {
        long now = clock.nanoTime();
        for (Map.Entry<PrefixQuota, Demand> each : demands.entrySet()) {
            EtcdError error = each.getKey().check(each.getValue(), now);
            if (error != null) {
                return error;
            }
        }
        demands.forEach(PrefixQuota::reserve);
        return null;
    }

    private synchronized void release(Map<PrefixQuota, Demand> demands) {
        demands.forEach(PrefixQuota::release);
    }

    /** Releases a write's reservations before its client gets the outcome, and can send the next write. */
    private final class Reservation implements Waiter {
        private final Map<PrefixQuota, Demand> demands;
        private final Waiter waiter;

        Reservation(Map<PrefixQuota, Demand> demands, Waiter waiter) {
            this.demands = demands;
            this.waiter = waiter;
        }

        @Override
        public void done(Outcome outcome) {
            release(demands);
            waiter.done(outcome);
        }

        @Override
        public @Nullable HeldRequest hold(ByteBuffer request) {
            return waiter.hold(request);
        }

        @Override
        public boolean isCancelled() {
            return waiter.isCancelled();
        }
    }
}
