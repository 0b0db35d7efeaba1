package dev.quoin.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.rpc.AuthUserListResponse;
import dev.quoin.protocol.rpc.SnapshotResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that large responses are converted to JSON as clients read them. */
final class LargeResponsesTest extends HttpTest {

    @Test
    void eventLoopDoesNotConvertLargeResponse() throws Exception {
        byte[] users = AuthUserListResponse.newBuilder()
                .addAllUsers(Collections.nCopies(200_000, "some-user"))
                .build()
                .toByteArray();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        BlockingQueue<Long> allocatedOnLoop = new LinkedBlockingQueue<>();
        api.unary("/etcdserverpb.Auth/UserList", (call, request) -> {
            long before = threads.getCurrentThreadAllocatedBytes();
            call.complete(ByteBuffer.wrap(users));
            allocatedOnLoop.add(threads.getCurrentThreadAllocatedBytes() - before);
        });
        start();
        // The first response also loads classes on the loop.
        post("/v3/auth/user/list", "{}");
        allocatedOnLoop.take();

        assertThat(post("/v3/auth/user/list", "{}").body().split("some-user")).hasSize(200_001);
        assertThat(allocatedOnLoop.take()).isLessThan(users.length);
    }

    @Test
    void largeAndSmallResponsesOfStreamKeepTheirOrder() throws Exception {
        api.streaming("/etcdserverpb.Maintenance/Snapshot", MethodKind.SERVER_STREAM, call -> {
            for (int i = 1; i <= 6; i++) {
                call.send(ByteBuffer.wrap(SnapshotResponse.newBuilder()
                        .setRemainingBytes(i)
                        .setBlob(ByteString.copyFrom(new byte[i % 2 * 200_000]))
                        .build()
                        .toByteArray()));
            }
            call.close(StatusCode.OK, "");
            return message -> {};
        });
        start();

        List<String> lines =
                post("/v3/maintenance/snapshot", "{}").body().lines().toList();

        assertThat(lines).hasSize(6);
        for (int i = 1; i <= 6; i++) {
            assertThat(lines.get(i - 1)).startsWith("{\"result\":{\"remaining_bytes\":\"" + i + "\"");
        }
    }

    /** Serves a stream that sends each of the returned messages twice: whole, and then in pieces. */
    private List<byte[]> serveMessagesOfManySizes() throws Exception {
        List<byte[]> messages = Stream.of(1, 8_189, 8_190, 24_567, 24_570, 25_000, 49_134, 49_137, 200_000, 200_001, 2)
                .map(LargeResponsesTest::blob)
                .toList();
        api.streaming("/etcdserverpb.Maintenance/Snapshot", MethodKind.SERVER_STREAM, call -> {
            for (byte[] wire : messages) {
                Runnable pieces = () -> {
                    call.send(ByteBuffer.wrap(wire, 0, 2));
                    call.send(ByteBuffer.wrap(wire, 2, wire.length - 2));
                };
                call.send(ByteBuffer.wrap(wire));
                if (call.previewLargeMessage(wire.length)) {
                    pieces.run();
                }
                call.beginLargeMessage(wire.length);
                pieces.run();
            }
            call.close(StatusCode.OK, "");
            return message -> {};
        });
        start();
        return messages;
    }

    @Test
    void eachMessageOfStreamIsOneChunk() throws Exception {
        StringBuilder chunks = new StringBuilder();
        for (byte[] wire : serveMessagesOfManySizes()) {
            String line = "{\"result\":" + ReferenceJson.write(SnapshotResponse.parseFrom(wire)) + "}\n";
            chunks.repeat(Integer.toHexString(line.length()) + "\r\n" + line + "\r\n", 2);
        }

        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write("POST /v3/maintenance/snapshot HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .endsWith("\r\n\r\n" + chunks + "0\r\n\r\n");
        }
    }

    @Test
    void eachMessageOfWebSocketIsOneFrame() throws Exception {
        List<byte[]> messages = serveMessagesOfManySizes();
        try (RawWebSocket socket = new RawWebSocket(connect(), "/v3/maintenance/snapshot")) {
            for (byte[] wire : messages) {
                assertThat(socket.read(RawWebSocket.TEXT)).isEqualTo(result(wire));
                assertThat(socket.read(RawWebSocket.TEXT)).isEqualTo(result(wire));
            }
            socket.read(RawWebSocket.CLOSE);
        }
    }

