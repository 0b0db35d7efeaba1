package dev.quoin.core.limit;

import dev.quoin.core.kv.TxnExecution;
import dev.quoin.protocol.method.EtcdMethods;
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
     * Returns the least cost of a request, or null if no rule applies to the method. Rules cover only the methods that
     * applications use for their data. An operator can therefore always log in, examine the cluster and remove a rule.
     */
    static @Nullable Cost of(EtcdMethods method) {
        return switch (method) {
            case KV_RANGE, KV_RANGE_STREAM, WATCH, LEASE_TIME_TO_LIVE, LEASE_LEASES -> READ;
            case ELECTION_LEADER, ELECTION_OBSERVE -> READ;
            case KV_PUT, KV_DELETE_RANGE, KV_TXN, LEASE_GRANT, LEASE_REVOKE -> WRITE;
            case ELECTION_CAMPAIGN, ELECTION_PROCLAIM, ELECTION_RESIGN, LOCK_LOCK, LOCK_UNLOCK -> WRITE;
            // A rate must not cost a client its leases. Only a block stops renewals.
            case LEASE_KEEP_ALIVE -> NONE;
            default -> null;
        };
    }

    /**
     * Returns the cost of a transaction's larger branch. In a transaction that writes, reads of single keys are free,
     * so that a limit for lists does not slow down the updates of Kubernetes, which read the key if they fail.
     */
    static Cost of(TxnRequest txn) {
        boolean isReadOnly = TxnExecution.isReadOnly(txn);
        return ofLargerBranch(txn, isReadOnly).max(isReadOnly ? READ : WRITE);
    }

    private static Cost ofLargerBranch(TxnRequest txn, boolean countsGets) {
        return of(txn.getSuccessList(), countsGets).max(of(txn.getFailureList(), countsGets));
    }

    private static Cost of(List<RequestOp> branch, boolean countsGets) {
        Cost sum = NONE;
        for (RequestOp op : branch) {
            Cost cost = switch (op.getRequestCase()) {
                case REQUEST_RANGE ->
                    countsGets || !op.getRequestRange().getRangeEnd().isEmpty() ? READ : NONE;
                case REQUEST_PUT, REQUEST_DELETE_RANGE -> WRITE;
                case REQUEST_TXN -> ofLargerBranch(op.getRequestTxn(), countsGets);
                case REQUEST_NOT_SET -> NONE;
            };
            sum = new Cost(sum.reads + cost.reads, sum.writes + cost.writes);
        }
        return sum;
    }

    private Cost max(Cost other) {
        return new Cost(Math.max(reads, other.reads), Math.max(writes, other.writes));
    }
}
