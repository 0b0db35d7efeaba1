package dev.quoin.tests.fuzz;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.TransportLimits;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.transport.TestApi;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The API behind the transports under test. It serves every method of etcd, and echoes each request. */
final class EchoApi implements Authenticator {
    private static final TransportLimits LIMITS =
            new TransportLimits(8 << 10, 4, Duration.ofSeconds(5), Duration.ofHours(2), Duration.ofSeconds(20));

    private EchoApi() {}

    static ClientTransportContext context() {
        TestApi api = new TestApi();
        for (EtcdMethods method : EtcdMethods.values()) {
            MethodKind kind = MethodKind.valueOf(method.kind().name());
            if (kind == MethodKind.UNARY) {
                api.unary(method.path(), (call, request) -> call.complete(echo(call, request)));
            } else {
                api.streaming(method.path(), kind, EchoApi::stream);
            }
        }
        return new ClientTransportContext(List.of(), api, new EchoApi(), LIMITS);
    }

    /** Wraps a request in a field that no response declares, so that the result is a valid response of any method. */
    private static ByteBuffer echo(Call call, ByteBuffer request) {
        byte[] bytes = new byte[request.remaining()];
        request.get(bytes);
        byte[] response = new WireBuffer(bytes.length).message(999, bytes).toByteArray();
        return call.allocate(response.length).put(response).flip();
    }

    private static CallListener stream(Call call) {
        call.request(1);
        return new CallListener() {
            @Override
            public void onMessage(ByteBuffer message) {
                call.send(echo(call, message));
                call.request(1);
            }

            @Override
            public void onHalfClose() {
                call.close(StatusCode.OK, "");
            }
        };
    }

    @Override
    public Optional<TlsMaterial> tls(Listener listener) {
        return Optional.empty();
    }

    @Override
    public Identity identify(Credentials credentials) {
        return Identity.anonymous();
    }

    @Override
    public void close() {}
}
