package dev.quoin.core.server;

import dev.quoin.api.transport.Call;
import dev.quoin.core.answer.CallResponses;
import dev.quoin.core.answer.Decoding;
import dev.quoin.core.answer.RequestException;
import dev.quoin.core.auth.rules.KeysOfLease;
import dev.quoin.core.auth.rules.RequestRules;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.cluster.AlarmGate;
import dev.quoin.core.kv.PutCommand;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.kv.TxnChecks;
import dev.quoin.core.kv.TxnDecoding;
import dev.quoin.core.kv.TxnExecution;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.quota.QuotaAdmission;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.read.RangeServer;
import dev.quoin.core.upkeep.Compactor;
import dev.quoin.core.upkeep.Quota;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;

/** The KV service. Validates requests on the event loop, then proposes writes and serves reads from a view. */
public final class KvService {
    private static final String READ_BARRIER = "read-barrier";

    private final Quota quota;
    private final Authorizer authorizer;
    private final QuotaAdmission prefixes;
    private final Proposer proposer;
    private final LinearizableReads reads;
    private final RangeServer ranges;
    private final TxnReads txnReads;
    private final Compactor compactor;
    private final int maxTxnOps;
    private final ThreadLocal<PutCommand> puts = ThreadLocal.withInitial(PutCommand::new);

    public KvService(
            WritePath writes,
            LinearizableReads reads,
            RangeServer ranges,
            TxnReads txnReads,
            Compactor compactor,
            int maxTxnOps) {
        this.quota = writes.quota();
        this.authorizer = writes.authorizer();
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
        if (query.serializable()) {
            ranges.serve(call, query);
        } else {
            reads.begin(call, CallObservers.waiting(call, READ_BARRIER, () -> ranges.serve(call, query)));
        }
    }

    private void put(Call call, Caller caller, ByteBuffer request) {
        PutCommand put = puts.get().read(request).check();
        quota.check();
        if (!authorizer.isEnabled()) {
            proposePut(call, caller, request);
            return;
        }
        byte[] key = put.key();
        long lease = put.lease();
        boolean prevKv = put.prevKv();
        KeysOfLease keys = authorizer.keysOfLease(call);
        authorizer.check(
                call,
                caller,
                request,
                access -> RequestRules.put(access, key, lease, prevKv, keys),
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
                access -> RequestRules.delete(access, deletion),
                (who, checked) -> proposer.propose(
                        Proposal.of(who, InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER, checked),
                        ForwardedCall.asWaiter(call)));
    }

    private void txn(Call call, Caller caller, ByteBuffer request) {
        TxnRequest txn = TxnDecoding.received(request);
        TxnChecks.check(txn, maxTxnOps);
        if (!TxnExecution.isReadOnly(txn)) {
            if (AlarmGate.adds(txn)) {
                quota.check();
            }
            KeysOfLease keys = authorizer.keysOfLease(call);
            authorizer.check(
                    call,
                    caller,
                    request,
                    access -> RequestRules.txn(access, txn, keys),
                    (who, checked) -> prefixes.txn(
                            call,
                            txn,
                            Proposal.of(who, InternalRaftRequest.TXN_FIELD_NUMBER, checked),
                            ForwardedCall.asWaiter(call)));
        } else if (TxnExecution.isSerializable(txn)) {
            txnReads.serve(call, txn);
        } else {
            reads.begin(call, CallObservers.waiting(call, READ_BARRIER, () -> txnReads.serve(call, txn)));
        }
    }

    private void compact(Call call, Caller caller, ByteBuffer request) {
        CompactionRequest compaction = Decoding.parse(() -> CompactionRequest.parseFrom(request.duplicate()));
        Proposal proposal = Proposal.of(caller, InternalRaftRequest.COMPACTION_FIELD_NUMBER, request);
        proposer.propose(proposal, outcome -> {
            if (compaction.getPhysical() && outcome.error() == null) {
                compactor.whenRemoved(compaction.getRevision(), () -> CallResponses.send(call, outcome));
            } else {
                CallResponses.send(call, outcome);
            }
        });
    }
}
