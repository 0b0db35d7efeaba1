package dev.quoin.tests.simulated.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lease requests while the leader has not applied a revocation that a follower has acknowledged. */
class RevokedLeaseTest {
    private static final long REVOKED = 1;
    private static final long OTHER = 2;
    private static final long TTL = 60;

    private final SimulatedCluster cluster = new SimulatedCluster(3, FeatureOptions.DEFAULT.cluster()).start();
    private final Machine leader = cluster.leader();
    private final Machine follower = cluster.followers().getFirst();

    @BeforeEach
    void grantLeases() {
        grant(REVOKED);
        grant(OTHER);
        cluster.run(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noMemberRenewsRevokedLease(boolean diskIsSlow) throws IOException {
        Duration delay = Duration.ofMillis(700);
        if (diskIsSlow) {
            leader.data.host.disk().stallSyncsUntil(cluster.simulation.now() + delay.toNanos());
        } else {
            cluster.simulation.after(delay, suspendApply(leader));
        }
        revoke();

        for (RecordedCall renewal :
                cluster.machines.stream().map(member -> renew(member, REVOKED)).toList()) {
            assertThat(ttl(renewal)).isZero();
        }
    }

    @Test
    void noMemberReportsTimeOfRevokedLease() throws IOException {
        cluster.simulation.after(Duration.ofMillis(700), suspendApply(leader));
        revoke();

        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(REVOKED).build();
        for (RecordedCall call : cluster.machines.stream()
                .map(member -> member.streamRequiringLeader(EtcdMethods.LEASE_TIME_TO_LIVE, request))
                .toList()) {
            assertThat(LeaseTimeToLiveResponse.parseFrom(response(call)).getTTL())
                    .isEqualTo(-1);
        }
    }

    /** The follower does not rely on the leader's leases, because the leader may run etcd or an earlier release. */
    @Test
    void followerRefusesRenewalByItself() throws IOException {
        suspendApply(leader);
        revoke();

        assertThat(ttl(renew(follower, REVOKED))).isZero();
        assertThat(leader.leads()).isTrue();
    }

    @Test
    void renewalOfOtherLeaseDoesNotWaitForApplyThreads() throws IOException {
        suspendApply(leader);
        suspendApply(cluster.followers().getLast());
        revoke();

        for (Machine member : cluster.machines) {
            assertThat(ttl(renew(member, OTHER))).isEqualTo(TTL);
        }
        assertThat(leader.leads()).isTrue();
    }

    @Test
    void renewsLeaseThatIsGrantedAgain() throws IOException {
        revoke();
        cluster.simulation.after(Duration.ofMillis(700), suspendApply(follower));
        grant(REVOKED);

        assertThat(ttl(renew(follower, REVOKED))).isEqualTo(TTL);

        cluster.machines.forEach(RevokedLeaseTest::suspendApply);
        leader.streamRequiringLeader(
                EtcdMethods.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(OTHER).build());
        cluster.run(Duration.ofMillis(100));
        assertThat(ttl(renew(follower, REVOKED))).isEqualTo(TTL);
    }

    private static Runnable suspendApply(Machine member) {
        return member.data.host.suspend(role -> role.endsWith("apply"));
    }

    private void grant(long id) {
        leader.call(
                        EtcdMethods.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL).build())
                .response();
    }

    private void revoke() {
        follower.call(
                        EtcdMethods.LEASE_REVOKE,
                        LeaseRevokeRequest.newBuilder().setID(REVOKED).build())
                .response();
    }

    private static RecordedCall renew(Machine member, long id) {
        return member.streamRequiringLeader(
                EtcdMethods.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setID(id).build());
    }

    private long ttl(RecordedCall renewal) throws IOException {
        return LeaseKeepAliveResponse.parseFrom(response(renewal)).getTTL();
    }

    private ByteString response(RecordedCall call) {
        cluster.runUntil("a response", () -> !call.messages().isEmpty());
        return call.messages().getFirst();
    }
}
