package dev.quoin.core.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.host.Host;
import dev.quoin.core.auth.change.AuthOperations;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.auth.token.TokenOptions;
import dev.quoin.core.auth.token.Tokens;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.kv.KvCounts;
import dev.quoin.core.kv.ResponseLimit;
import dev.quoin.core.lease.LeaseWrites;
import dev.quoin.core.lease.Lessor;
import dev.quoin.core.propose.Envelope;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.membership.ClusterVersionSetRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Applies archived commands to the store of a new cluster, with the operations that a member uses. The store's applied
 * index stays unchanged, because the new cluster has its own log. Used by one thread.
 */
public final class Replayer implements AutoCloseable {
    private static final long RESPONSE_BYTES = 16 << 20;

    private final Store store;
    private final Lessor lessor;
    private final Tokens tokens;
    private final Envelope envelope = new Envelope();
    private final HeapBudget responses = new HeapBudget(RESPONSE_BYTES);
    private @Nullable Operations operations;
    private long minLeaseTtl;
    private @Nullable StoreTxn txn;

    /** Creates a replayer. Leases do not expire during a replay; their revocations are commands. */
    public Replayer(Host host, Store store) {
        this.store = store;
        this.lessor = new Lessor(host, store, Duration.ZERO);
        this.tokens = new TokenOptions(null, null).open(host, host.secrets(), false);
    }

    /**
     * Applies a command, which may stay uncommitted until {@link #commit}.
     *
     * @param minTtl the minimum lease TTL of the member that applied the command first
     * @return the revision after the command
     */
    public long apply(byte[] command, long minTtl) {
        Operations current = operations(minTtl);
        StoreTxn batch = txn == null ? store.begin() : txn;
        txn = batch;
        int operation = envelope.read(command).operation();
        if (operation == InternalRaftRequest.CLUSTER_VERSION_SET_FIELD_NUMBER) {
            setVersion(batch);
        } else if (!concernsOldMembers(operation)) {
            try (ResponseLimit limit = new ResponseLimit(responses, false)) {
                current.run(batch, envelope, 0, limit);
            } catch (RequestException e) {
                // The command failed in the same way when it was first applied.
            }
        }
        batch.endRequest();
        long revision = batch.revision();
        if (batch.isFull(0)) {
            commit();
        }
        return revision;
    }

    /**
     * Sets the cluster version, but not the {@link StateRules}. A base does not hold the rules, so members that were
     * restored from different bases would otherwise disagree. The new cluster raises the rules itself.
     */
    private void setVersion(StoreTxn batch) {
        try {
            ClusterTable.version(
                    batch.tables(),
                    ClusterVersionSetRequest.parseFrom(envelope.content()).getVer());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a committed request cannot be decoded", e);
        }
    }

    /** A new member may have the ID of an old one, but must not inherit its data directory ID or its downgrade. */
    private static boolean concernsOldMembers(int operation) {
        return operation == InternalRaftRequest.CLUSTER_MEMBER_ATTR_SET_FIELD_NUMBER
                || operation == InternalRaftRequest.DOWNGRADE_INFO_SET_FIELD_NUMBER;
    }

    private Operations operations(long minTtl) {
        if (operations != null && minTtl == minLeaseTtl) {
            return operations;
        }
        commit();
        minLeaseTtl = minTtl;
        ResponseHeaders headers = new ResponseHeaders(0, 0);
        try (StoreView view = store.openView()) {
            LiveRules rules = new LiveRules(view.backend());
            operations = new Operations(
                    store,
                    headers,
                    new LeaseWrites(lessor, minTtl),
                    new KvCounts(),
                    rules,
                    new AuthOperations(rules, tokens, _ -> {}, headers::message),
                    new StateRules(view.backend()),
                    revision -> {});
            return operations;
        }
    }

    /** Commits the commands that were applied so far. */
    public void commit() {
        StoreTxn batch = txn;
        if (batch != null) {
            txn = null;
            store.commit(batch, store.backend().appliedIndex());
            lessor.committed();
        }
    }

    /** Discards uncommitted commands. */
    @Override
    public void close() {
        if (txn != null) {
            store.rollback(txn);
            txn = null;
        }
        tokens.close();
        lessor.close();
    }
}
