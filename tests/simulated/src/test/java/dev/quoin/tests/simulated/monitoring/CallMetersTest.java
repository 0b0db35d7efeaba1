package dev.quoin.tests.simulated.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import org.junit.jupiter.api.Test;

/** Tests that calls are counted by method and outcome, as in the standard gRPC metrics. */
class CallMetersTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final String PUT = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
    private static final String WATCH =
            "grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"}";

    @Test
    void countsCallsByOutcome() {
        try (NodeFixture fixture = new NodeFixture()) {
            fixture.node.calls().register();
            fixture.callSuccessfully(
                    EtcdMethods.KV_PUT, PutRequest.newBuilder().setKey(KEY).build());
            fixture.call(EtcdMethods.KV_PUT, PutRequest.getDefaultInstance());
            assertThat(value(fixture, "grpc_server_started_total{" + PUT)).isEqualTo(2);
            assertThat(value(fixture, "grpc_server_msg_sent_total{" + PUT)).isEqualTo(1);
            assertThat(value(fixture, "grpc_server_handled_total{grpc_code=\"OK\"," + PUT))
                    .isEqualTo(1);
            assertThat(value(fixture, "grpc_server_handled_total{grpc_code=\"InvalidArgument\"," + PUT))
                    .isEqualTo(1);
            assertThat(value(fixture, "grpc_server_handled_total{grpc_code=\"Unknown\"," + PUT))
                    .isZero();
            assertThat(value(
                            fixture,
                            "etcd_server_client_requests_total{client_api_version=\"unknown\",type=\"unary\"}"))
                    .isEqualTo(2);
            assertThat(value(fixture, "etcd_network_client_grpc_received_bytes_total"))
                    .isEqualTo(3);
            assertThat(value(fixture, "etcd_network_client_grpc_sent_bytes_total"))
                    .isPositive();
            assertThat(value(
                            fixture,
                            "etcd_server_apply_duration_seconds_count{op=\"Put\",success=\"true\",version=\"v3\"}"))
                    .isEqualTo(1);
        }
    }

    @Test
    void countsStreamMessages() {
        try (NodeFixture fixture = new NodeFixture()) {
            fixture.node.calls().register();
            RecordedCall watch = fixture.stream(
                    EtcdMethods.WATCH,
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                            .build());
            fixture.run("the watch is there", () -> !watch.messages().isEmpty());
            assertThat(value(fixture, "grpc_server_started_total{" + WATCH)).isEqualTo(1);
            assertThat(value(fixture, "grpc_server_msg_received_total{" + WATCH))
                    .isEqualTo(1);
            assertThat(value(fixture, "grpc_server_msg_sent_total{" + WATCH)).isEqualTo(1);
        }
    }

    private static double value(NodeFixture fixture, String figure) {
        return fixture.host.meters().value(figure);
    }
}
