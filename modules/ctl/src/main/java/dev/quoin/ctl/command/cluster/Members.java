package dev.quoin.ctl.command.cluster;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.ClientConfig;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import java.util.ArrayList;
import java.util.List;

/** Helpers for commands that call each member individually. */
final class Members {
    private Members() {}

    /** Returns the given endpoints or, with {@code --cluster}, the client URLs of all members. */
    static List<String> endpoints(Run run) {
        if (!run.flags().on("cluster")) {
            return run.endpoints();
        }
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(true).build();
        try (Client client = run.open()) {
            List<String> endpoints = new ArrayList<>();
            for (Member member : client.call(
                            EtcdMethods.MEMBER_LIST, request, MemberListResponse.class, run.freshLimit())
                    .getMembersList()) {
                member.getClientURLsList().forEach(url -> endpoints.add(Raw.ofText(url)));
            }
            return endpoints;
        } catch (RpcException e) {
            throw run.failure(
                    ExitCode.ERROR, "", e.prefixed("failed to fetch endpoints from etcd cluster member list: "));
        }
    }

    /** Returns a configuration that connects to this endpoint only. */
    static ClientConfig at(Run run, String endpoint) {
        return run.config().at(List.of(endpoint.strip()));
    }
}
