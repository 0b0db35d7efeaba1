package dev.quoin.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.rpc.AuthUserListResponse;
import dev.quoin.protocol.rpc.PutRequest;
import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that bursts which exceed the memory limits are served, if their clients keep sending and reading. */
final class BurstsTest extends HttpTest {
    private static final int CLIENTS = 24;

    @Test
    void largeBodiesWaitForMemory() {
        byte[] body = servePut();

        assertThat(burst("/v3/kv/put", BodyPublishers.ofByteArray(body))).containsOnly("{}");
        BodyPublisher chunked = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body));
        assertThat(burst("/v3/kv/put", chunked)).containsOnly("{}");
    }

    @Test
    void stalledSenderLosesItsTurn() throws Exception {
        config.put("body-timeout", "1h");
        byte[] body = servePut();
        String head = "POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: 2000000\r\n\r\n";

        try (Socket stalled = connect()) {
            stalled.getOutputStream().write((head + " ".repeat(300_000)).getBytes(StandardCharsets.US_ASCII));

            assertThat(burst("/v3/kv/put", BodyPublishers.ofByteArray(body))).containsOnly("{}");
        }
    }

    @Test
    void responsesThatArriveTogetherAreAllSent() {
        config.put("max-large-responses", "1MiB");
        net.put("event-loops", "1");
        List<String> users = Collections.nCopies(200, "u".repeat(1000));
        byte[] response =
                AuthUserListResponse.newBuilder().addAllUsers(users).build().toByteArray();
        List<Call> calls = new ArrayList<>();
        api.unary("/etcdserverpb.Auth/UserList", (call, request) -> {
            calls.add(call);
            if (calls.size() == CLIENTS) {
                calls.forEach(each -> each.complete(ByteBuffer.wrap(response)));
            }
        });
        start();

        assertThat(burst("/v3/auth/user/list", BodyPublishers.noBody()))
                .containsOnly("{\"users\":[\"" + String.join("\",\"", users) + "\"]}");
    }

    /** Starts a server that accepts only one request, and returns that request's JSON. */
    private byte[] servePut() {
        config.put("max-held-requests", "2MiB");
        byte[] value = new byte[150_000];
        new Random(1).nextBytes(value);
        byte[] expected = PutRequest.newBuilder()
                .setValue(ByteString.copyFrom(value))
                .build()
                .toByteArray();
        api.unary("/etcdserverpb.KV/Put", (call, request) -> {
            if (request.equals(ByteBuffer.wrap(expected))) {
                call.complete(ByteBuffer.allocate(0));
            } else {
                call.fail(StatusCode.INVALID_ARGUMENT, "the request is damaged");
            }
        });
        start();
        return ("{\"value\":\"" + Base64.getEncoder().encodeToString(value) + "\"}")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private List<String> burst(String path, BodyPublisher body) {
        List<CompletableFuture<HttpResponse<String>>> responses = Stream.generate(
                        () -> client.sendAsync(request(path).POST(body).build(), HttpResponse.BodyHandlers.ofString()))
                .limit(CLIENTS)
                .toList();
        return responses.stream().map(response -> response.join().body()).toList();
    }
}