    @Test
    void controlFramesFollowTheFrameThatIsBeingWritten() throws Exception {
        byte[] wire = blob(200_000);
        int half = wire.length / 2;
        api.streaming("/etcdserverpb.Maintenance/Snapshot", MethodKind.SERVER_STREAM, call -> {
            if (call.previewLargeMessage(wire.length)) {
                call.send(ByteBuffer.wrap(wire));
            }
            call.beginLargeMessage(wire.length);
            call.send(ByteBuffer.wrap(wire, 0, half));
            return new CallListener() {
                @Override
                public void onMessage(ByteBuffer message) {}

                @Override
                public void onHalfClose() {
                    call.send(ByteBuffer.wrap(wire, half, wire.length - half));
                }
            };
        });
        start();

        try (RawWebSocket socket = new RawWebSocket(connect(), "/v3/maintenance/snapshot")) {
            int length = socket.readHeader(RawWebSocket.TEXT);
            socket.write(RawWebSocket.PING, "older");
            socket.write(RawWebSocket.PING, "newer");
            socket.write(RawWebSocket.CLOSE, "");

            assertThat(socket.readPayload(length)).isEqualTo(result(wire));
            assertThat(socket.read(RawWebSocket.PONG)).isEqualTo("newer");
            assertThat(socket.read(RawWebSocket.CLOSE)).isEmpty();
        }
    }

    @Test
    void responseThatFailsMidwayNeverLooksComplete() throws Exception {
        byte[] wire = blob(200_000);
        api.unary("/etcdserverpb.Auth/UserList", (call, request) -> {
            byte[] users = AuthUserListResponse.newBuilder()
                    .addAllUsers(Collections.nCopies(20_000, "some-user"))
                    .build()
                    .toByteArray();
            call.sendInPieces(users.length, message -> {});
            call.send(ByteBuffer.wrap(users));
            call.close(StatusCode.INTERNAL, "failed after the last piece");
        });
        api.streaming("/etcdserverpb.Maintenance/Snapshot", MethodKind.SERVER_STREAM, call -> {
            call.beginLargeMessage(wire.length);
            call.send(ByteBuffer.wrap(wire, 0, wire.length / 2));
            call.close(StatusCode.OK, "");
            return message -> {};
        });
        start();

        assertThatThrownBy(() -> post("/v3/auth/user/list", "{}")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> post("/v3/maintenance/snapshot", "{}")).isInstanceOf(IOException.class);
    }

    @Test
    void webSocketReceivesPiecesAsOneMessage() throws Exception {
        byte[] wire = blob(200_000);
        api.streaming("/etcdserverpb.Maintenance/Snapshot", MethodKind.SERVER_STREAM, call -> {
            call.beginLargeMessage(wire.length);
            call.send(ByteBuffer.wrap(wire, 0, 2));
            call.send(ByteBuffer.wrap(wire, 2, wire.length - 2));
            return message -> {};
        });
        start();
        StringBuilder text = new StringBuilder();
        CompletableFuture<String> message = new CompletableFuture<>();
        WebSocket socket = client.newWebSocketBuilder()
                .buildAsync(
                        URI.create("ws://" + url("").getAuthority() + "/v3/maintenance/snapshot"),
                        new WebSocket.Listener() {
                            @Override
                            public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
                                text.append(part);
                                if (last) {
                                    message.complete(text.toString());
                                }
                                from.request(1);
                                return null;
                            }
                        })
                .join();
        try {
            assertThat(message.get(60, TimeUnit.SECONDS))
                    .isEqualTo("{\"result\":" + ReferenceJson.write(SnapshotResponse.parseFrom(wire)) + "}");
        } finally {
            socket.abort();
        }
    }

    @Test
    void stalledClientLosesItsCallToClientThatReads() throws Exception {
        config.put("max-large-responses", "1MiB");
        // A call does not count as stalled while its loop converts a slice. With one loop, the first call is always
        // waiting for its socket when the second call begins.
        net.put("event-loops", "1");
        byte[] wire = blob(12 << 20);
        CountDownLatch opened = new CountDownLatch(1);
        CountDownLatch cancelled = new CountDownLatch(1);
        api.streaming("/etcdserverpb.Maintenance/Snapshot", MethodKind.SERVER_STREAM, call -> {
            call.send(ByteBuffer.wrap(wire));
            if (opened.getCount() == 0) {
                call.close(StatusCode.OK, "");
            }
            opened.countDown();
            return new CallListener() {
                @Override
                public void onMessage(ByteBuffer message) {}

                @Override
                public void onCancel() {
                    cancelled.countDown();
                }
            };
        });
        start();

        try (Socket stalled = connect()) {
            stalled.getOutputStream()
                    .write("POST /v3/maintenance/snapshot HTTP/1.1\r\nHost: x\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(stalled.getInputStream().read()).isEqualTo('H');

            assertThat(post("/v3/maintenance/snapshot", "{}").body().length()).isGreaterThan(16 << 20);
            assertThat(cancelled.await(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static String result(byte[] wire) throws IOException {
        return "{\"result\":" + ReferenceJson.write(SnapshotResponse.parseFrom(wire)) + "}";
    }

    private static byte[] blob(int size) {
        return SnapshotResponse.newBuilder()
                .setBlob(ByteString.copyFrom(new byte[size]))
                .build()
                .toByteArray();
    }
}
