package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.backend.mapdb.MapdbBackendProvider;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.simulated.fixture.ThreeMemberCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a member that loses its leader. Calls that require a leader must fail, while other calls are still served from
 * local state.
 */
class RequireLeaderTest {
    private static final String NO_LEADER = "etcdserver: no leader";
    private static final RangeRequest RANGE = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setSerializable(true)
            .build();
    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")))
            .build();

    @TempDir
    private Path folder;

    @Test
    void callsThatRequireLeaderFailWithoutOne() {
        try (ThreeMemberCluster trio = ThreeMemberCluster.start(new MapdbBackendProvider(), folder)) {
            ThreeMemberCluster.Member member = trio.member(0);
            RecordedCall bound = member.stream(EtcdMethods.WATCH, WATCH, true);
            RecordedCall unbound = member.stream(EtcdMethods.WATCH, WATCH, false);
            trio.run(Duration.ofSeconds(1));
            assertThat(bound.messages()).hasSize(1);
            assertThat(member.call(EtcdMethods.KV_RANGE, RANGE, true).isOk()).isTrue();

            member.isolate();
            // An isolated leader notices its isolation after one election timeout. An isolated follower can take up to
            // two election timeouts.
            trio.run(Duration.ofMillis(2200));
            RecordedCall refused = member.call(EtcdMethods.KV_RANGE, RANGE, true);
            assertThat(refused.text()).isEqualTo(NO_LEADER);
            assertThat(member.call(EtcdMethods.KV_RANGE, RANGE).isOk()).isTrue();
            RecordedCall late = member.stream(EtcdMethods.WATCH, WATCH, true);
            trio.run(Duration.ofMillis(1));
            assertThat(late.text()).isEqualTo(NO_LEADER);
            assertThat(bound.isEnded()).isFalse();
            assertThat(unbound.isEnded()).isFalse();

            trio.run(Duration.ofSeconds(4));
            assertThat(bound.text()).isEqualTo(NO_LEADER);
            assertThat(unbound.text())
                    .as("an error after which clients resume")
                    .isEqualTo("etcdserver: request timed out");
        }
    }
}
