package dev.quoin.tests.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the headers of browsers and of other clients to each kind of HTTP endpoint on each port. */
@Tag("gate")
class WebPagesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LOCAL = "Host: 127.0.0.1:1\r\n";
    private static final String NAMED = "Host: other.example:1\r\n";
    private static final String BROWSER = "User-Agent: Mozilla/5.0\r\nAccept-Language: en\r\n";
    private static final String FOREIGN = "Origin: http://other.example:1\r\n";
    private static final String CROSS_SITE = "Sec-Fetch-Site: cross-site\r\n";
    private static final String CONSOLE = "X-Quoin-Console: 1\r\n";
    private static final String UPGRADE = """
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            """;
    private static final String PUT = "{\"key\":\"YQ==\"}";

    @TempDir
    private Path directory;

    private final Ports ports = Ports.free();
    private final int metrics = Ports.free().client();
    private final SoftAssertions softly = new SoftAssertions();

    private record Endpoint(int port, String method, String path, String headers, String body) {}

    private NodeSpec spec() {
        return NodeSpec.on(ports, ServerProgram.underTest(), directory)
                .flag("--advertise-client-urls", "http://member.example:" + ports.client())
                .flag("--console", "true")
                .flag("--enable-v2", "true")
                .flag("--listen-metrics-urls", "http://127.0.0.1:" + metrics);
    }

    private List<Endpoint> writes() {
        return List.of(
                new Endpoint(ports.client(), "POST", "/v3/kv/put", "", PUT),
                new Endpoint(ports.client(), "POST", "/v3beta/kv/put", "", PUT),
                new Endpoint(ports.client(), "POST", "/v2/keys/queue?value=1", "", ""),
                new Endpoint(ports.client(), "GET", "/v3/watch", UPGRADE, ""));
    }

    private List<Endpoint> reads() {
        return List.of(
                new Endpoint(ports.client(), "GET", "/v2/keys/", "", ""),
                new Endpoint(ports.client(), "GET", "/console/", "", ""),
                new Endpoint(ports.client(), "GET", "/metrics", "", ""),
                new Endpoint(metrics, "GET", "/metrics", "", ""),
                new Endpoint(metrics, "GET", "/livez", "", ""),
                new Endpoint(ports.peer(), "GET", "/members", "", ""));
    }

    @Test
    void refusesForeignPagesAndServesOtherClientsByDefault() throws IOException {
        try (Node node = spec().start()) {
            for (Endpoint write : writes()) {
                expect(write, LOCAL + BROWSER + FOREIGN, "403");
                expect(write, LOCAL + BROWSER + FOREIGN + CROSS_SITE, "403");
                expect(write, LOCAL + BROWSER + "Origin: null\r\n", "403");
                expect(write, LOCAL + BROWSER + "Origin: http://127.0.0.1:2\r\n", "403");
                expect(write, LOCAL + FOREIGN, "403");
                expect(write, NAMED + BROWSER + FOREIGN, "421");
            }
            Endpoint range = new Endpoint(ports.client(), "POST", "/v3/kv/range", "Connection: close\r\n", PUT);
            softly.assertThat(send(range, LOCAL, true)).contains("\"revision\":\"1\"");
            for (Endpoint write : writes()) {
                expect(write, NAMED, "101|20.");
            }
            for (Endpoint read : reads()) {
                expect(read, LOCAL + BROWSER + CROSS_SITE + "Sec-Fetch-Dest: script\r\n", "403");
                expect(read, NAMED + BROWSER, "421");
                expect(read, NAMED + "User-Agent: replaced\r\nAccept-Language:\r\n", "421");
                expect(read, NAMED + "User-Agent: Mozilla/5.0 (Linux) PowerShell/7.5.0\r\n", "200");
                expect(read, NAMED + "Accept-Language: *\r\nSec-Fetch-Mode: cors\r\n", "200");
                expect(read, NAMED + "User-Agent: Mozilla/5.0 PowerShell/7\r\nAccept-Language: *\r\n", "421");
                expect(read, "Host: member.example:1\r\n" + BROWSER, "200");
                expect(read, NAMED + "User-Agent: kube-probe/1.34\r\n", "200");
                expect(read, "Host: localhost:8080\r\n" + BROWSER + "Sec-Fetch-Site: none\r\n", "200");
                expect(read, "Host: [::1]:1\r\n" + BROWSER + CROSS_SITE + "Sec-Fetch-Dest: document\r\n", "200");
                softly.assertThat(send(read, LOCAL + FOREIGN, false)).doesNotContain("Access-Control");
            }
            expect(new Endpoint(ports.peer(), "POST", "/leases", "", ""), LOCAL + FOREIGN, "403");
            expect(new Endpoint(ports.peer(), "POST", "/raft", "", ""), NAMED + FOREIGN, "403");
            expect(new Endpoint(ports.client(), "OPTIONS", "/v3/kv/put", "", ""), LOCAL + FOREIGN, "403");

            Endpoint socket = writes().getLast();
            expect(socket, NAMED + FOREIGN, "101");
            expect(socket, LOCAL + "Origin: http://localhost/\r\n", "101");
            expect(socket, LOCAL + BROWSER + "Origin: http://localhost\r\n", "403");

            Endpoint console =
                    new Endpoint(ports.client(), "POST", "/console/call/etcdserverpb.Cluster/MemberList", CONSOLE, "");
            expect(console, LOCAL + BROWSER + "Origin: http://127.0.0.1:1\r\nSec-Fetch-Site: same-origin\r\n", "200");
            expect(console, LOCAL + BROWSER + "Origin: http://proxy.example\r\n", "200");
            expect(console, NAMED + BROWSER + FOREIGN, "421");
            softly.assertAll();

            node.log().awaitLine(line -> line.contains("--cors"), TIMEOUT, "the refusal");
            assertThat(Metrics.of(metrics).sum("quoin_connections_closed_total{reason=\"rejected\"}"))
                    .isPositive();
        }
    }

    /** A Unix socket represents an interface other than loopback. */
    @Test
    void refusesReboundBrowsersButNoOtherClientsOutsideLoopback(@TempDir Path sockets) throws IOException {
        Path socket = sockets.resolve("client");
        try (Node _ = spec().flag("--listen-client-urls", "unix://" + socket)
                .flag("--cors", "http://app.example")
                .start()) {
            String allowedPage = NAMED + BROWSER + "Origin: http://app.example\r\n";
            softly.assertThat(status(socket, "POST /v3/maintenance/status", allowedPage))
                    .isEqualTo("200");
            String behindTlsProxy = NAMED + BROWSER + "Sec-Fetch-Site: same-origin\r\n";
            softly.assertThat(status(socket, "GET /console/", behindTlsProxy)).isEqualTo("200");
            for (String path : List.of("/console/", "/v2/keys/")) {
                softly.assertThat(status(socket, "GET " + path, NAMED + BROWSER))
                        .isEqualTo("421");
                softly.assertThat(status(socket, "GET " + path, NAMED)).isEqualTo("200");
                softly.assertThat(status(socket, "GET " + path, "Host: member.example\r\n" + BROWSER))
                        .isEqualTo("200");
            }
            for (String path : List.of("/health", "/livez", "/readyz", "/metrics", "/version")) {
                softly.assertThat(status(socket, "GET " + path, NAMED + BROWSER))
                        .as(path)
                        .isEqualTo("200");
            }
            String call = "POST /console/call/etcdserverpb.Cluster/MemberList";
            softly.assertThat(status(socket, call, NAMED + BROWSER + FOREIGN + CONSOLE))
                    .isEqualTo("421");
            softly.assertThat(status(socket, "POST /v3/maintenance/status", NAMED + BROWSER))
                    .isEqualTo("200");
            softly.assertAll();
        }
    }

    private static String status(Path socket, String request, String headers) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(StandardCharsets.US_ASCII.encode(
                    request + " HTTP/1.1\r\n" + headers + "Content-Length: 0\r\n\r\n"));
            return new BufferedReader(Channels.newReader(channel, StandardCharsets.ISO_8859_1))
                    .readLine()
                    .split(" ", 3)[1];
        }
    }

    @Test
    void servesNamedOriginsAndHosts() throws IOException {
        try (Node _ = spec().flag("--cors", "http://other.example:1")
                .flag("--host-whitelist", "other.example")
                .start()) {
            for (Endpoint write : writes()) {
                expect(write, LOCAL + BROWSER + FOREIGN + CROSS_SITE, "101|20.");
                expect(write, NAMED + BROWSER + FOREIGN, "101|20.");
                expect(write, LOCAL + BROWSER + "Origin: http://third.example\r\n", "403");
                expect(write, "Host: third.example\r\n", "421");
            }
            expect(new Endpoint(metrics, "GET", "/livez", "", ""), "Host: third.example\r\n", "200");
            expect(new Endpoint(ports.peer(), "POST", "/leases", "", ""), LOCAL + FOREIGN, "403");
            softly.assertAll();
        }
    }

    private void expect(Endpoint endpoint, String headers, String status) throws IOException {
        softly.assertThat(send(endpoint, headers, false).split(" ", 3)[1])
                .as("%s with %s", endpoint, headers)
                .matches(status);
    }

    private static String send(Endpoint endpoint, String headers, boolean readsBody) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), endpoint.port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            String request = endpoint.method + " " + endpoint.path + " HTTP/1.1\r\n" + headers + endpoint.headers
                    + "Content-Length: " + endpoint.body.length() + "\r\n\r\n" + endpoint.body;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            return String.join(
                    "\n",
                    in.lines().takeWhile(line -> readsBody || !line.isEmpty()).toList());
        }
    }
}
