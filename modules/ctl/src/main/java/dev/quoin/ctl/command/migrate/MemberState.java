package dev.quoin.ctl.command.migrate;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's observed state. A response counts only if its header has the member's ID, because an advertised URL can
 * lead to another member, as {@code 0.0.0.0} and the address of a load balancer do.
 *
 * @param endpoint the endpoint at which the member responded
 * @param program null if the member did not respond
 * @param error the reason if it did not respond, otherwise empty
 */
record MemberState(Member member, String endpoint, @Nullable Program program, StatusResponse status, String error) {

    /** Thrown if a member does not respond at an endpoint, or if another member does. */
    static final class NoResponseException extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean otherMember;

        private NoResponseException(String message, boolean otherMember) {
            super(message, null, false, false);
            this.otherMember = otherMember;
        }
    }

    /** Looks for the member at its advertised client URLs, and then at the endpoints that the operator gave. */
    static MemberState of(Run run, Member member) {
        if (member.getClientURLsCount() == 0) {
            return unreachable(member, "it has not started yet");
        }
        List<String> advertised =
                member.getClientURLsList().stream().map(Raw::ofText).toList();
        List<String> errors = new ArrayList<>();
        boolean misdirected = false;
        for (String endpoint : Stream.concat(advertised.stream(), run.config().endpoints().stream())
                .distinct()
                .toList()) {
            try {
                return observe(run, member, endpoint);
            } catch (NoResponseException e) {
                if (advertised.contains(endpoint)) {
                    errors.add(String.valueOf(e.getMessage()));
                    misdirected |= e.otherMember;
                }
            }
        }
        if (misdirected) {
            errors.add("if it is running, list the address of every member in --endpoints");
        }
        return unreachable(member, String.join("; ", errors));
    }

    private static MemberState observe(Run run, Member member, String endpoint) throws NoResponseException {
        return query(run, endpoint, client -> {
            // The response that reveals the program has no member ID. Two consecutive status calls detect an endpoint
            // that rotates between members, and the third detects a reconnection to another member.
            status(run, member, client);
            status(run, member, client);
            Program program = Program.of(client, run);
            return new MemberState(member, endpoint, program, status(run, member, client), "");
        });
    }

    private static StatusResponse status(Run run, Member member, Client client)
            throws RpcException, NoResponseException {
        StatusResponse status = client.call(
                EtcdMethods.MAINTENANCE_STATUS,
                StatusRequest.getDefaultInstance(),
                StatusResponse.class,
                run.freshLimit());
        requireFrom(member, client, status.getHeader());
        return status;
    }

    private static void requireFrom(Member member, Client client, ResponseHeader header) throws NoResponseException {
        if (header.getMemberId() != member.getID()) {
            throw new NoResponseException(
                    "member " + Long.toHexString(header.getMemberId()) + " responds at "
                            + client.config().endpoints().getFirst() + " instead",
                    true);
        }
    }

    private interface Query<R> {
        R run(Client client) throws RpcException, NoResponseException;
    }

    private static <R> R query(Run run, String endpoint, Query<R> query) throws NoResponseException {
        try (Client client = Client.open(run.config().at(List.of(endpoint)))) {
            return query.run(client);
        } catch (TlsException | RpcException e) {
            throw new NoResponseException(endpoint + ": " + e.getMessage(), false);
        }
    }

    private static MemberState unreachable(Member member, String error) {
        return new MemberState(member, "", null, StatusResponse.getDefaultInstance(), error);
    }

    boolean runs(Program wanted) {
        return program == wanted;
    }

    boolean isLeader() {
        return status.getLeader() == member.getID() && program != null;
    }

    /** Returns the member's name and ID for display. */
    String name() {
        String name = member.getName().isEmpty() ? "a member without a name" : Raw.ofText(member.getName());
        return name + " (" + Long.toHexString(member.getID()) + ")";
    }

    /** Returns the member list from this member's own state, without a linearizable read. */
    MemberListResponse memberList(Run run) throws NoResponseException {
        MemberListRequest request = MemberListRequest.getDefaultInstance();
        return call(run, EtcdMethods.MEMBER_LIST, request, MemberListResponse.class, MemberListResponse::getHeader);
    }

    /** Returns the member's key-value hash at a revision. */
    HashKVResponse hash(Run run, long revision) throws NoResponseException {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        return call(run, EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class, HashKVResponse::getHeader);
    }

    /** Returns true if the member has no key at a revision. */
    boolean isEmpty(Run run, long revision) throws NoResponseException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[1]))
                .setRangeEnd(ByteString.copyFrom(new byte[1]))
                .setRevision(revision)
                .setCountOnly(true)
                .setSerializable(true)
                .build();
        return call(run, EtcdMethods.KV_RANGE, request, RangeResponse.class, RangeResponse::getHeader)
                        .getCount()
                == 0;
    }

    private <R extends Message> R call(
            Run run, EtcdMethods method, Message request, Class<R> type, Function<R, ResponseHeader> header)
            throws NoResponseException {
        if (program == null) {
            throw new NoResponseException(error, false);
        }
        return query(run, endpoint, client -> {
            R response = client.call(method, request, type, run.freshLimit());
            requireFrom(member, client, header.apply(response));
            return response;
        });
    }
}
