package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseRevokeResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.harness.ApiStream;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** Renews a lease through each member in turn, and checks that its key exists until the lease is revoked. */
final class LeasedKey {
    private static final String KEY = "leased";
    /** Longer than any election, so that a renewed lease never expires. */
    private static final long SECONDS = 60;

    private static final int RENEWALS = 20;

    private final RequestSender attempts;
    private long lease;
    private boolean put;
    private int renewals;

    LeasedKey(RequestSender attempts) {
        this.attempts = attempts;
    }

    void step() {
        if (lease == 0) {
            lease = attempts.send(LeasedKey::grant).orElse(0L);
            put = false;
            renewals = 0;
        } else if (!put) {
            put = attempts.send(this::put).isPresent();
        } else if (renewals < RENEWALS) {
            attempts.send(this::renew).ifPresent(left -> {
                assertThat(left).as("remaining TTL of a renewed lease").isPositive();
                renewals++;
            });
            attempts.send(member -> member.get(KEY, false))
                    .ifPresent(value -> assertThat(value).isEqualTo(KEY));
        } else if (attempts.send(member -> revoke(member, lease)).isPresent()) {
            lease = 0;
            attempts.send(member -> member.get(KEY, false))
                    .ifPresent(value -> assertThat(value).isEmpty());
        }
    }

    static long grant(MemberClient member) {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(SECONDS).build();
        return member.api()
                .call(EtcdMethods.LEASE_GRANT, request, LeaseGrantResponse.class)
                .getID();
    }

    private PutResponse put(MemberClient member) {
        ByteString text = ByteString.copyFromUtf8(KEY);
        PutRequest request = PutRequest.newBuilder()
                .setKey(text)
                .setValue(text)
                .setLease(lease)
                .build();
        return member.api().call(EtcdMethods.KV_PUT, request, PutResponse.class);
    }

    private long renew(MemberClient member) {
        try (ApiStream stream = member.api().open(EtcdMethods.LEASE_KEEP_ALIVE)) {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            return stream.next(LeaseKeepAliveResponse.class).getTTL();
        }
    }

    /** Revokes a lease. Tolerates a missing lease, because an earlier attempt may have succeeded without a response. */
    static boolean revoke(MemberClient member, long lease) {
        try {
            member.api()
                    .call(
                            EtcdMethods.LEASE_REVOKE,
                            LeaseRevokeRequest.newBuilder().setID(lease).build(),
                            LeaseRevokeResponse.class);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
        }
        return true;
    }
}
