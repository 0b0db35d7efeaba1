package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that calls wait while the thread or the memory that they need is taken. */
class BurstTest {
    private final NodeFixture member = new NodeFixture();

    @AfterEach
    void close() {
        member.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"MAINTENANCE_HASH", "MAINTENANCE_HASH_KV", "LEASE_LEASES"})
    void servesMoreScansThanAnInboxHolds(EtcdMethods method) {
        requireServed(method, 1500, method.request());
    }

    @Test
    void listsKeysOfLease() {
        member.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(1).setTTL(600).build());
        member.callSuccessfully(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFrom(new byte[9000]))
                        .setLease(1)
                        .build());
        requireServed(
                EtcdMethods.LEASE_TIME_TO_LIVE,
                1500,
                LeaseTimeToLiveRequest.newBuilder().setID(1).setKeys(true).build());
    }

    @Test
    void returnsLargeValueOfLeader() {
        member.callSuccessfully(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("e/1"))
                        .setValue(ByteString.copyFrom(new byte[200_000]))
                        .build());
        requireServed(
                EtcdMethods.ELECTION_LEADER,
                200,
                LeaderRequest.newBuilder().setName(ByteString.copyFromUtf8("e")).build());
    }

    private void requireServed(EtcdMethods method, int count, MessageLite request) {
        member.host
                .simulation()
                .after(
                        Duration.ofSeconds(1),
                        member.host.suspend(role -> role.contains("hasher") || role.contains("lease-reader")));
        List<RecordedCall> calls = IntStream.range(0, count)
                .mapToObj(_ -> member.begin(method, request))
                .toList();
        member.run("all calls end", () -> calls.stream().allMatch(RecordedCall::isEnded));
        assertThat(calls.stream().map(RecordedCall::text).distinct()).containsExactly("");
    }
}
