package dev.quoin.control.membership;

import com.google.protobuf.MessageLite;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.control.view.ClusterView;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.core.cluster.ClusterIds;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.LearnerLimit;
import dev.quoin.core.cluster.MemberChanges;
import dev.quoin.core.cluster.MemberVeto;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.rpc.ApiMethods;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MemberRemoveResponse;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.protocol.rpc.MemberUpdateResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The Cluster service, except for promotions. */
public final class ClusterService {
    private final LocalState state;
    private final LinearizableReads reads;
    private final MemberControl control;
    private final IntSupplier maxLearners;
    private final Clock clock;
    private final Authentication authentication;
    private final MemberResponses responses;

    public ClusterService(
            LocalState state,
            LinearizableReads reads,
            MemberControl control,
            IntSupplier maxLearners,
            Authentication authentication,
            Clock clock) {
        this.authentication = authentication;
        this.state = state;
        this.reads = reads;
        this.control = control;
        this.maxLearners = maxLearners;
        this.clock = clock;
        this.responses = new MemberResponses(state);
    }

    public void register(ApiMethods methods) {
        methods.unary(EtcdMethods.MEMBER_LIST, this::list);
        methods.unary(EtcdMethods.MEMBER_ADD, this::add);
        methods.unary(EtcdMethods.MEMBER_REMOVE, this::remove);
        methods.unary(EtcdMethods.MEMBER_UPDATE, this::update);
    }

    private void list(Call call, Caller caller, ByteBuffer message) {
        MemberListRequest request = Decoding.parse(() -> MemberListRequest.parseFrom(message));
        if (request.getLinearizable()) {
            reads.begin(call, () -> list(call));
        } else {
            list(call);
        }
    }

    private void list(Call call) {
        try (StoreView view = state.store().openView()) {
            CallResponses.send(
                    call,
                    MemberListResponse.newBuilder()
                            .setHeader(responses.header())
                            .addAllMembers(ClusterTable.members(view.backend()))
                            .build());
        }
    }

    private void add(Call call, Caller caller, ByteBuffer message) {
        MemberAddRequest request = Decoding.parse(() -> MemberAddRequest.parseFrom(message));
        List<String> urls = PeerUrls.checked(request.getPeerURLsList());
        guardAdd(connections(), request.getIsLearner());
        long seconds = TimeUnit.MILLISECONDS.toSeconds(clock.wallMillis());
        Member added = Member.newBuilder()
                // etcd omits the cluster token here.
                .setID(ClusterIds.addedMember(urls, "", seconds))
                .addAllPeerURLs(urls)
                .setIsLearner(request.getIsLearner())
                .build();
        reads.begin(call, () -> addNow(call, added));
    }

    /** Adds the member. Runs after a read barrier, so the number of learners is current. */
    private void addNow(Call call, Member added) {
        MemberChange.Kind kind = added.getIsLearner() ? MemberChange.Kind.ADD_LEARNER : MemberChange.Kind.ADD_VOTER;
        Member proposed = added.getIsLearner() ? LearnerLimit.with(added, maxLearners.getAsInt()) : added;
        MemberChange change =
                ChangeContext.change(kind, proposed, control.rules().isEtcdCompatible());
        MemberVeto veto = veto(change);
        if (veto != null) {
            CallResponses.fail(call, veto.error());
            return;
        }
        change(
                call,
                change,
                members -> MemberAddResponse.newBuilder()
                        .setHeader(responses.header())
                        .setMember(added)
                        .addAllMembers(members)
                        .build());
    }

    private void remove(Call call, Caller caller, ByteBuffer message) {
        long id = Decoding.parse(() -> MemberRemoveRequest.parseFrom(message)).getID();

        guardRemove(connections(), id);
        reads.begin(call, () -> removeNow(call, id));
    }

    private void removeNow(Call call, long id) {
        change(
                call,
                new MemberChange(MemberChange.Kind.REMOVE, id, new byte[0]),
                members -> MemberRemoveResponse.newBuilder()
                        .setHeader(responses.header())
                        .addAllMembers(members)
                        .build());
    }

    private void update(Call call, Caller caller, ByteBuffer message) {
        MemberUpdateRequest request = Decoding.parse(() -> MemberUpdateRequest.parseFrom(message));
        Member updated = Member.newBuilder()
                .setID(request.getID())
                .addAllPeerURLs(PeerUrls.checked(request.getPeerURLsList()))
                .build();
        reads.begin(call, () -> updateNow(call, updated));
    }

    private void updateNow(Call call, Member updated) {
        // Before 3.5.31 and 3.6.12, etcd copies the flag from the update, and would list a learner as a voter.
        boolean isLearner = responses.members().stream()
                .anyMatch(member -> member.getID() == updated.getID() && member.getIsLearner());
        change(
                call,
                ChangeContext.change(
                        MemberChange.Kind.UPDATE,
                        updated.toBuilder().setIsLearner(isLearner).build(),
                        control.rules().isEtcdCompatible()),
                members -> MemberUpdateResponse.newBuilder()
                        .setHeader(responses.header())
                        .addAllMembers(members)
                        .build());
    }

    private void change(Call call, MemberChange change, Function<List<Member>, MessageLite> response) {
        // Before the barrier, this member may not have known that auth is enabled.
        authentication.access(call).requireAdmin();
        control.changes()
                .make(
                        change,
                        view -> guard(view, change),
                        error -> call.loop().execute(() -> responses.send(call, error, response)));
    }

    private void guard(ClusterView view, MemberChange change) {
        switch (change.kind()) {
            case ADD_VOTER, ADD_LEARNER -> guardAdd(view, change.kind() == MemberChange.Kind.ADD_LEARNER);
            case REMOVE -> guardRemove(view, change.memberId());
            case UPDATE -> {}
        }
    }

    /** Returns a view without reports, for the check before the read barrier, which needs no quorum. */
    private ClusterView connections() {
        return control.monitor().lastView().withoutReports();
    }

    private void guardAdd(ClusterView view, boolean learner) {
        new QuorumGuard(view, responses.members(), control.strict())
                .checkAdd(learner)
                .ifPresent(error -> MemberControl.refuse("member add", error, view));
    }

    private void guardRemove(ClusterView view, long id) {
        new QuorumGuard(view, responses.members(), control.strict())
                .checkRemove(id)
                .ifPresent(error -> MemberControl.refuse("member remove", error, view));
    }

    private @Nullable MemberVeto veto(MemberChange change) {
        try (StoreView view = state.store().openView()) {
            return MemberChanges.veto(view.backend(), change);
        }
    }
}
