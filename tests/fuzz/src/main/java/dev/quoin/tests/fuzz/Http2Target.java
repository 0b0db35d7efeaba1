package dev.quoin.tests.fuzz;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;
import static io.netty.handler.codec.http2.Http2FrameTypes.CONTINUATION;
import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.PRIORITY;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;

import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.net.loop.EmbeddedPort;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.transport.grpc.client.ClientTransportSettings;
import dev.quoin.transport.grpc.client.GrpcProtocol;
import dev.quoin.transport.grpc.http2.HeaderBlock;
import dev.quoin.transport.http.HttpTransportProvider;
import dev.quoin.transport.http.wire.HttpOptions;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Sends HTTP/2 frames to the client port. Netty's frame reader must accept everything that the server writes. */
final class Http2Target implements Target {
    private static final byte[] PREFACE = Inputs.bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int PADDED = 8;

    private final ClientTransportContext context = EchoApi.context();
    private final ConfigValues grpcConfig = ClientTransportSettings.spec().read(Map.of());
    private final ConfigValues httpConfig = HttpOptions.spec().read(Map.of());

    @Override
    public List<byte[]> seeds() throws IOException {
        byte[] settings = frame(SETTINGS, 0, 0, new byte[0]);
        byte[] put = grpc(EtcdMethods.KV_PUT)
                .field("grpc-timeout", "10S")
                .field("token", "t")
                .build();
        byte[] watch = grpc(EtcdMethods.WATCH).build();
        byte[] message = message(0, Inputs.bytes("a request"));
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(new byte[1000]);
        }
        return Stream.of(
                        List.of(settings, frame(HEADERS, END_HEADERS, 1, put), frame(DATA, END_STREAM, 1, message)),
                        List.of(
                                settings,
                                frame(
                                        HEADERS,
                                        END_HEADERS,
                                        1,
                                        grpc(EtcdMethods.KV_PUT)
                                                .field("grpc-encoding", "gzip")
                                                .build()),
                                frame(DATA, END_STREAM, 1, message(1, compressed.toByteArray()))),
                        List.of(
                                frame(SETTINGS, 0, 0, HexFormat.of().parseHex("000400000004000100000000")),
                                frame(HEADERS, 0, 1, Arrays.copyOf(watch, 9)),
                                frame(CONTINUATION, END_HEADERS, 1, Arrays.copyOfRange(watch, 9, watch.length)),
                                frame(DATA, 0, 1, Arrays.copyOf(message, 7)),
                                frame(DATA, 0, 1, Arrays.copyOfRange(message, 7, message.length)),
                                frame(DATA, PADDED, 1, Inputs.prefixed(0, message)),
                                frame(WINDOW_UPDATE, 0, 1, new byte[] {0, 0, 0, 20}),
                                frame(PING, 0, 0, new byte[8]),
                                frame(PRIORITY, 0, 3, new byte[5]),
                                frame(RST_STREAM, 0, 1, new byte[4]),
                                frame(GO_AWAY, 0, 0, new byte[8])),
                        List.of(
                                settings,
                                frame(
                                        HEADERS,
                                        END_HEADERS,
                                        1,
                                        head("/v3/kv/put")
                                                .contentType("application/json")
                                                .build()),
                                frame(DATA, END_STREAM, 1, Inputs.bytes("{\"key\":\"YQ==\"}")),
                                frame(
                                        HEADERS,
                                        END_HEADERS,
                                        3,
                                        head("/v3/watch")
                                                .field("content-length", "2")
                                                .build()),
                                frame(DATA, 0, 3, Inputs.bytes("{}"))))
                .map(Inputs::join)
                .toList();
    }

    private static HeaderBlock head(String path) {
        return new HeaderBlock()
                .field(":method", "POST")
                .field(":scheme", "http")
                .field(":path", path)
                .field(":authority", "a");
    }

    private static HeaderBlock grpc(EtcdMethods method) {
        return head(method.path()).contentType("application/grpc");
    }

    private static byte[] message(int flag, byte[] content) {
        return ByteBuffer.allocate(5 + content.length)
                .put((byte) flag)
                .putInt(content.length)
                .put(content)
                .array();
    }

    private static byte[] frame(byte type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    @Override
    public void run(byte[] input) throws Http2Exception {
        GrpcProtocol protocol = new GrpcProtocol(context, new ClientTransportSettings(grpcConfig));
        protocol.carry(new HttpTransportProvider().protocol(httpConfig, context));
        ByteBuf output = Unpooled.wrappedBuffer(EmbeddedPort.serve(protocol, PREFACE, input));
        EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        try (DefaultHttp2FrameReader reader = new DefaultHttp2FrameReader()) {
            reader.readFrame(client.pipeline().firstContext(), output, new Http2FrameAdapter());
        }
        client.close();
        requireEqual(0, output.readableBytes(), "the bytes after the last complete frame");
    }

    @Override
    public long fixedAllocation() {
        return 16 << 20;
    }
}
