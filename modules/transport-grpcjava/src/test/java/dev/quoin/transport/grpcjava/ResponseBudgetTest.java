package dev.quoin.transport.grpcjava;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.auth.ClearText;
import dev.quoin.testkit.transport.TestApi;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.testkit.transport.TransportClient.ClientCall;
import dev.quoin.testkit.transport.TransportHarness;
import dev.quoin.tests.harness.GrpcTestClient;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the budget for large responses. */
@Timeout(60)
final class ResponseBudgetTest {
    private static final String LIST = "/quoin.test.Kit/List";
    private static final String PAGE = "/quoin.test.Kit/Page";
    private static final String WRITE = "/quoin.test.Kit/Write";

    private final CountDownLatch sent = new CountDownLatch(1);
    private ClientTransport transport;
    private InetSocketAddress address;

    /** Starts a server whose response has as many MiB as the request has bytes. */
    @BeforeEach
    void start() {
        TestApi api = new TestApi().unary(LIST, (call, request) -> {
            List<ByteBuffer> parts = Stream.generate(() -> call.allocate(1 << 20))
                    .limit(request.remaining())
                    .toList();
            call.send(parts);
            call.close(StatusCode.OK, "");
            sent.countDown();
        });
        api.unary(PAGE, (call, request) -> call.complete(call.allocate(100_000)));
        api.unary(WRITE, (call, request) -> call.complete(ByteBuffer.allocate(3 << 20)));
        transport = new GrpcJavaTransportProvider()
                .open(
                        Settings.spec().read(Map.of("max-large-responses", "5MiB")),
                        new ClientTransportContext(
                                List.of(URI.create("http://127.0.0.1:0")),
                                api,
                                new ClearText(),
                                TransportHarness.LIMITS));
        address = transport.start().getFirst();
    }

    @AfterEach
    void stop() {
        transport.close();
    }

    private static ClientCall list(TransportClient client, int mebibytes) {
        ClientCall call = client.call(LIST, MethodKind.BIDIRECTIONAL, Map.of(), null);
        call.send(new byte[mebibytes]);
        call.halfClose();
        return call;
    }

    @Test
    void refusesResponseAboveTheLimit() throws Exception {
        try (TransportClient client = new GrpcTestClient(address)) {
            ClientCall refused = list(client, 6);
            assertThat(refused.read() == null).isTrue();
            assertThat(refused.outcome().code()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
            assertThat(list(client, 3).read()).hasSize(3 << 20);
        }
    }

    @Test
    void servesShortResponseWhileLongOnesFillTheBudget() throws Exception {
        try (TransportClient slow = new GrpcTestClient(address);
                TransportClient client = new GrpcTestClient(address)) {
            list(slow, 5);
            assertThat(sent.await(60, TimeUnit.SECONDS)).isTrue();
            ClientCall page = client.call(PAGE, MethodKind.BIDIRECTIONAL, Map.of(), null);
            page.send(new byte[0]);
            page.halfClose();
            assertThat(page.read()).hasSize(100_000);
        }
    }

    @Test
    void neverRefusesTheResponseToAnAppliedWrite() throws Exception {
        try (TransportClient stalled = new GrpcTestClient(address);
                TransportClient client = new GrpcTestClient(address)) {
            list(stalled, 3);
            assertThat(sent.await(60, TimeUnit.SECONDS)).isTrue();
            ClientCall write = client.call(WRITE, MethodKind.BIDIRECTIONAL, Map.of(), null);
            write.send(new byte[0]);
            write.halfClose();
            assertThat(write.read()).hasSize(3 << 20);
        }
    }

    @Test
    void stalledClientLosesItsResponseToClientThatRetries() throws Exception {
        try (TransportClient stalled = new GrpcTestClient(address);
                TransportClient client = new GrpcTestClient(address)) {
            ClientCall unread = list(stalled, 3);
            assertThat(sent.await(60, TimeUnit.SECONDS)).isTrue();

            byte[] response;
            do {
                response = list(client, 3).read();
            } while (response == null);

            assertThat(response).hasSize(3 << 20);
            // The reset is a task on the stalled connection's event loop. Reading before it runs could finish the call.
            assertThat(list(stalled, 1).read()).hasSize(1 << 20);
            assertThat(unread.read() == null).isTrue();
            assertThat(unread.outcome().code()).isNotEqualTo(StatusCode.OK);
        }
    }
}
