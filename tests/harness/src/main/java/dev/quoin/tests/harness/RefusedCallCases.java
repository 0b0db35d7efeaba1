package dev.quoin.tests.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.transport.Cases;
import dev.quoin.testkit.transport.TestApi;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.testkit.transport.TransportHarness;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests an option of the transport SPI that both bundled gRPC transports implement. */
public interface RefusedCallCases extends Cases {
    @Test
    default void clientRepeatsUnprocessedCallOnAnotherConnection() throws Exception {
        List<String> connections = new CopyOnWriteArrayList<>();
        TestApi api = new TestApi().streaming(METHOD, MethodKind.SERVER_STREAM, call -> {
            connections.add(call.remoteAddress());
            if (connections.size() == 1) {
                call.retryElsewhere();
                call.fail(StatusCode.UNAVAILABLE, "use another member");
            } else {
                call.close(StatusCode.OK, "");
            }
            return request -> {};
        });
        TransportClient.ClientCall call = harness()
                .client(harness().start(api, TransportHarness.LIMITS).address())
                .call(METHOD, MethodKind.SERVER_STREAM, Map.of(), null);
        call.send(new byte[1]);
        call.halfClose();

        assertThat(call.outcome()).isEqualTo(OK);
        assertThat(connections).hasSize(2).doesNotHaveDuplicates();
    }
}
