package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.ApiMethod;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthStatusRequest;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MalformedRequestsTest {
    /** A length-delimited field that ends before its length. */
    private static final byte[] TRUNCATED = {0x0a};

    @Test
    void refusesMemberWithThousandsOfUrls() {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .setIsLearner(true)
                .addAllPeerURLs(Collections.nCopies(5000, "http://127.0.0.1:32380"))
                .build();
        try (NodeFixture fixture = new NodeFixture()) {
            assertThat(fixture.call(EtcdMethods.MEMBER_ADD, request).text())
                    .isEqualTo("etcdserver: given member URLs are invalid");
        }
    }

    @Test
    void everyUnaryMethodRejectsTruncatedRequest() {
        try (NodeFixture fixture = new NodeFixture()) {
            for (ApiMethod method : fixture.node.api().methods()) {
                if (method instanceof ApiMethod.Unary unary) {
                    RecordedCall call = new RecordedCall(method.path(), fixture::onLoop, Map.of());
                    fixture.onLoop(() -> unary.handler().handle(call, ByteBuffer.wrap(TRUNCATED)));
                    fixture.run(method.path() + " ends", call::isEnded);
                    assertThat(call.text()).as(method.path()).startsWith("grpc: error unmarshalling request");
                }
            }
            fixture.callSuccessfully(EtcdMethods.AUTH_STATUS, AuthStatusRequest.getDefaultInstance());
        }
    }
}
