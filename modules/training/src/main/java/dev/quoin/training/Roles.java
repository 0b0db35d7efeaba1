package dev.quoin.training;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Transfers leadership and removes members through etcd's API. On a busy machine, a request may time out and still take
 * effect. This class therefore checks the cluster's state to find out whether a change is complete.
 */
record Roles(List<Member> members) {
    /** Bounds the retries, because an engine that does not support a change rejects every attempt immediately. */
    private static final int ATTEMPTS = 40;

    void makeLeader(Member next) throws IOException {
        long id = id(next);
        Message move = MoveLeaderRequest.newBuilder().setTargetID(id).build();
        // Send the request to every member, because only the leader accepts it.
        change(
                members,
                EtcdMethods.MAINTENANCE_MOVE_LEADER,
                move,
                () -> status(next).getLeader() == id);
    }

    void removeAllExcept(Member last) throws IOException {
        for (Member other : members) {
            if (!other.equals(last)) {
                long id = id(other);
                Message remove = MemberRemoveRequest.newBuilder().setID(id).build();
                change(List.of(last), EtcdMethods.MEMBER_REMOVE, remove, () -> !lists(last, id));
                other.child().kill();
            }
        }
    }

    private static void change(List<Member> asked, EtcdMethods method, Message request, PollingWait.Condition done)
            throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            for (Member member : asked) {
                try (GrpcClient client = new GrpcClient(member)) {
                    client.attempt(method, request);
                }
            }
            if (PollingWait.await(Duration.ofMillis(250), done)) {
                return;
            }
        }
        throw new IOException("make-cache: " + method.path() + " had no effect");
    }

    private static long id(Member member) throws IOException {
        return status(member).getHeader().getMemberId();
    }

    private static StatusResponse status(Member member) throws IOException {
        return StatusResponse.parseFrom(ask(member, EtcdMethods.MAINTENANCE_STATUS));
    }

    private static boolean lists(Member member, long id) throws IOException {
        return MemberListResponse.parseFrom(ask(member, EtcdMethods.MEMBER_LIST)).getMembersList().stream()
                .anyMatch(listed -> listed.getID() == id);
    }

    private static ByteString ask(Member member, EtcdMethods method) throws IOException {
        try (GrpcClient client = new GrpcClient(member)) {
            return client.call(method, method.request());
        }
    }
}
