package dev.quoin.tests.robustness.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Ports;
import io.grpc.Metadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/** Makes one call, and abandons it at a random moment and in a random way. */
final class CancelingClient {
    private static final double MIN_NANOS = 10_000;
    private static final double MAX_NANOS = 40_000_000;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Ports ports;
    private final String token;
    private final Random random;

    CancelingClient(Ports ports, String token, long seed) {
        this.ports = ports;
        this.token = token;
        this.random = new Random(seed);
    }

    static ApiClient withToken(ApiClient client, String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return client.with(headers);
    }

    /** Returns a delay whose logarithm is uniform, so that both short and long calls are hit in each phase. */
    private long delayNanos() {
        return (long) (MIN_NANOS * Math.pow(MAX_NANOS / MIN_NANOS, random.nextDouble()));
    }

    /** Disconnects, lets the deadline pass, or resets the stream. The last two use a connection that stays open. */
    void grpc(ApiClient shared, EtcdMethods method, Message request) {
        int way = random.nextInt(8);
        if (way == 0) {
            try (ApiClient own = new ApiClient(ports)) {
                own.call(EtcdMethods.HEALTH_CHECK, EtcdMethods.HEALTH_CHECK.request(), Message.class);
                sendAndPause(withToken(own, token).open(method), method, request);
            }
        } else if (way < 3 && method.kind() == MethodKind.UNARY) {
            shared.within(Duration.ofNanos(delayNanos()))
                    .callAsync(method, request)
                    .exceptionally(_ -> request)
                    .join();
        } else {
            try (ApiStream stream = shared.open(method)) {
                sendAndPause(stream, method, request);
            }
        }
    }

    private void sendAndPause(ApiStream stream, EtcdMethods method, Message request) {
        if (random.nextInt(12) > 0) {
            stream.send(request);
            if (random.nextInt(method.kind() == MethodKind.BIDIRECTIONAL ? 2 : 12) > 0) {
                stream.halfClose();
            }
        }
        // Without a pause, the request and its cancellation arrive together.
        LockSupport.parkNanos(random.nextInt(4) == 0 ? 0 : delayNanos());
    }

    void json(String path, Message request) throws IOException {
        abandon("POST /v3/" + path, HttpExchange.json(request).toString().getBytes(UTF_8));
    }

    void console(EtcdMethods method, Message request) throws IOException {
        if (method.kind() == MethodKind.UNARY) {
            abandon("POST /console/call" + method.path(), request.toByteArray());
        } else {
            // A console stream outlives its connections, so the browser closes it with a request.
            String id = complete("POST /console/open" + method.path(), request.toByteArray());
            abandon("POST /console/read/" + id, new byte[0]);
            exchange("POST /console/close/" + id, new byte[0]);
        }
    }

    /**
     * Sends all or part of an HTTP request, may read the bytes received so far, and closes or resets the connection.
     */
    void abandon(String target, byte[] body) throws IOException {
        try (Socket socket = begin(target, body.length, "keep-alive")) {
            socket.getOutputStream().write(body, 0, random.nextInt(12) == 0 ? body.length / 2 : body.length);
            LockSupport.parkNanos(delayNanos());
            if (random.nextBoolean()) {
                socket.getInputStream().skipNBytes(socket.getInputStream().available());
            } else {
                socket.setSoLinger(true, 0);
            }
        }
    }

    /** Returns the body of the response to a request that must succeed. */
    String complete(String target, byte[] body) throws IOException {
        String response = exchange(target, body);
        assertThat(response).as(target).startsWith("HTTP/1.1 20");
        return response.substring(response.indexOf("\r\n\r\n")).strip();
    }

    /** Returns the whole response to a request. */
    String exchange(String target, byte[] body) throws IOException {
        try (Socket socket = begin(target, body.length, "close")) {
            socket.getOutputStream().write(body);
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private Socket begin(String target, int length, String connection) throws IOException {
        String credentials = target.contains(" /v2/")
                ? "Basic " + Base64.getEncoder().encodeToString("root:pw".getBytes(UTF_8))
                : token;
        String head = String.join(
                "\r\n",
                target + " HTTP/1.1",
                "Host: 127.0.0.1:" + ports.client(),
                "Authorization: " + credentials,
                "X-Quoin-Console: 1",
                "Connection: " + connection,
                "Content-Length: " + length,
                "\r\n");
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.client());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream().write(head.getBytes(UTF_8));
        return socket;
    }
}
