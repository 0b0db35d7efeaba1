package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.core.auth.rules.MethodRules;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.testkit.transport.TransportHarness;
import dev.quoin.tests.harness.GrpcTestClient;
import dev.quoin.tests.simulated.calls.DeferringMember.Deferral;
import dev.quoin.transport.grpc.GrpcClientTransportProvider;
import dev.quoin.transport.grpcjava.GrpcJavaTransportProvider;
import dev.quoin.transport.http.HttpTransportProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends every streaming RPC through every deferral, on each transport. The transport has received the requests, and any
 * half-close or cancellation, before the member lets the stream proceed.
 */
@Timeout(60)
class DeferredStreamsTest {
    private static final Map<EtcdMethods, String> JSON_PATHS = Map.of(
            EtcdMethods.WATCH, "/v3/watch",
            EtcdMethods.LEASE_KEEP_ALIVE, "/v3/lease/keepalive",
            EtcdMethods.MAINTENANCE_SNAPSHOT, "/v3/maintenance/snapshot",
            EtcdMethods.ELECTION_OBSERVE, "/v3/election/observe");

    enum Transport {
        GRPC,
        GRPC_JAVA,
        HTTP,
        WEB_SOCKET
    }

    /** The client's last action while its stream waits. */
    private enum Action {
        CANCEL,
        SEND,
        HALF_CLOSE,
        HALF_CLOSE_WITHOUT_REQUEST
    }

    private record Script(EtcdMethods method, Action action) {
        boolean hasManyRequests() {
            return method.kind() != MethodKind.SERVER_STREAM;
        }

        boolean halfCloses() {
            return !hasManyRequests() || action == Action.HALF_CLOSE || action == Action.HALF_CLOSE_WITHOUT_REQUEST;
        }

        List<String> requests() {
            return action == Action.HALF_CLOSE_WITHOUT_REQUEST
                    ? List.of()
                    : Collections.nCopies(hasManyRequests() ? 2 : 1, request(method));
        }

        boolean isPossibleOn(Transport transport) {
            boolean isServed =
                    transport == Transport.GRPC || transport == Transport.GRPC_JAVA || JSON_PATHS.containsKey(method);
            boolean choosesHalfClose = hasManyRequests() && transport != Transport.WEB_SOCKET;
            return isServed && (choosesHalfClose || action == Action.SEND || action == Action.CANCEL);
        }
    }

    private record Waiting(Script script, ClientStream client, SerializedApi.ServedCall server) {}

    /** Returns a request that gets a response at once. */
    private static String request(EtcdMethods method) {
        return switch (method) {
            case KV_RANGE_STREAM -> "{\"key\":\"aw==\"}";
            case WATCH -> "{\"create_request\":{\"key\":\"aw==\"}}";
            case LEASE_KEEP_ALIVE -> "{\"ID\":1}";
            case ELECTION_OBSERVE -> "{\"name\":\"aw==\"}";
            case REFLECTION, REFLECTION_ALPHA -> "{\"list_services\":\"*\"}";
            case MAINTENANCE_SNAPSHOT, HEALTH_WATCH, RECORDER_RECORD -> "{}";
            default -> throw new AssertionError("add a request, and any JSON path, for " + method);
        };
    }

    static Stream<Arguments> combinations() {
        return Stream.of(Transport.values())
                .flatMap(transport -> Stream.of(Deferral.values()).map(deferral -> Arguments.of(transport, deferral)));
    }

