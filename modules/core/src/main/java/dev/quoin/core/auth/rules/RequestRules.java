package dev.quoin.core.auth.rules;

import com.google.protobuf.ByteString;
import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.List;

/**
 * The permissions that each kind of request requires. All branches of a transaction are checked, including those that
 * will not run. The methods throw the same exceptions as those of {@link Access}, and run their checks in the same
 * order as etcd.
 */
public final class RequestRules {
    private RequestRules() {}

    /**
     * Authorizes a put. Requires write permission on the key. If the put names a lease, also requires write permission
     * on every key that is attached to the lease, because all those keys expire together. If {@code prevKv} is set,
     * also requires read permission on {@code key}.
     */
    public static void put(Access access, byte[] key, long lease, boolean prevKv, KeysOfLease keysOfLease) {
        access.requireWrite(key);
        lease(access, lease, keysOfLease);
        if (prevKv) {
            access.requireRead(key);
        }
    }

    /** Authorizes attaching to, renewing or revoking a lease. Requires write permission on every attached key. */
    public static void lease(Access access, long lease, KeysOfLease keysOfLease) {
        if (lease != 0 && !access.isAdmin()) {
            keysOfLease.forEach(lease, access::requireWrite);
        }
    }

    /**
     * Authorizes a delete. Requires write permission on the range. If {@code prevKv} is set, also requires read
     * permission.
     */
    public static void delete(Access access, DeleteRangeRequest deletion) {
        delete(access, range(deletion.getKey(), deletion.getRangeEnd()), deletion.getPrevKv());
    }

    /** Authorizes a delete whose range is already decoded. */
    public static void delete(Access access, KeyRange range, boolean prevKv) {
        access.requireWrite(range);
        if (prevKv) {
            access.requireRead(range);
        }
    }

    /**
     * Authorizes a transaction. Requires read permission on the compared keys, and authorizes every operation in both
     * branches, including nested transactions.
     */
    public static void txn(Access access, TxnRequest txn, KeysOfLease keysOfLease) {
        for (Compare compare : txn.getCompareList()) {
            access.requireRead(range(compare.getKey(), compare.getRangeEnd()));
        }
        operations(access, txn.getSuccessList(), keysOfLease);
        operations(access, txn.getFailureList(), keysOfLease);
    }

    private static void operations(Access access, List<RequestOp> operations, KeysOfLease keysOfLease) {
        for (RequestOp op : operations) {
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> {
                    RangeRequest read = op.getRequestRange();
                    access.requireRead(range(read.getKey(), read.getRangeEnd()));
                }
                case REQUEST_PUT -> {
                    PutRequest put = op.getRequestPut();
                    put(access, put.getKey().toByteArray(), put.getLease(), put.getPrevKv(), keysOfLease);
                }
                case REQUEST_DELETE_RANGE -> delete(access, op.getRequestDeleteRange());
                case REQUEST_TXN -> txn(access, op.getRequestTxn(), keysOfLease);
                case REQUEST_NOT_SET -> {
                    // An empty operation does nothing and is rejected elsewhere.
                }
            }
        }
    }

    private static KeyRange range(ByteString key, ByteString end) {
        return KeyRange.of(key.toByteArray(), end.toByteArray());
    }
}
