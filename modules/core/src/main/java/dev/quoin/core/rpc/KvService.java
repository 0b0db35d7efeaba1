package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.auth.rules.KeysOfLease;
import dev.quoin.core.auth.rules.RequestRules;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.cluster.AlarmGate;
import dev.quoin.core.cluster.CompactionRequests;
import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.core.kv.PutCommand;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.kv.TxnScans;
import dev.quoin.core.maintenance.Compactor;
import dev.quoin.core.maintenance.Quota;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.quota.LimitKeys;
import dev.quoin.core.quota.QuotaAdmission;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.read.RangeServer;
import dev.quoin.core.read.TxnReads;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The KV service. Validates requests on the event loop, then proposes writes and serves reads from a view. */
public final class KvService {
    private static final String READ_BARRIER = "read-barrier";
    /** Half of the heap that a decoded comparison or operation needs, because {@link ChargedCall} doubles it. */
    private static final int ELEMENT_BYTES = 100;

    private final Quota quota;
    private final Authorizer authorizer;
    private final LimitKeys limitKeys;
    private final QuotaAdmission prefixes;
    private final Proposer proposer;
    private final LinearizableReads reads;
    private final RangeServer ranges;
    private final TxnReads txnReads;
    private final Compactor compactor;
    private final HeapBudget requests;
    private final int maxTxnOps;
    private final PeerVersions peers;
    private final ThreadLocal<PutCommand> puts = ThreadLocal.withInitial(PutCommand::new);

    public KvService(
            WritePath writes,
            LinearizableReads reads,
            RangeServer ranges,
            TxnReads txnReads,
            Compactor compactor,
            HeapBudget requests,
            int maxTxnOps,
            PeerVersions peers) {
        this.peers = peers;
        this.requests = requests;
        this.quota = writes.quota();
        this.authorizer = writes.authorizer();
        this.limitKeys = writes.limitKeys();
        this.prefixes = writes.prefixes();
        this.proposer = writes.proposer();
        this.reads = reads;
        this.ranges = ranges;
        this.txnReads = txnReads;
        this.compactor = compactor;
        this.maxTxnOps = maxTxnOps;
    }

    public void register(ApiMethods methods) {
        methods.unary(EtcdMethods.KV_RANGE, this::range);
        methods.unary(EtcdMethods.KV_PUT, this::put);
        methods.unary(EtcdMethods.KV_DELETE_RANGE, this::deleteRange);
        methods.unary(EtcdMethods.KV_TXN, this::txn);
        methods.unary(EtcdMethods.KV_COMPACT, this::compact);
    }

    private void range(Call call, Caller caller, ByteBuffer request) {
        RangeQuery query = RangeQuery.parse(request);
        Call charged = ChargedCall.of(call, requests, request.remaining());
        if (query.serializable()) {
            run(charged, () -> ranges.serve(charged, query));
        } else {
            reads.begin(charged, CallObservers.waiting(call, READ_BARRIER, () -> ranges.serve(charged, query)));
        }
    }

    /** Runs a read at once. An exception must close the charged call, and not only the call that it wraps. */
    private static void run(Call charged, Runnable read) {
        try {
            read.run();
        } catch (RuntimeException e) {
            CallResponses.fail(charged, e);
        }
    }

    private void put(Call call, Caller caller, ByteBuffer received) {
        PutCommand put = puts.get().read(received).check();
        ByteBuffer request = put.canonical(received);
        quota.check();
        if (!authorizer.isEnabled()) {
            proposePut(call, caller, request);
            return;
        }
        byte[] key = put.key();
        long lease = put.lease();
        boolean prevKv = put.prevKv();
        KeysOfLease keys = authorizer.keysOfLease();
        authorizer.check(
                call,
                caller,
                request,
                access -> {
                    RequestRules.put(access, key, lease, prevKv, keys);
                    limitKeys.put(access, key);
                },
                (who, checked) -> proposePut(call, who, checked));
    }

    private void proposePut(Call call, Caller caller, ByteBuffer request) {
        Proposal put = Proposal.of(caller, InternalRaftRequest.PUT_FIELD_NUMBER, request);
        prefixes.put(call, put, ForwardedCall.asWaiter(call));
    }

