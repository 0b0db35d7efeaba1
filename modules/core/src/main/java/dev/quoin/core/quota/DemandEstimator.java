package dev.quoin.core.quota;

import com.google.protobuf.ByteString;
import dev.quoin.core.kv.PutCommand;
import dev.quoin.core.store.PrefixUsage;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the {@link Demand} of one request on each quota. Comparisons are evaluated only when a transaction is
 * applied, so the larger branch counts. Deletions free no bytes until they are compacted. Used by the request's event
 * loop.
 */
final class DemandEstimator {
    /** Bounds the time that one transaction blocks the event loop. Its further keys count as new. */
    private static final int MAX_LOOKUPS = 256;

    private static final int MISSING = -1;

    private final List<PrefixQuota> quotas;
    private final Store store;
    private final Map<ByteBuffer, Integer> lookups = new HashMap<>();

    DemandEstimator(List<PrefixQuota> quotas, Store store) {
        this.quotas = quotas;
        this.store = store;
    }

    /** Returns the demands of an encoded put. */
    Map<PrefixQuota, Demand> of(ByteBuffer request) {
        PutCommand put = new PutCommand().read(request);
        Map<PrefixQuota, Demand> demands = new LinkedHashMap<>();
        add(put.key(), request.remaining() - put.key().length, put.ignoreValue(), demands);
        return demands;
    }

    Map<PrefixQuota, Demand> of(TxnRequest txn) {
        Map<PrefixQuota, Demand> demands = ofLargerBranch(txn);
        demands.replaceAll((quota, demand) ->
                quota.rule().getMaxBytes() > 0 && KubernetesDeletion.matches(txn) ? demand.asDeletion() : demand);
        return demands;
    }

    private Map<PrefixQuota, Demand> ofLargerBranch(TxnRequest txn) {
        Map<PrefixQuota, Demand> demands = of(txn.getSuccessList());
        of(txn.getFailureList()).forEach((quota, demand) -> demands.merge(quota, demand, Demand::max));
        return demands;
    }

    private Map<PrefixQuota, Demand> of(List<RequestOp> branch) {
        Map<PrefixQuota, Demand> demands = new LinkedHashMap<>();
        for (RequestOp op : branch) {
            if (op.hasRequestPut()) {
                PutRequest put = op.getRequestPut();
                add(put.getKey().toByteArray(), put.getValue().size(), put.getIgnoreValue(), demands);
            } else if (op.hasRequestTxn()) {
                ofLargerBranch(op.getRequestTxn())
                        .forEach((quota, demand) -> demands.merge(quota, demand, Demand::plus));
            }
        }
        demands.replaceAll(
                (quota, demand) -> demand.keys() == 0 ? demand : demand.withDeletedKeys(deletedKeys(branch, quota)));
        return demands;
    }

    /** Counts the existing keys that a branch deletes by name. A range would need a scan on the event loop. */
    private long deletedKeys(List<RequestOp> branch, PrefixQuota quota) {
        return branch.stream()
                .filter(op -> op.hasRequestDeleteRange()
                        && op.getRequestDeleteRange().getRangeEnd().isEmpty())
                .map(op -> op.getRequestDeleteRange().getKey())
                .distinct()
                .map(ByteString::toByteArray)
                .filter(key -> quota.usage.contains(key) && recordBytes(key) != MISSING)
                .count();
    }

    private void add(byte[] key, int valueBytes, boolean keepsValue, Map<PrefixQuota, Demand> demands) {
        for (PrefixQuota quota : quotas) {
            if (quota.usage.contains(key)) {
                boolean countsKeys = quota.rule().getMaxKeys() > 0;
                int current = countsKeys || keepsValue ? recordBytes(key) : MISSING;
                // A put that keeps the value stores a copy of it.
                int stored = keepsValue && current != MISSING ? current : valueBytes;
                long newKeys = countsKeys && current == MISSING ? 1 : 0;
                demands.merge(
                        quota,
                        new Demand(PrefixUsage.maxSizeOf(key.length, stored), newKeys, newKeys, 1, false),
                        Demand::plus);
            }
        }
    }

    /** Returns the size of a key's current version. A key under several quotas is looked up only once. */
    private int recordBytes(byte[] key) {
        if (lookups.size() == MAX_LOOKUPS) {
            return lookups.getOrDefault(ByteBuffer.wrap(key), MISSING);
        }
        return lookups.computeIfAbsent(ByteBuffer.wrap(key), _ -> {
            try (StoreView view = store.openView()) {
                ByteBuffer current = view.head(key);
                return current == null ? MISSING : current.remaining();
            }
        });
    }
}
