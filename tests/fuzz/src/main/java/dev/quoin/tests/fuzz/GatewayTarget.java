package dev.quoin.tests.fuzz;

import static dev.quoin.tests.fuzz.Oracle.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.net.loop.EmbeddedPort;
import dev.quoin.transport.http.HttpTransportProvider;
import dev.quoin.transport.http.wire.HttpOptions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sends HTTP/1.1 requests and WebSocket frames to the JSON gateway. Any output must begin with a status line. */
final class GatewayTarget implements Target {
    private final ClientTransportContext context = EchoApi.context();
    private final ConfigValues config = HttpOptions.spec().read(Map.of());

    @Override
    public List<byte[]> seeds() {
        String put = "POST /v3/kv/put?a=%41 HTTP/1.1\r\nHost: a:1\r\nAuthorization: t\r\nGrpc-Timeout: 1S\r\n"
                + "Content-Length: 14\r\n\r\n{\"key\":\"YQ==\"}";
        String upgrade = """
                GET /v3/watch HTTP/1.1
                Host: a
                Connection: Upgrade
                Upgrade: websocket
                Sec-WebSocket-Version: 13
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==
                Sec-WebSocket-Protocol: Bearer, t

                """;
        return Stream.of(
                        List.of(put, put),
                        List.of(
                                "POST /v3/watch HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n",
                                "15\r\n{\"create_request\":{}}\r\n",
                                "1\r\n{\r\n",
                                "1\r\n}\r\n0\r\n\r\n"),
                        List.of(
                                "OPTIONS http://a/v3/kv/range HTTP/1.1\r\nHost: [::1]:1\r\nOrigin: http://a\r\n\r\n",
                                "GET /health HTTP/1.0\r\n\r\n"),
                        List.of(
                                upgrade.replace("\n", "\r\n"),
                                "\u0081\u0082\0\0\0\0{}",
                                "\u0089\u0080\0\0\0\0",
                                "\u0088\u0080\0\0\0\0"))
                .map(reads -> Inputs.join(reads.stream().map(Inputs::bytes).toList()))
                .toList();
    }

    @Override
    public void run(byte[] input) {
        byte[] output = EmbeddedPort.serve(new HttpTransportProvider().protocol(config, context), new byte[0], input);
        require(
                output.length == 0 || new String(output, ISO_8859_1).startsWith("HTTP/1."),
                "a response has a status line");
    }
}
