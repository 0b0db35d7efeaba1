package dev.quoin.core.limit;

import com.google.protobuf.Message;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations with which a request counts against a client's rates. */
record Cost(int reads, int writes) {
    static final Cost NONE = new Cost(0, 0);

    private static final Cost READ = new Cost(1, 0);
    private static final Cost WRITE = new Cost(0, 1);

    /**
     * Returns the least cost of a request, or null if no rule applies to the method. An operator can therefore always
     * examine the cluster and remove a rule.
     */
    static @Nullable Cost of(EtcdMethods method) {
        return switch (method) {
            case KV_RANGE, KV_RANGE_STREAM, WATCH, LEASE_TIME_TO_LIVE, LEASE_LEASES -> READ;
            case ELECTION_LEADER, ELECTION_OBSERVE, MAINTENANCE_SNAPSHOT, MAINTENANCE_HASH, MAINTENANCE_HASH_KV -> READ;
            case KV_PUT, KV_DELETE_RANGE, KV_TXN, LEASE_GRANT, LEASE_REVOKE -> WRITE;
            case ELECTION_CAMPAIGN, ELECTION_PROCLAIM, ELECTION_RESIGN, LOCK_LOCK, LOCK_UNLOCK -> WRITE;
            case AUTHENTICATE, KV_COMPACT, MAINTENANCE_DEFRAGMENT -> WRITE;
            // A rate must not cost a client its leases. Only a block stops renewals.
            case LEASE_KEEP_ALIVE -> NONE;
            default -> null;
        };
    }

    /**
     * Returns the cost of a request whose method has this least cost. A transaction that writes if it succeeds may read
     * one key for free, as with {@code prev_kv}. A limit for lists therefore spares the updates of Kubernetes.
     */
    Cost forRequest(Message request) {
        if (!(request instanceof TxnRequest txn)) {
            return this;
        }
        Cost all = ofLargerBranch(txn, true);
        return writesOnSuccess(txn)
                ? new Cost(all.reads - 1, 1).max(ofLargerBranch(txn, false))
                : all.max(all.writes == 0 ? READ : NONE).max(TxnExecution.isReadOnly(txn) ? NONE : WRITE);
    }

    private static boolean writesOnSuccess(TxnRequest txn) {
        return txn.getSuccessList().stream()
                .anyMatch(op -> op.hasRequestTxn() ? writesOnSuccess(op.getRequestTxn()) : of(op, false).writes > 0);
    }

    private static Cost ofLargerBranch(TxnRequest txn, boolean countsGets) {
        Cost cost = of(txn.getSuccessList(), countsGets).max(of(txn.getFailureList(), countsGets));
        for (Compare compare : txn.getCompareList()) {
            cost = cost.plus(compare.getRangeEnd().isEmpty() ? NONE : READ);
        }
        return cost;
    }

    private static Cost of(List<RequestOp> branch, boolean countsGets) {
        return branch.stream().map(op -> of(op, countsGets)).reduce(NONE, Cost::plus);
    }

    private static Cost of(RequestOp op, boolean countsGets) {
        return switch (op.getRequestCase()) {
            case REQUEST_RANGE ->
                countsGets || !op.getRequestRange().getRangeEnd().isEmpty() ? READ : NONE;
            case REQUEST_PUT, REQUEST_DELETE_RANGE -> WRITE;
            case REQUEST_TXN -> ofLargerBranch(op.getRequestTxn(), countsGets);
            case REQUEST_NOT_SET -> NONE;
        };
    }

    private Cost plus(Cost other) {
        return new Cost(reads + other.reads, writes + other.writes);
    }

    private Cost max(Cost other) {
        return new Cost(Math.max(reads, other.reads), Math.max(writes, other.writes));
    }
}
