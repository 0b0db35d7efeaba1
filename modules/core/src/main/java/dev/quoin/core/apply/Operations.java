package dev.quoin.core.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.auth.change.AuthOperations;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.auth.rules.KeysOfLease;
import dev.quoin.core.auth.rules.RequestRules;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.cluster.AlarmGate;
import dev.quoin.core.cluster.Alarms;
import dev.quoin.core.cluster.BumpRequest;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.CompactionRequests;
import dev.quoin.core.cluster.MemberAttributes;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.kv.KeyWrites;
import dev.quoin.core.kv.KvCounts;
import dev.quoin.core.kv.PutCommand;
import dev.quoin.core.kv.ResponseLimit;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.lease.LeaseWrites;
import dev.quoin.core.propose.Envelope;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.Nesting;
import dev.quoin.core.wire.PlainEncoding;
import dev.quoin.core.wire.WireException;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;
import dev.quoin.protocol.membership.ClusterVersionSetRequest;
import dev.quoin.protocol.membership.DowngradeInfoSetRequest;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.CompactionResponse;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import dev.quoin.protocol.rpc.LeaseCheckpointResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseRevokeResponse;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the operations that log entries can contain. Each method applies one operation within the current batch
 * and encodes its response. Used by the apply thread.
 */
public final class Operations {
    private static final Logger LOG = LoggerFactory.getLogger(Operations.class);

    private final ResponseHeaders headers;
    private final LeaseWrites leases;
    private final Alarms alarms;
    private final Store store;
    private final LiveRules rules;
    private final AuthOperations auth;
    private final StateRules stateRules;
    private final LongConsumer compacting;
    private final AlarmGate alarmGate;
    private final KeyWrites keys;
    private final KvCounts counts;
    private final PutCommand put = new PutCommand();

    /**
     * Creates the operations.
     *
     * @param stateRules the active version of the state machine rules
     * @param compacting called with the target revision before a compaction. It is called only if the etcd-compatible
     *     rules are active, and is not called if the current, uncommitted batch created that revision
     */
    public Operations(
            Store store,
            ResponseHeaders headers,
            LeaseWrites leases,
            KvCounts counts,
            LiveRules rules,
            AuthOperations auth,
            StateRules stateRules,
            LongConsumer compacting) {
        this.stateRules = stateRules;
        this.compacting = compacting;
        this.counts = counts;
        this.keys = new KeyWrites(LeaseTable::exists, counts);
        this.rules = rules;
        this.auth = auth;
        this.headers = headers;
        this.leases = leases;
        this.alarms = new Alarms(headers);
        this.store = store;
        this.alarmGate = AlarmGate.of(store);
    }

    /** Loads the alarms and the version of the rules from the store. */
    void load() {
        try (StoreView view = store.openView()) {
            alarmGate.reload(view);
            stateRules.reload(view.backend());
        }
    }

    /**
     * Applies an operation.
     *
     * @param envelope the operation and its caller, as stored in the log
     * @param index the entry's index in the log
     * @param limit limits how much stored data the response may contain
     * @throws dev.quoin.core.response.RequestException if the request fails; the state is then unchanged
     */
    byte[] run(StoreTxn txn, Envelope envelope, long index, ResponseLimit limit) {
        ByteBuffer request = plainContent(envelope);
        Access access = new Access(rules.now(), envelope.caller());
        try {
            return switch (envelope.operation()) {
                case InternalRaftRequest.PUT_FIELD_NUMBER -> put(txn, access, request, limit);
                case InternalRaftRequest.TXN_FIELD_NUMBER -> txn(txn, access, TxnDecoding.parse(request), limit);
                case InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER ->
                    delete(txn, access, DeleteRangeRequest.parseFrom(request), limit);
                case InternalRaftRequest.COMPACTION_FIELD_NUMBER -> compact(txn, CompactionRequest.parseFrom(request));
                case InternalRaftRequest.LEASE_GRANT_FIELD_NUMBER -> grant(txn, LeaseGrantRequest.parseFrom(request));
                case InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER ->
                    revoke(txn, access, LeaseRevokeRequest.parseFrom(request));
                case InternalRaftRequest.LEASE_CHECKPOINT_FIELD_NUMBER ->
                    checkpoint(txn, LeaseCheckpointRequest.parseFrom(request));
                case InternalRaftRequest.ALARM_FIELD_NUMBER -> alarm(txn, AlarmRequest.parseFrom(request));
                case InternalRaftRequest.CLUSTER_MEMBER_ATTR_SET_FIELD_NUMBER ->
                    setAttributes(txn, ClusterMemberAttrSetRequest.parseFrom(request));
                case InternalRaftRequest.CLUSTER_VERSION_SET_FIELD_NUMBER ->
                    setVersion(txn, ClusterVersionSetRequest.parseFrom(request));
                case InternalRaftRequest.DOWNGRADE_INFO_SET_FIELD_NUMBER ->
                    setDowngrade(txn, DowngradeInfoSetRequest.parseFrom(request));
                default ->
                    AuthOperations.isAuthOperation(envelope.operation())
                            ? auth.run(txn, envelope.operation(), request, envelope.caller(), loginIndex(index))
                            : unknown(envelope.operation());
            };
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a committed request cannot be decoded", e);
        }
    }

