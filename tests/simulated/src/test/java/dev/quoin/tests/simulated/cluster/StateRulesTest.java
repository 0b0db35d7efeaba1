package dev.quoin.tests.simulated.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Priority;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.membership.DowngradeInfoSetRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.DowngradeRequest;
import dev.quoin.protocol.rpc.DowngradeRequest.DowngradeAction;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a single member adopts etcd's rules immediately and stores the same state as etcd. */
class StateRulesTest {
    private final NodeFixture fixture = new NodeFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Every member must derive the same token, whether it runs etcd or Quoin. */
    @Test
    void tokenContainsIndexBeforeLogin() throws Exception {
        fixture.callSuccessfully(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder().setName("root").setPassword("x").build());
        fixture.callSuccessfully(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("root").build());
        fixture.callSuccessfully(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        fixture.callSuccessfully(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        String token = AuthenticateResponse.parseFrom(fixture.callSuccessfully(
                        EtcdMethods.AUTHENTICATE,
                        AuthenticateRequest.newBuilder()
                                .setName("root")
                                .setPassword("x")
                                .build()))
                .getToken();
        long login = fixture.log().status().lastIndex();
        assertThat(token).endsWith("." + (login - 1));
    }

    @Test
    void reportsAndCancelsDowngradeStartedByEtcd() throws Exception {
        assertThat(downgradePage()).isEqualTo("false");
        byte[] begun = InternalRaftRequest.newBuilder()
                .setDowngradeInfoSet(
                        DowngradeInfoSetRequest.newBuilder().setEnabled(true).setVer("3.6.0"))
                .build()
                .toByteArray();
        assertThat(fixture.log().propose(begun, Priority.NORMAL, reason -> {})).isTrue();
        fixture.host.simulation().runUntilIdle();
        assertThat(status().getDowngradeInfo().getEnabled()).isTrue();
        assertThat(status().getDowngradeInfo().getTargetVersion()).isEqualTo("3.6.0");
        assertThat(downgradePage()).isEqualTo("true");
        String earlier = "etcd_cluster_version{cluster_version=\"3.6\"}";
        fixture.run(
                "the metric follows the cluster", () -> fixture.host.meters().has(earlier));
        assertThat(fixture.host.meters().value(earlier)).isEqualTo(1);
        assertThat(fixture.host.meters().value(earlier.replace("3.6", "3.7"))).isZero();

        fixture.callSuccessfully(
                EtcdMethods.MAINTENANCE_DOWNGRADE,
                DowngradeRequest.newBuilder().setAction(DowngradeAction.CANCEL).build());
        assertThat(status().getDowngradeInfo().getEnabled()).isFalse();
    }

    @Test
    void peerVersionEndpointIdentifiesQuoin() {
        assertThat(page("/version"))
                .contains("\"etcdserver\":\"3.7.1\"")
                .contains("\"quoin\":{\"rules\":1,\"formats\":5}");
    }

    private StatusResponse status() throws Exception {
        return StatusResponse.parseFrom(
                fixture.callSuccessfully(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance()));
    }

    private String downgradePage() {
        return page("/downgrade/enabled");
    }

    private String page(String path) {
        PageHandler handler = Objects.requireNonNull(fixture.node.peerPages().page(path));
        List<Page> replies = new ArrayList<>();
        fixture.onLoop(() -> handler.serve(
                new PageRequest("GET", path, Map.of(), header -> null, fixture.loop()::offer), replies::add));
        fixture.run(path + " is answered", () -> !replies.isEmpty());
        return new String(replies.getFirst().body(), UTF_8);
    }
}
