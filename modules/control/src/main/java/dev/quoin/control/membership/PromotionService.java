package dev.quoin.control.membership;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.transport.Call;
import dev.quoin.control.view.ClusterView;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.core.peer.ClientToken;
import dev.quoin.core.peer.LeaderCalls;
import dev.quoin.core.peer.LeaderDispatcher;
import dev.quoin.core.peer.LeaderVerdict;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.rpc.ApiMethods;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.MemberPromoteResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** The MemberPromote method of the Cluster service. The leader decides, because it knows the learner's progress. */
public final class PromotionService {
    private static final String PROMOTE = "member-promote";

    private final LinearizableReads reads;
    private final MemberControl control;
    private final LeaderDispatcher leader;
    private final MemberResponses responses;
    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();

    public PromotionService(
            LocalState state, LinearizableReads reads, MemberControl control, LeaderCalls leader, Meters meters) {
        this.reads = reads;
        this.control = control;
        this.leader =
                new LeaderDispatcher(leader, () -> control.consensus().status().leader());
        this.responses = new MemberResponses(state);
        // Registered as gauges, because the library requires counter names to end in _total.
        meters.gauge(
                "etcd_server_learner_promote_successes",
                "The total number of successful learner promotions while this member is leader.",
                succeeded::sum);
        meters.gauge(
                "etcd_server_learner_promote_failures",
                "The total number of failed learner promotions (likely learner not ready) while this member is leader.",
                failed::sum,
                new Label("Reason", "refused"));
    }

    public void register(ApiMethods methods, PeerHub peers) {
        methods.unary(EtcdMethods.MEMBER_PROMOTE, this::promote);
        peers.respond(PROMOTE, this::promoteForPeer);
    }

    private void promote(Call call, Caller caller, ByteBuffer message) {
        long id = Decoding.parse(() -> MemberPromoteRequest.parseFrom(message)).getID();
        MemberPromoteRequest request =
                ClientToken.with(MemberPromoteRequest.newBuilder().setID(id).build(), call);
        leader.query(
                call,
                new LeaderDispatcher.LeaderRpc<>(PROMOTE, request::toByteArray, verdict -> verdict),
                done -> promote(id, done),
                verdict -> promoted(call, verdict));
    }

    /** Responds to the client. A read barrier ensures that the member list includes the promotion. */
    private void promoted(Call call, byte[] verdict) {
        EtcdError error = LeaderVerdict.error(verdict);
        if (error != null) {
            CallResponses.fail(call, error);
        } else {
            call.loop().execute(() -> reads.begin(call, () -> responses.send(call, null, this::promoted)));
        }
    }

    private void promoteForPeer(byte[] request, Completion<byte[]> reply) {
        if (!control.consensus().status().leader()) {
            reply.failed(new ClusterException(Reason.LEADER_CHANGED, "this member does not lead"));
            return;
        }
        long id;
        try {
            id = MemberPromoteRequest.parseFrom(request).getID();
        } catch (InvalidProtocolBufferException e) {
            reply.failed(new ClusterException(Reason.REJECTED, "not a request to promote", e));
            return;
        }
        promote(id, reply);
    }

    /** Promotes a learner on the leader and reports the verdict. */
    private void promote(long id, Completion<byte[]> verdict) {
        Consumer<ClusterView> guard = view -> new QuorumGuard(view, responses.members(), control.strict())
                .checkPromote(id)
                .ifPresent(error -> MemberControl.refuse("member promote", error, view));
        control.changes().make(ChangeContext.promotion(id, control.rules().isEtcdCompatible()), guard, error -> {
            (error == null ? succeeded : failed).increment();
            verdict.done(LeaderVerdict.of(error));
        });
    }

    private MemberPromoteResponse promoted(List<Member> members) {
        return MemberPromoteResponse.newBuilder()
                .setHeader(responses.header())
                .addAllMembers(members)
                .build();
    }
}
