package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.reflection.ServerReflectionRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Tests that a client that sends requests without reading the responses cannot make the member queue them. */
class StreamBackpressureTest {
    @Test
    void keepAliveWaitsForClientToRead() {
        waitsForClientToRead(
                EtcdMethods.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setID(1).build());
    }

    @Test
    void reflectionWaitsForClientToRead() {
        waitsForClientToRead(
                EtcdMethods.REFLECTION,
                ServerReflectionRequest.newBuilder().setListServices("").build());
    }

    private static void waitsForClientToRead(EtcdMethods method, MessageLite request) {
        try (NodeFixture fixture = new NodeFixture()) {
            RecordedCall call = fixture.stream(method, request);
            fixture.run("the second message is requested", () -> call.requested() == 2);

            call.ready(false);
            fixture.onLoop(() -> call.listener().onMessage(ByteBuffer.wrap(request.toByteArray())));
            fixture.run("the second response is sent", () -> call.messages().size() == 2);
            assertThat(call.requested()).isEqualTo(2);

            call.ready(true);
            fixture.run("the third message is requested", () -> call.requested() == 3);
        }
    }
}
