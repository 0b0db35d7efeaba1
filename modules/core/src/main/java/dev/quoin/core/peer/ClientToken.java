package dev.quoin.core.peer;

import dev.quoin.api.transport.Call;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.MemberPromoteRequest;

/**
 * Carries a client's token in a request forwarded to the leader. A Quoin leader trusts the forwarding member and
 * ignores the token. An etcd leader authenticates the client itself.
 */
public final class ClientToken {
    private ClientToken() {}

    /** Returns the request with the call's token attached, if the call has one. */
    public static MemberPromoteRequest with(MemberPromoteRequest request, Call call) {
        String token = call.header("token");
        if (token == null) {
            token = call.header("authorization");
        }
        if (token == null) {
            return request;
        }
        return PrivateFields.text(request.toBuilder(), token).build();
    }

    /** Returns the request's token, or an empty string if it has none. */
    static String in(MemberPromoteRequest request) {
        return PrivateFields.text(request);
    }
}
