package dev.quoin.control.membership;

import com.google.protobuf.MessageLite;
import dev.quoin.api.transport.Call;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.ResponseHeader;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds responses that list the members. As in etcd, their headers have no revision. */
final class MemberResponses {
    private final LocalState state;

    MemberResponses(LocalState state) {
        this.state = state;
    }

    ResponseHeader header() {
        return state.headers().message(0);
    }

    List<Member> members() {
        try (StoreView view = state.store().openView()) {
            return ClusterTable.members(view.backend());
        }
    }

    /** Sends the error if there is one, and otherwise a response with the current members. */
    void send(Call call, @Nullable EtcdError error, Function<List<Member>, MessageLite> response) {
        if (error != null) {
            CallResponses.fail(call, error);
            return;
        }
        try {
            CallResponses.send(call, response.apply(members()));
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
    }
}
