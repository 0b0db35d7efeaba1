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

    private static RecordedCall call(Machine member, EtcdMethods method, String text) throws Exception {
        return member.call(method, parse(method, text));
    }

    private static Message parse(EtcdMethods method, String text) throws Exception {
        Message.Builder request = method.request().newBuilderForType();
        TextFormat.merge(text, request);
        return request.build();
    }
}
