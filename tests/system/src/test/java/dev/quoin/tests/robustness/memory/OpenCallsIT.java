package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Metadata;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Leaves calls open until a member with a fixed heap refuses one. */
@Tag("gate")
class OpenCallsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_CONNECTIONS = 5000;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "grpc,/etcdserverpb.KV/Range,0,0,200",
        "grpc,/etcdserverpb.KV/Range,850,0,200",
        "'grpc,http',/v3/kv/range,0,0,50",
        "grpc,/etcdserverpb.Watch/Watch,15000,0,20",
        "grpcjava,/etcdserverpb.KV/Range,0,0,200",
        "grpcjava,/etcdserverpb.Watch/Watch,15000,0,20",
        "grpcjava,/etcdserverpb.KV/Put,0,16000,4"
    })
    void refusesCallsAndLives(String transport, String method, int headerBytes, int requestBytes, int perConnection)
            throws IOException {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory)
                .flag("--memory", "192MiB")
                .flag("--transport", transport);
        byte[] calls = calls(method, headerBytes, requestBytes, perConnection);
        List<Socket> sockets = new ArrayList<>();
        try (Node node = spec.start()) {
            try {
                boolean refused = false;
                while (!refused && sockets.size() < MAX_CONNECTIONS) {
                    sockets.add(new Socket(
                            InetAddress.getLoopbackAddress(), node.ports().client()));
                    refused = isRefused(sockets.getLast(), calls);
                }
                assertThat(refused).isTrue();
                assertThat(sockets).hasSizeGreaterThan(20);
                if (!transport.equals("grpcjava")) {
                    assertThat(serves(node, new Metadata())).as(node::logTail).isTrue();
                }
            } finally {
                for (Socket socket : sockets) {
                    socket.close();
                }
            }

            // This call fits only after the others have released their memory.
            Metadata large = new Metadata();
            large.put(Metadata.Key.of("padding", Metadata.ASCII_STRING_MARSHALLER), "p".repeat(100_000));
            Poll.untilSuccess(
                    "a large call to succeed, or the member to exit",
                    TIMEOUT,
                    () -> assertThat(!node.isAlive() || serves(node, large)).isTrue());
            assertThat(node.isAlive()).as(node::logTail).isTrue();
        }
    }

    private static boolean serves(Node node, Metadata headers) {
        try (ApiClient client = node.client()) {
            return client.with(headers)
                    .callAsync(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance())
                    .handle((response, _) -> response instanceof StatusResponse)
                    .join();
        }
    }

    /** Returns true if the member ends a call or the connection before it acknowledges the second SETTINGS frame. */
    private static boolean isRefused(Socket socket, byte[] calls) throws IOException {
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        try {
            socket.getOutputStream().write(calls);
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            for (int acknowledged = 0; acknowledged < 2; ) {
                int lengthAndType = in.readInt();
                int flags = in.readByte();
                in.skipNBytes(Integer.BYTES + (lengthAndType >>> 8));
                int type = lengthAndType & 0xff;
                if (type == HEADERS && (flags & END_STREAM) != 0) {
                    return true;
                }
                acknowledged += type == SETTINGS && flags == ACK ? 1 : 0;
            }
            return false;
        } catch (IOException closed) {
            return true;
        }
    }

    private static byte[] calls(String method, int headerBytes, int requestBytes, int count) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        frame(out, SETTINGS, 0, 0, new byte[0]);
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        header(headers, ":method", "POST");
        header(headers, ":scheme", "http");
        header(headers, ":authority", "localhost");
        header(headers, ":path", method);
        header(headers, "content-type", method.startsWith("/v3/") ? "application/json" : "application/grpc");
        header(headers, "te", "trailers");
        header(headers, "padding", "p".repeat(headerBytes));
        for (int stream = 1; stream < 2 * count; stream += 2) {
            frame(out, HEADERS, END_HEADERS, stream, headers.toByteArray());
            if (requestBytes > 0) {
                frame(
                        out,
                        DATA,
                        0,
                        stream,
                        ByteBuffer.allocate(5 + requestBytes)
                                .putInt(1, requestBytes)
                                .array());
            }
        }
        frame(out, SETTINGS, 0, 0, new byte[0]);
        return out.toByteArray();
    }

    /** Writes an HPACK literal without indexing, so that each call has its own copy. */
    private static void header(ByteArrayOutputStream out, String name, String value) {
        out.write(0);
        for (String text : List.of(name, value)) {
            int rest = text.length();
            if (rest >= 127) {
                out.write(127);
                for (rest -= 127; rest >= 128; rest >>= 7) {
                    out.write(rest | 128);
                }
            }
            out.write(rest);
            out.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static void frame(ByteArrayOutputStream out, int type, int flags, int stream, byte[] payload) {
        out.writeBytes(ByteBuffer.allocate(9)
                .putInt((payload.length << 8) | type)
                .put((byte) flags)
                .putInt(stream)
                .array());
        out.writeBytes(payload);
    }
}
