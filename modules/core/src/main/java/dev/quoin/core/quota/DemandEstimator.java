package dev.quoin.core.quota;

import dev.quoin.core.kv.PutCommand;
import dev.quoin.core.store.PrefixUsage;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the {@link Demand} of one request on each quota. Comparisons are evaluated only when a transaction is
 * applied, so the larger branch counts. Deletions count for nothing. Used by the request's event loop.
 */
final class DemandEstimator {
    /** Bounds the time that one transaction blocks the event loop. Its further keys count as new. */
    private static final int MAX_LOOKUPS = 256;

    private final List<PrefixQuota> quotas;
    private final Supplier<StoreView> view;
    private int lookups;

    DemandEstimator(List<PrefixQuota> quotas, Supplier<StoreView> view) {
        this.quotas = quotas;
        this.view = view;
    }

    /** Returns the demands of an encoded put. */
    Map<PrefixQuota, Demand> of(ByteBuffer request) {
        PutCommand put = new PutCommand().read(request);
        Map<PrefixQuota, Demand> demands = new LinkedHashMap<>();
        add(put.key(), request.remaining() - put.key().length, put.ignoreValue(), demands);
        return demands;
    }

    Map<PrefixQuota, Demand> of(TxnRequest txn) {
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
                of(op.getRequestTxn()).forEach((quota, demand) -> demands.merge(quota, demand, Demand::plus));
            }
        }
        return demands;
    }

    private void add(byte[] key, int valueBytes, boolean keepsValue, Map<PrefixQuota, Demand> demands) {
        for (PrefixQuota quota : quotas) {
            if (quota.usage.contains(key)) {
                boolean countsKeys = quota.rule().getMaxKeys() > 0;
                ByteBuffer current = countsKeys || keepsValue ? lookUp(key) : null;
                // A put that keeps the value stores a copy of it.
                int stored = keepsValue && current != null ? current.remaining() : valueBytes;
                long newKeys = countsKeys && current == null ? 1 : 0;
                demands.merge(quota, new Demand(PrefixUsage.maxSizeOf(key.length, stored), newKeys, 1), Demand::plus);
            }
        }
    }

    private @Nullable ByteBuffer lookUp(byte[] key) {
        return ++lookups <= MAX_LOOKUPS ? view.get().head(key) : null;
    }
}
