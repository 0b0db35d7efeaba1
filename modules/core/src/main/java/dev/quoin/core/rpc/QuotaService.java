package dev.quoin.core.rpc;

import com.google.protobuf.MessageLite;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.quota.PrefixQuotas;
import dev.quoin.core.quota.StoredRules;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.QuotaRemoveRequest;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import java.nio.ByteBuffer;

/** The service that manages prefix quotas. It proposes each change as a put or a deletion of the rule's key. */
public final class QuotaService {
    private final PrefixQuotas quotas;
    private final ClientLimits limits;
    private final Proposer proposer;

    public QuotaService(PrefixQuotas quotas, ClientLimits limits, Proposer proposer) {
        this.limits = limits;
        this.quotas = quotas;
        this.proposer = proposer;
    }

    public void register(ApiMethods methods) {
        methods.unary(EtcdMethods.QUOTAS_SET, this::set);
        methods.unary(EtcdMethods.QUOTAS_REMOVE, this::remove);
        methods.unary(EtcdMethods.QUOTAS_LIST, (call, caller, request) -> CallResponses.send(call, list()));
    }

    private QuotaListResponse list() {
        QuotaListResponse prefixes = quotas.report();
        return prefixes.toBuilder()
                .setIgnored(prefixes.getIgnored() + limits.stored().ignored())
                .addAllLimits(limits.report())
                .setEnforcesLimits(true)
                .build();
    }

    private void set(Call call, Caller caller, ByteBuffer request) {
        QuotaRule rule = Decoding.parse(() -> QuotaRule.parseFrom(request.duplicate()));
        String problem = StoredRules.problem(rule);
        if (problem != null) {
            throw CallResponses.refusal(StatusCode.INVALID_ARGUMENT, problem);
        }
        if (!quotas.hasCapacityFor(rule.getPrefix())) {
            throw CallResponses.refusal(
                    StatusCode.FAILED_PRECONDITION,
                    "a cluster can have at most " + StoredRules.MAX_RULES + " quotas; remove one first");
        }
        PutRequest put = PutRequest.newBuilder()
                .setKey(StoredRules.key(rule.getPrefix()))
                .setValue(StoredRules.value(rule))
                .build();
        propose(call, caller, InternalRaftRequest.PUT_FIELD_NUMBER, put);
    }

    private void remove(Call call, Caller caller, ByteBuffer request) {
        QuotaRemoveRequest removal = Decoding.parse(() -> QuotaRemoveRequest.parseFrom(request.duplicate()));
        DeleteRangeRequest deletion = DeleteRangeRequest.newBuilder()
                .setKey(StoredRules.key(removal.getPrefix()))
                .build();
        propose(call, caller, InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER, deletion);
    }

    /** Proposes urgently, so that a rule does not wait behind the flood that it should stop. */
    private void propose(Call call, Caller caller, int operation, MessageLite request) {
        Proposal proposal = new Proposal(caller, operation, ByteBuffer.wrap(request.toByteArray()), Priority.URGENT);
        proposer.propose(proposal, ForwardedCall.asWaiter(call));
    }
}
