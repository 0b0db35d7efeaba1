package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthUserListResponse;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiStream;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The steps that create one kind of long-lived object until the member refuses. A step reports the member's capacity
 * only on a new member, and without the shortcut.
 *
 * @param shortcut whether to fill most of the heap budget with a few large watches first, which saves time
 */
record HeapRefusals(MeasuredMember member, boolean shortcut) {
    /** More objects than any tested heap can hold. */
    private static final int TOO_MANY = 50_000_000;

    private static final int BATCH = 500;
    /** Below the transport's limit of 65,536 streams per connection. */
    private static final int STREAMS_PER_CONNECTION = 50_000;

    String leases() {
        fillBudget();
        Calls.Progress granted =
                member.calls().callUntilError(EtcdMethods.LEASE_GRANT, TOO_MANY, 512, i -> LeaseSteps.grant(i + 1L));
        assertRefused(granted.error().getDescription(), "leases", granted.succeeded());
        member.killAndRestart();
        assertThat((long) member.calls()
                        .call(EtcdMethods.LEASE_LEASES, LeaseLeasesResponse.class)
                        .getLeasesCount())
                .isEqualTo(granted.succeeded());
        member.calls().assertServing();
        return "refused after " + granted.succeeded() + " leases";
    }

    String users() {
        fillBudget();
        Calls.Progress added =
                member.calls().callUntilError(EtcdMethods.AUTH_USER_ADD, TOO_MANY, 64, i -> AuthSteps.user("user" + i));
        assertRefused(added.error().getDescription(), "users and roles", added.succeeded());
        member.killAndRestart();
        assertThat((long) member.calls()
                        .call(EtcdMethods.AUTH_USER_LIST, AuthUserListResponse.class)
                        .getUsersCount())
                .isEqualTo(added.succeeded());
        member.calls().assertServing();
        return "refused after " + added.succeeded() + " users";
    }

    String watches() {
        fillBudget();
        return "refused after " + watchUntilRefused(BATCH, ByteString.EMPTY) + " watches";
    }

    String keepAliveStreams() {
        fillBudget();
        return streams(EtcdMethods.LEASE_KEEP_ALIVE, i -> LeaseKeepAliveRequest.getDefaultInstance());
    }

    /** Opens streams with one watch each, as most clients do. */
    String watchStreams() {
        fillBudget();
        return streams(EtcdMethods.WATCH, i -> watch(Scale.key(i)));
    }

    private String streams(EtcdMethods method, IntFunction<Message> requests) {
        List<Calls> connections = new ArrayList<>();
        try {
            int opened = 0;
            String refusal = "";
            for (int sent = 0; refusal.isEmpty() && sent < TOO_MANY; sent += BATCH) {
                if (sent % STREAMS_PER_CONNECTION == 0) {
                    connections.add(member.connect());
                }
                List<ApiStream> batch = new ArrayList<>();
                for (int i = 0; i < BATCH; i++) {
                    batch.add(connections.getLast().open(method));
                    batch.getLast().send(requests.apply(sent + i));
                }
                for (ApiStream stream : batch) {
                    String reason = nextRefusal(stream);
                    opened += reason.isEmpty() ? 1 : 0;
                    refusal = refusal.isEmpty() ? reason : refusal;
                }
            }
            // The limit for watches may be reached before the limit for streams.
            assertThat(refusal).as("after %d streams", opened).startsWith("etcdserver: too many requests");
            member.calls().assertServing();
            return "refused after " + opened + " streams";
        } finally {
            connections.forEach(Calls::close);
        }
    }

    private void fillBudget() {
        if (shortcut) {
            watchUntilRefused(10, ByteString.copyFrom(new byte[64 << 10]));
        }
    }

    /** Returns the number of watches that were created. They remain until the member stops. */
    private int watchUntilRefused(int batch, ByteString keySuffix) {
        ApiStream stream = member.calls().open(EtcdMethods.WATCH);
        int created = 0;
        String refusal = "";
        for (int sent = 0; refusal.isEmpty() && sent < TOO_MANY; sent += batch) {
            for (int i = 0; i < batch; i++) {
                stream.send(watch(Scale.key(sent + i).concat(keySuffix)));
            }
            for (int i = 0; i < batch; i++) {
                refusal = nextRefusal(stream);
                created += refusal.isEmpty() ? 1 : 0;
            }
        }
        assertRefused(refusal, "watches", created);
        return created;
    }

    /** Returns the reason why the next request of a stream was refused, or an empty string if it succeeded. */
    private static String nextRefusal(ApiStream stream) {
        try {
            return stream.next(Message.class) instanceof WatchResponse watch ? watch.getCancelReason() : "";
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                    ? e.getStatus().getDescription()
                    : e.toString();
        }
    }

    private static WatchRequest watch(ByteString key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                .build();
    }

    private void assertRefused(String message, String resource, long accepted) {
        assertThat(message)
                .as("after %d %s", accepted, resource)
                .isEqualTo("etcdserver: too many requests: the member has no memory for more " + resource
                        + "; raise --memory");
        member.calls().assertServing();
    }
}
