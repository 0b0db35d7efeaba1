package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitSetRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a client limit holds on every member of a simulated cluster. */
class ClientLimitClusterTest {
    private static final String BLOCKED = "an operator has blocked this client";

    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT).start();
    private final Machine leader = cluster.leader();
    private final Machine follower = cluster.followers().getFirst();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void leaderRejectsTheCallsThatAStalledMemberRelays() {
        cluster.network.orderByDeparture();
        cluster.run(Duration.ofSeconds(2));
        follower.data.host.disk().stallSyncsUntil(Long.MAX_VALUE / 2);
        leader.put("ballast", "").response();
        cluster.run(Duration.ofSeconds(3));
        for (int i = 0; i < 20; i++) {
            leader.put("ballast", "x".repeat(1 << 20)).response();
        }
        cluster.run(Duration.ofSeconds(2));

        block();

        assertThat(get("10.0.0.7:1").text()).contains(BLOCKED);
        assertThat(get("10.0.0.8:1").isOk()).isTrue();
        assertThat(leader.metric("quoin_client_limit_rejected_total")).isOne();
    }

    @Test
    void ruleSurvivesARestart() {
        block();
        cluster.run(Duration.ofSeconds(2));
        follower.syncStore();

        follower.kill();
        follower.restart();
        follower.awaitReady();

        assertThat(get("10.0.0.7:1").text()).contains(BLOCKED);
    }

    private void block() {
        LimitRule.Builder rule = LimitRule.newBuilder().setClient("10.0.0.7").setBlock(true);
        leader.call(
                        EtcdMethods.QUOTAS_SET_LIMIT,
                        LimitSetRequest.newBuilder().setRule(rule).build())
                .response();
    }

    private RecordedCall get(String client) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        RecordedCall call = follower.beginFrom(client, EtcdMethods.KV_RANGE, request, Map.of());
        cluster.runUntil("the get ends", call::isEnded);
        return call;
    }
}
