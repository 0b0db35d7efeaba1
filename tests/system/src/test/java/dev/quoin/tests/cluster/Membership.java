package dev.quoin.tests.cluster;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.MemberPromoteResponse;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MemberRemoveResponse;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.MoveLeaderResponse;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Changes the cluster membership. The cluster rejects a change with "unhealthy cluster" if a member has not been
 * connected for long enough. This class then retries, as an operator would.
 */
final class Membership {
    private static final String NOT_YET = "UNAVAILABLE: etcdserver: unhealthy cluster";

    private final Members members;

    Membership(Members members) {
        this.members = members;
    }

    /** Adds a member and configures it to join, without starting it. */
    Member add(boolean learner) {
        Member added = members.make();
        withRetries(
                added + " is added",
                client -> client.api()
                        .call(
                                EtcdMethods.MEMBER_ADD,
                                MemberAddRequest.newBuilder()
                                        .addPeerURLs(added.gate().url())
                                        .setIsLearner(learner)
                                        .build(),
                                MemberAddResponse.class));
        added.spec()
                .flag("--initial-cluster-state", "existing")
                .flag("--initial-cluster", members.initialCluster(added));
        return added;
    }

    void promote(long id) {
        withRetries("promotion", client -> promote(client, id));
    }

    static MemberPromoteResponse promote(MemberClient client, long id) {
        return client.api()
                .call(
                        EtcdMethods.MEMBER_PROMOTE,
                        MemberPromoteRequest.newBuilder().setID(id).build(),
                        MemberPromoteResponse.class);
    }

    void remove(long id) {
        withRetries("removal", client -> remove(client, id));
    }

    static MemberRemoveResponse remove(MemberClient client, long id) {
        return client.api()
                .call(
                        EtcdMethods.MEMBER_REMOVE,
                        MemberRemoveRequest.newBuilder().setID(id).build(),
                        MemberRemoveResponse.class);
    }

    static MoveLeaderResponse moveLeader(MemberClient leader, long to) {
        return leader.api()
                .call(
                        EtcdMethods.MAINTENANCE_MOVE_LEADER,
                        MoveLeaderRequest.newBuilder().setTargetID(to).build(),
                        MoveLeaderResponse.class);
    }

    private interface Change<T> {
        T make(MemberClient client);
    }

    private <T> T withRetries(String what, Change<T> change) {
        try (MemberClient client = members.up().getFirst().client()) {
            Supplier<Optional<T>> attempt = () -> {
                try {
                    return Optional.of(change.make(client));
                } catch (StatusRuntimeException e) {
                    if (!MemberClient.describe(e).equals(NOT_YET)) {
                        throw e;
                    }
                    return Optional.empty();
                }
            };
            return Eventually.get(what, Eventually.TIMEOUT, attempt);
        }
    }
}
