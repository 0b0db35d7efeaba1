package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.ClientConfig;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's observed state.
 *
 * @param program null if the member did not respond
 * @param error the reason if it did not respond, otherwise empty
 */
record MemberState(Member member, @Nullable Program program, StatusResponse status, String error) {
    static MemberState of(Run run, Member member) {
        if (member.getClientURLsCount() == 0) {
            return unreachable(member, "it has not started yet");
        }
        try (Client client = Client.open(at(run, member))) {
            StatusResponse status = client.call(
                    EtcdMethods.MAINTENANCE_STATUS,
                    StatusRequest.getDefaultInstance(),
                    StatusResponse.class,
                    run.freshLimit());
            return new MemberState(member, Program.of(client, run), status, "");
        } catch (TlsException e) {
            return unreachable(member, String.valueOf(e.getMessage()));
        } catch (RpcException e) {
            return unreachable(member, e.text());
        }
    }

    private static MemberState unreachable(Member member, String error) {
        return new MemberState(member, null, StatusResponse.getDefaultInstance(), error);
    }

    private static ClientConfig at(Run run, Member member) {
        List<String> urls = member.getClientURLsList().stream().map(Raw::ofText).toList();
        return run.config().at(urls);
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
    MemberListResponse memberList(Run run) throws TlsException, RpcException {
        MemberListRequest request = MemberListRequest.getDefaultInstance();
        try (Client client = Client.open(at(run, member))) {
            return client.call(EtcdMethods.MEMBER_LIST, request, MemberListResponse.class, run.freshLimit());
        }
    }

    /** Returns the member's key-value hash at a revision. */
    HashKVResponse hash(Run run, long revision) throws TlsException, RpcException {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        try (Client client = Client.open(at(run, member))) {
            return client.call(EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class, run.freshLimit());
        }
    }
}
