package dev.quoin.tests.simulated.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RememberedPasswordClusterTest {
    private static final String OLD = "name: 'root' password: 'old'";
    private static final String NEW = "name: 'root' password: 'new'";

    @Test
    void changedPasswordStopsWorkingAtOnceOnEveryMember() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT).start()) {
            Machine leader = cluster.leader();
            List<Machine> members = new ArrayList<>(cluster.followers());
            members.add(leader);
            call(leader, EtcdMethods.AUTH_USER_ADD, OLD + " options {}").response();
            call(leader, EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'")
                    .response();
            call(leader, EtcdMethods.AUTH_ENABLE, "").response();
            String token = "";
            for (Machine member : members) {
                call(member, EtcdMethods.AUTHENTICATE, OLD).response();
                token = AuthenticateResponse.parseFrom(
                                call(member, EtcdMethods.AUTHENTICATE, OLD).response())
                        .getToken();
                assertThat(member.metric("quoin_auth_bcrypt_checks_total")).isOne();
            }

            EtcdMethods change = EtcdMethods.AUTH_USER_CHANGE_PASSWORD;
            leader.call(change, parse(change, NEW), Map.of("token", token)).response();
            Message login = parse(EtcdMethods.AUTHENTICATE, OLD);
            List<RecordedCall> logins = members.stream()
                    .map(member -> member.begin(EtcdMethods.AUTHENTICATE, login, Map.of()))
                    .toList();
            cluster.runUntil("the logins end", () -> logins.stream().allMatch(RecordedCall::isEnded));

            assertThat(logins).extracting(RecordedCall::text).containsOnly(EtcdError.AUTH_FAILED.text());
            assertThat(call(members.getFirst(), EtcdMethods.AUTHENTICATE, NEW).isOk())
                    .isTrue();
        }
    }

    @Test
    void changeThatASnapshotDeliversEndsTheRememberedPassword() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT)) {
            cluster.raftFlags = Map.of("snapshot-count", "1", "snapshot-catchup-entries", "1");
            cluster.start();
            Machine leader = cluster.leader();
            Machine follower = cluster.followers().getFirst();
            call(leader, EtcdMethods.AUTH_USER_ADD, OLD + " options {}").response();
            call(leader, EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'")
                    .response();
            call(leader, EtcdMethods.AUTH_ENABLE, "").response();
            // The leader first trims its log after 60 s, and the password must still be remembered then.
            cluster.simulation.runFor(Duration.ofSeconds(30));
            String token = AuthenticateResponse.parseFrom(
                            call(follower, EtcdMethods.AUTHENTICATE, OLD).response())
                    .getToken();
            long rememberedAt = cluster.simulation.now();
            int snapshots = follower.data.snapshots;

            cluster.network.isolate(
                    follower.id(),
                    List.of(leader.id(), cluster.followers().getLast().id()));
            EtcdMethods change = EtcdMethods.AUTH_USER_CHANGE_PASSWORD;
            leader.call(change, parse(change, NEW), Map.of("token", token)).response();
            long changedAt = leader.status().lastIndex();
            for (int i = 0; i < 10; i++) {
                call(leader, EtcdMethods.AUTHENTICATE, NEW).response();
            }
            cluster.runUntil(
                    "the leader has trimmed its log", () -> leader.status().firstIndex() > changedAt + 1);
            cluster.network.mend();
            cluster.runUntil(
                    "the follower has caught up",
                    () -> follower.status().appliedIndex() == leader.status().lastIndex());

            assertThat(follower.data.snapshots).isGreaterThan(snapshots);
            Message old = parse(EtcdMethods.AUTHENTICATE, OLD);
            RecordedCall login = follower.call(EtcdMethods.AUTHENTICATE, old, Map.of("quoin-local-only", "true"));
            assertThat(login.text()).isEqualTo(EtcdError.AUTH_FAILED.text());
            assertThat(cluster.simulation.now() - rememberedAt)
                    .as("the virtual age of the remembered password")
                    .isLessThan(60_000_000_000L);
            assertThat(call(follower, EtcdMethods.AUTHENTICATE, NEW).isOk()).isTrue();
        }
    }

    private static RecordedCall call(Machine member, EtcdMethods method, String text) throws Exception {
        return member.call(method, parse(method, text));
    }

    private static Message parse(EtcdMethods method, String text) throws Exception {
        Message.Builder request = method.request().newBuilderForType();
        TextFormat.merge(text, request);
        return request.build();
    }
}