    /** Returns the operation without the unknown fields that an etcd member may log and our parsers would misread. */
    private static ByteBuffer plainContent(Envelope envelope) {
        ByteBuffer content = envelope.content();
        try {
            return switch (envelope.operation()) {
                // PutCommand handles these fields without a second pass.
                case InternalRaftRequest.PUT_FIELD_NUMBER -> content;
                case InternalRaftRequest.TXN_FIELD_NUMBER -> PlainEncoding.of(Nesting.TXN, content);
                case InternalRaftRequest.AUTH_USER_ADD_FIELD_NUMBER -> PlainEncoding.of(Nesting.USER_ADD, content);
                case InternalRaftRequest.AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER ->
                    PlainEncoding.of(Nesting.GRANT_PERMISSION, content);
                default -> PlainEncoding.of(Nesting.FLAT, content);
            };
        } catch (WireException e) {
            // Early releases logged any request that protobuf-java accepted. Parse such an entry as they did.
            return content;
        }
    }

    private byte[] put(StoreTxn txn, Access access, ByteBuffer request, ResponseLimit limit) {
        alarmGate.requireNotCorrupt();
        alarmGate.requireSpace();
        put.read(request);
        if (rules.now().enabled()) {
            RequestRules.put(access, put.key(), put.lease(), put.prevKv(), keysIn(txn));
        }
        keys.check(txn, put);
        byte[] previous = keys.put(txn, put);
        return KeyWrites.putResponse(headers.encode(txn.revision()), put, previous, limit)
                .finish();
    }

    private static KeysOfLease keysIn(StoreTxn txn) {
        return txn::forEachKeyOf;
    }

    private byte[] delete(StoreTxn txn, Access access, DeleteRangeRequest request, ResponseLimit limit) {
        alarmGate.requireNotCorrupt();
        KeyRange range = KeyRange.of(
                request.getKey().toByteArray(), request.getRangeEnd().toByteArray());
        RequestRules.delete(access, range, request.getPrevKv());
        return keys.deleteRange(txn, range, request.getPrevKv(), headers::encode, limit)
                .toByteArray();
    }

    private byte[] txn(StoreTxn txn, Access access, TxnRequest request, ResponseLimit limit) {
        alarmGate.requireNotCorrupt();
        alarmGate.requireSpaceFor(request);
        if (rules.now().enabled()) {
            RequestRules.txn(access, request, keysIn(txn));
        }
        counts.txns.increment();
        return TxnExecution.in(txn, keys, request, limit).run(headers::encode);
    }

    /** Returns the log index to embed in a simple token. */
    private long loginIndex(long index) {
        return stateRules.isEtcdCompatible() ? index - 1 : index;
    }

    private byte[] compact(StoreTxn txn, CompactionRequest request) {
        alarmGate.requireNotCorrupt();
        long upTo = request.getRevision();
        if (stateRules.isEtcdCompatible() && upTo > txn.compacted() && upTo <= store.revision()) {
            compacting.accept(upTo);
        }
        txn.compact(upTo);
        if (CompactionRequests.allowsOrphanRemoval(request)) {
            txn.allowOrphanRemoval();
        }
        txn.planGenerations(CompactionRequests.allowsGenerations(request));
        return CompactionResponse.newBuilder()
                .setHeader(headers.message(txn.revision()))
                .build()
                .toByteArray();
    }

    private byte[] grant(StoreTxn txn, LeaseGrantRequest request) {
        alarmGate.requireNotCorrupt();
        alarmGate.requireSpace();
        long ttl = leases.grant(txn, request.getID(), request.getTTL());
        return LeaseGrantResponse.newBuilder()
                .setHeader(headers.message(txn.revision()))
                .setID(request.getID())
                .setTTL(ttl)
                .build()
                .toByteArray();
    }

    private byte[] revoke(StoreTxn txn, Access access, LeaseRevokeRequest request) {
        alarmGate.requireNotCorrupt();
        RequestRules.lease(access, request.getID(), keysIn(txn));
        leases.revoke(txn, request.getID());
        return LeaseRevokeResponse.newBuilder()
                .setHeader(headers.message(txn.revision()))
                .build()
                .toByteArray();
    }

    private byte[] checkpoint(StoreTxn txn, LeaseCheckpointRequest request) {
        BumpRequest bump = BumpRequest.in(request);
        if (bump != null) {
            bump.apply(txn);
        }
        request.getCheckpointsList().forEach(c -> leases.checkpoint(txn, c.getID(), c.getRemainingTTL()));
        return LeaseCheckpointResponse.newBuilder()
                .setHeader(headers.message(txn.revision()))
                .build()
                .toByteArray();
    }

    private byte[] alarm(StoreTxn txn, AlarmRequest request) {
        byte[] response = alarms.apply(txn, request);
        alarmGate.reload(txn);
        return response;
    }

    private static byte[] setAttributes(StoreTxn txn, ClusterMemberAttrSetRequest request) {
        MemberAttributes.apply(txn.tables(), request);
        return Keys.EMPTY;
    }

    private byte[] setVersion(StoreTxn txn, ClusterVersionSetRequest request) {
        ClusterTable.version(txn.tables(), request.getVer());
        stateRules.apply(txn.tables(), request);
        return Keys.EMPTY;
    }

    private static byte[] setDowngrade(StoreTxn txn, DowngradeInfoSetRequest request) {
        ClusterTable.downgrade(txn.tables(), request.getEnabled() ? request.getVer() : null);
        return Keys.EMPTY;
    }

    private static byte[] unknown(int operation) {
        LOG.error("skipping a log entry with an operation unknown to this version: field {}", operation);
        return Keys.EMPTY;
    }
}