    private void deleteRange(Call call, Caller caller, ByteBuffer request) {
        DeleteRangeRequest deletion = Decoding.parse(() -> DeleteRangeRequest.parseFrom(request.duplicate()));
        if (deletion.getKey().isEmpty()) {
            throw new RequestException(EtcdError.EMPTY_KEY);
        }
        authorizer.check(
                call,
                caller,
                request,
                access -> {
                    RequestRules.delete(access, deletion);
                    limitKeys.delete(access, deletion);
                },
                (who, checked) -> quota.deletions()
                        .deleteRange(
                                call,
                                deletion,
                                checked,
                                fitting -> proposer.propose(
                                        Proposal.of(who, InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER, fitting),
                                        ForwardedCall.asWaiter(call))));
    }

    private void txn(Call call, Caller caller, ByteBuffer request) {
        TxnDecoding.Received received = TxnDecoding.received(request, maxTxnOps);
        TxnRequest txn = received.txn();
        TxnScans scans = TxnScans.ifOverlapping(received);
        if (TxnExecution.isReadOnly(txn)) {
            Call charged = charged(call, received);
            Runnable read = () -> txnReads.serve(charged, txn, scans);
            if (TxnExecution.isSerializable(txn)) {
                run(charged, read);
            } else {
                reads.begin(charged, CallObservers.waiting(call, READ_BARRIER, read));
            }
            return;
        }
        if (AlarmGate.adds(txn)) {
            quota.check();
        }
        if (peers.mayHaveEtcd()) {
            MixedClusterTxns.check(peers, authorizer.authentication().access(caller), txn);
        }
        KeysOfLease keys = authorizer.keysOfLease();
        Consumer<Access> needs = access -> {
            RequestRules.txn(access, txn, keys);
            limitKeys.txn(access, txn);
        };
        authorizer.check(call, caller, received.canonical(), needs, (who, checked) -> {
            if (scans == null && !received.namesRevision()) {
                proposeTxn(call, who, txn, checked);
            } else if (proposer.isTooLarge(txn.getSerializedSize())) {
                // As in etcd, this error precedes those of the revision check.
                CallResponses.fail(call, EtcdError.REQUEST_TOO_LARGE);
            } else {
                checkAndPropose(charged(call, received), who, received, scans);
            }
        });
    }

    /** Checks a transaction against the store first. The limit on scans comes first, because it bounds the rest. */
    private void checkAndPropose(Call call, Caller caller, TxnDecoding.Received received, @Nullable TxnScans scans) {
        TxnRequest txn = received.txn();
        Runnable propose = () -> proposeTxn(call, caller, txn, ByteBuffer.wrap(txn.toByteArray()));
        Runnable next = received.namesRevision()
                ? () -> reads.begin(call, () -> txnReads.admitRevisions(call, txn, AlarmGate::requireOpen, propose))
                : propose;
        run(call, scans == null ? next : () -> txnReads.admit(call, scans, next));
    }

    private Call charged(Call call, TxnDecoding.Received received) {
        // The first elements are within the estimate for any waiting read.
        long elements = Math.max(0, received.elements() - 2L);
        return ChargedCall.of(call, requests, received.txn().getSerializedSize() + elements * ELEMENT_BYTES);
    }

    private void proposeTxn(Call call, Caller caller, TxnRequest txn, ByteBuffer request) {
        quota.deletions().txn(call, txn, request, fitting -> {
            Proposal proposal = Proposal.of(caller, InternalRaftRequest.TXN_FIELD_NUMBER, fitting);
            prefixes.txn(call, txn, proposal, ForwardedCall.asWaiter(call));
        });
    }

    private void compact(Call call, Caller caller, ByteBuffer request) {
        CompactionRequest compaction = Decoding.parse(() -> CompactionRequest.parseFrom(request.duplicate()));
        byte[] logged = CompactionRequests.encode(compaction.getRevision(), compaction.getPhysical(), peers);
        Proposal proposal = Proposal.of(caller, InternalRaftRequest.COMPACTION_FIELD_NUMBER, ByteBuffer.wrap(logged));
        proposer.propose(proposal, outcome -> {
            if (compaction.getPhysical() && outcome.error() == null) {
                compactor.whenRemoved(compaction.getRevision(), () -> CallResponses.send(call, outcome));
            } else {
                CallResponses.send(call, outcome);
            }
        });
    }
}