    private static List<Script> scripts(Transport transport, Deferral deferral) {
        return Stream.of(EtcdMethods.values())
                .filter(method -> method.kind() != MethodKind.UNARY && deferral.appliesTo(method))
                .flatMap(method -> Stream.of(Action.values()).map(action -> new Script(method, action)))
                .filter(script -> script.isPossibleOn(transport))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void deferredStreamLosesNothing(Transport transport, Deferral deferral) throws Exception {
        List<Waiting> streams = new ArrayList<>();
        try (DeferringMember deferring = new DeferringMember(deferral);
                SerializedApi api = new SerializedApi(deferring.member);
                ClientTransport server = open(transport, api, deferring.directory)) {
            InetSocketAddress address = server.start().getFirst();
            try (TransportClient grpc = new GrpcTestClient(address)) {
                for (Script script : scripts(transport, deferral)) {
                    ClientStream client = send(script, transport, grpc, address, deferring.token);
                    streams.add(new Waiting(script, client, api.nextStream()));
                    client.awaitReceipt();
                    if (script.action == Action.CANCEL) {
                        client.cancel();
                        streams.getLast().server.cancelled.await();
                    }
                }
                assertThat(streams).isNotEmpty().noneMatch(stream -> stream.server.isHandled);

                api.enter(deferring::release);

                for (Waiting stream : streams) {
                    if (stream.script.action != Action.CANCEL) {
                        expectResponses(stream, deferral);
                    }
                }
                assertThat(streams)
                        .noneMatch(stream -> stream.script.action == Action.CANCEL && stream.server.isHandled);
                expectWatches(streams, api, deferring);
            } finally {
                for (Waiting stream : streams) {
                    stream.client.cancel();
                }
            }
        }
    }

    private static void expectResponses(Waiting stream, Deferral deferral) {
        Script script = stream.script;
        if (deferral == Deferral.NEW_ROLE_ACCOUNT
                && MethodRules.of(script.method).guard() == MethodRules.Guard.LOCAL_ADMIN) {
            // No group grants the root role.
            expect(stream, EtcdError.PERMISSION_DENIED.text());
            return;
        }
        script.requests().forEach(_ -> expect(stream, ClientStream.RESPONSE));
        // Watches continue after a half-close.
        if (script.hasManyRequests() && script.halfCloses() && script.method != EtcdMethods.WATCH) {
            expect(stream, ClientStream.END);
        }
    }

    private static void expect(Waiting stream, String event) {
        try {
            assertThat(stream.client.next()).as("%s", stream.script).contains(event);
        } catch (Exception e) {
            throw new AssertionError(stream.script + " did not get " + event, e);
        }
    }

    /** Checks that the watches exist, because a refusal is a response too, and that a cancellation removes them. */
    private static void expectWatches(List<Waiting> streams, SerializedApi api, DeferringMember deferring)
            throws Exception {
        for (Waiting stream : streams) {
            if (stream.script.method == EtcdMethods.WATCH && stream.script.action != Action.CANCEL) {
                long before = countWatches(api, deferring);
                stream.client.cancel();
                stream.server.cancelled.await();
                assertThat(before - countWatches(api, deferring))
                        .as("%s", stream.script)
                        .isEqualTo(stream.script.requests().size());
            }
        }
    }

    private static long countWatches(SerializedApi api, DeferringMember deferring) throws IOException {
        synchronized (api) {
            api.runAgents();
            return deferring.countWatches("k");
        }
    }

    private static ClientStream send(
            Script script, Transport transport, TransportClient grpc, InetSocketAddress address, String token)
            throws Exception {
        String path = JSON_PATHS.get(script.method);
        return switch (transport) {
            case GRPC, GRPC_JAVA ->
                new ClientStream.Grpc(grpc, script.method, token, script.requests(), script.halfCloses());
            case HTTP -> new ClientStream.Json(address).post(path, token, script.requests(), script.halfCloses());
            case WEB_SOCKET -> new ClientStream.Json(address).upgrade(path, token, script.requests());
        };
    }

    private static ClientTransport open(Transport transport, ApiHandler api, Authenticator users) {
        ClientTransportProvider provider = switch (transport) {
            case GRPC -> new GrpcClientTransportProvider();
            case GRPC_JAVA -> new GrpcJavaTransportProvider();
            case HTTP, WEB_SOCKET -> new HttpTransportProvider();
        };
        List<URI> urls = List.of(URI.create("http://127.0.0.1:0"));
        return provider.open(
                provider.configSpec().read(Map.of()),
                new ClientTransportContext(urls, api, users, TransportHarness.LIMITS));
    }
}
