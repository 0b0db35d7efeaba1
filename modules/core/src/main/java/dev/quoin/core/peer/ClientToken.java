package dev.quoin.core.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.transport.Call;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.MemberPromoteRequest;

/**
 * Carries a client's token in a request forwarded to the leader. A Quoin leader trusts the forwarding member, and does
 * not get the token. An etcd leader authenticates the client itself.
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

    /** Returns the request of a peer RPC without any token. */
    static byte[] without(String method, byte[] request) {
        if (!method.equals("member-promote")) {
            return request;
        }
        try {
            long id = MemberPromoteRequest.parseFrom(request).getID();
            return MemberPromoteRequest.newBuilder().setID(id).build().toByteArray();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a request to promote", e);
        }
    }

    /** Returns the request's token, or an empty string if it has none. */
    static String in(MemberPromoteRequest request) {
        return PrivateFields.text(request);
    }
}
