package dev.quoin.core.quota;

import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.List;

/**
 * Reserves the keys of client limits for the root role. Otherwise a tenant with a wide range could block other users,
 * or remove its own limit. Only the member that receives a request checks this, because the state machine must give the
 * same results as etcd's. Each method throws if the request is not permitted. Thread-safe.
 */
public final class LimitKeys {
    private final ClientLimits limits;

    public LimitKeys(ClientLimits limits) {
        this.limits = limits;
    }

    public void put(Access access, byte[] key) {
        if (StoredLimits.isRuleKey(key)) {
            requireAdmin(access);
        }
    }

    /** Permits a range without a rule in force, so that a deletion of all keys usually works as in etcd. */
    public void delete(Access access, DeleteRangeRequest deletion) {
        if (limits.isEmpty() && limits.recentKeys().isEmpty()) {
            return;
        }
        KeyRange range = KeyRange.of(
                deletion.getKey().toByteArray(), deletion.getRangeEnd().toByteArray());
        if (limits.recentKeys().anyIn(range)) {
            requireAdmin(access);
        }
        for (LimitRule rule :
                limits.isEmpty() ? List.<LimitRule>of() : limits.stored().rules()) {
            if (range.contains(StoredLimits.key(rule).toByteArray())) {
                requireAdmin(access);
            }
        }
    }

    public void txn(Access access, TxnRequest txn) {
        if (!access.isAdmin()) {
            operations(access, txn.getSuccessList());
            operations(access, txn.getFailureList());
        }
    }

    private void operations(Access access, List<RequestOp> operations) {
        for (RequestOp op : operations) {
            if (op.hasRequestPut()) {
                put(access, op.getRequestPut().getKey().toByteArray());
            } else if (op.hasRequestDeleteRange()) {
                delete(access, op.getRequestDeleteRange());
            } else if (op.hasRequestTxn()) {
                txn(access, op.getRequestTxn());
            }
        }
    }

    private static void requireAdmin(Access access) {
        if (!access.isAdmin()) {
            throw new RequestException(
                    EtcdError.PERMISSION_DENIED,
                    EtcdError.PERMISSION_DENIED.text() + ": only the root role may change the keys under "
                            + StoredLimits.KEY_PREFIX);
        }
    }
}
