package dev.quoin.core.limit;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.quota.ClientAddresses;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.quota.StoredLimits;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.rpc.ApiMethods;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRemoveRequest;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitSetRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The methods that set and remove client limits. Each change is an urgent write of the rule's key, so that it does not
 * wait behind the flood that it should stop.
 */
public record LimitService(ClientLimits limits, Authentication authentication, Proposer proposer, Clock clock) {
    private static final long MAX_DURATION_MILLIS = Duration.ofDays(3650).toMillis();
    private static final int MAX_ATTEMPTS = 5;

    public void register(ApiMethods methods) {
        methods.unary(EtcdMethods.QUOTAS_SET_LIMIT, this::set);
        methods.unary(EtcdMethods.QUOTAS_REMOVE_LIMIT, this::remove);
    }

    private void set(Call call, Caller caller, ByteBuffer message) {
        LimitSetRequest request = Decoding.parse(() -> LimitSetRequest.parseFrom(message.duplicate()));
        long millis = request.getDurationMillis();
        if (millis < 0 || millis > MAX_DURATION_MILLIS) {
            throw CallResponses.refusal(StatusCode.INVALID_ARGUMENT, "a limit's duration must be from 0 to 10 years");
        }
        long now = clock.wallMillis();
        LimitRule rule = ClientAddresses.canonical(request.getRule().toBuilder()
                .setExpiresMillis(millis == 0 ? 0 : now + millis)
                .build());
        require(StoredLimits.problem(rule));
        if (!rule.getUser().isEmpty() && !authentication.isOn()) {
            throw CallResponses.refusal(
                    StatusCode.FAILED_PRECONDITION,
                    "authentication is disabled, so requests have no user; limit the client's address instead");
        }
        requireCapacity(rule, now);
        deleteExpired(caller, now);
        put(call, caller, rule, 1);
    }

    private void put(Call call, Caller caller, LimitRule rule, int attempt) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(StoredLimits.key(rule))
                .setValue(StoredLimits.value(rule))
                .build();
        proposer.propose(urgent(caller, InternalRaftRequest.PUT_FIELD_NUMBER, put), outcome -> {
            if (outcome.error() != null) {
                CallResponses.send(call, outcome);
            } else if (authentication.isOn()) {
                confirm(call, caller, rule, attempt);
            } else {
                CallResponses.send(call, rule);
            }
        });
    }

    /**
     * Responds if the rule has survived the writes that its put has overtaken, and otherwise repeats the put. An empty
     * transaction of normal priority waits behind those writes. Members reject later deletions of the rule by tenants.
     */
    private void confirm(Call call, Caller caller, LimitRule rule, int attempt) {
        ByteString key = StoredLimits.key(rule);
        TxnRequest.Builder barrier = TxnRequest.newBuilder();
        barrier.addCompareBuilder().setKey(key).setVersion(0);
        ByteBuffer request = ByteBuffer.wrap(barrier.build().toByteArray());
        proposer.propose(Proposal.of(caller, InternalRaftRequest.TXN_FIELD_NUMBER, request), _ -> {
            if (limits.stored().rules().stream().map(StoredLimits::key).anyMatch(key::equals)) {
                CallResponses.send(call, rule);
            } else if (attempt < MAX_ATTEMPTS) {
                put(call, caller, rule, attempt + 1);
            } else {
                call.fail(StatusCode.ABORTED, "another client keeps deleting the limit; revoke its access to __quoin/");
            }
        });
    }

    private void requireCapacity(LimitRule rule, long now) {
        StoredLimits stored = limits.stored();
        long others = stored.rules().stream()
                .filter(other -> !StoredLimits.isExpired(other, now)
                        && !StoredLimits.key(other).equals(StoredLimits.key(rule)))
                .count();
        if (others + stored.ignored() >= StoredLimits.MAX_RULES) {
            throw CallResponses.refusal(
                    StatusCode.FAILED_PRECONDITION,
                    "a cluster can have at most " + StoredLimits.MAX_RULES + " client limits; remove one first");
        }
    }

    /** Deletes the expired rules, unless they have changed meanwhile. After a failure, the next rule tries again. */
    private void deleteExpired(Caller caller, long now) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (LimitRule rule : limits.stored().rules()) {
            if (StoredLimits.isExpired(rule, now)) {
                TxnRequest.Builder deletion = txn.addSuccessBuilder().getRequestTxnBuilder();
                deletion.addCompareBuilder()
                        .setKey(StoredLimits.key(rule))
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setValue(StoredLimits.value(rule));
                deletion.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(StoredLimits.key(rule));
            }
        }
        if (txn.getSuccessCount() > 0) {
            proposer.propose(urgent(caller, InternalRaftRequest.TXN_FIELD_NUMBER, txn.build()), _ -> {});
        }
    }

    private void remove(Call call, Caller caller, ByteBuffer message) {
        LimitRemoveRequest request = Decoding.parse(() -> LimitRemoveRequest.parseFrom(message.duplicate()));
        LimitRule target = ClientAddresses.canonical(LimitRule.newBuilder()
                .setUser(request.getUser())
                .setClient(request.getClient())
                .build());
        require(StoredLimits.targetProblem(target));
        DeleteRangeRequest deletion =
                DeleteRangeRequest.newBuilder().setKey(StoredLimits.key(target)).build();
        proposer.propose(urgent(caller, InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER, deletion), outcome -> {
            if (outcome.error() == null) {
                limits.recentKeys().remove(deletion.getKey());
            }
            CallResponses.send(call, outcome);
        });
    }

    private static void require(@Nullable String problem) {
        if (problem != null) {
            throw CallResponses.refusal(StatusCode.INVALID_ARGUMENT, problem);
        }
    }

    private static Proposal urgent(Caller caller, int operation, MessageLite request) {
        return new Proposal(caller, operation, ByteBuffer.wrap(request.toByteArray()), Priority.URGENT);
    }
}
