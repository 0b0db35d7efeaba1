package dev.quoin.tests.compat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the JSON gateway and the HTTP endpoints with curl on the gRPC port, over HTTP/1.1 and HTTP/2, with and without
 * TLS.
 */
class CurlIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String KEY = "{\"key\":\"YQ==\"}";
    private static final String ROOT = "{\"name\":\"root\",\"password\":\"secret\"}";

    @TempDir
    private Path folder;

    private final List<String> curl = new ArrayList<>(List.of("curl", "-s", "-k"));
    private String url;
    private String version;

    @ParameterizedTest
    @CsvSource({"http,--http1.1,1.1", "http,--http2-prior-knowledge,2", "https,--http1.1,1.1", "https,--http2,2"})
    void servesApiOverEachHttpVersion(String scheme, String option, String spoken) {
        assumeTrue(spoken.equals("1.1") || speaksHttp2(), "no curl that speaks HTTP/2");
        Ports ports = Ports.free();
        url = scheme + "://" + ports.clientEndpoint();
        curl.add(option);
        version = spoken;
        NodeSpec spec = NodeSpec.on(ports, ServerProgram.underTest(), folder)
                .flag("--auto-tls", Boolean.toString(scheme.equals("https")))
                .flag("--listen-client-urls", url)
                .flag("--advertise-client-urls", url);
        try (Node node = spec.start()) {
            pages();
            keys();
            watch();
            leases();
            cluster();
            users();
        }
    }

    @ParameterizedTest
    @CsvSource({"unix,http", "unixs,https"})
    void servesApiOverUnixSocket(String listen, String scheme) {
        Path socket = folder.resolve("socket");
        url = scheme + "://localhost";
        curl.addAll(List.of("--http1.1", "--unix-socket", socket.toString()));
        version = "1.1";
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), folder.resolve("data"))
                .flag("--auto-tls", Boolean.toString(scheme.equals("https")))
                .flag("--listen-client-urls", listen + "://" + socket);
        try (Node node = spec.start()) {
            pages();
            keys();
        }
    }

    private void pages() {
        assertThat(ask(200, "/version")).contains("etcdserver");
        assertThat(ask(200, "/health")).contains("\"health\":\"true\"");
        assertThat(ask(200, "/metrics")).contains("etcd_server_has_leader 1");
        ask(404, "/nothing");
    }

    private void keys() {
        ask(200, "/v3/kv/put", "-d", "{\"key\":\"YQ==\",\"value\":\"MQ==\"}");
        assertThat(ask(200, "/v3/kv/range", "-d", KEY)).contains("\"value\":\"MQ==\"");
        String swap = "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"VALUE\",\"value\":\"MQ==\"}],"
                + "\"success\":[{\"request_put\":{\"key\":\"YQ==\",\"value\":\"Mg==\"}}]}";
        assertThat(ask(200, "/v3/kv/txn", "-d", swap)).contains("\"succeeded\":true");
        assertThat(ask(200, "/v3/kv/txn", "-d", swap)).doesNotContain("\"succeeded\"");
        ask(400, "/v3/kv/range", "-d", "not json");
    }

    private void watch() {
        try (BackgroundCommand watch =
                new Command(words("/v3/watch", "-N", "-d", "{\"create_request\":" + KEY + "}")).background()) {
            watch.output().awaitLine(line -> line.contains("\"created\":true"), TIMEOUT, "the watch's beginning");
            ask(200, "/v3/kv/put", "-d", "{\"key\":\"YQ==\",\"value\":\"Yg==\"}");
            watch.output().awaitLine(line -> line.contains("\"value\":\"Yg==\""), TIMEOUT, "the event");
        }
    }

    private void leases() {
        assertThat(ask(200, "/v3/lease/grant", "-d", "{\"TTL\":60,\"ID\":7}")).contains("\"ID\":\"7\"");
        assertThat(ask(200, "/v3/lease/keepalive", "-d", "{\"ID\":7}")).contains("\"TTL\":\"60\"");
        ask(200, "/v3/lease/revoke", "-d", "{\"ID\":7}");
    }

    private void cluster() {
        assertThat(ask(200, "/v3/cluster/member/list", "-d", "{}")).contains("\"clientURLs\":[\"" + url + "\"]");
        assertThat(ask(200, "/v3/maintenance/status", "-d", "{}")).contains("\"leader\":");
    }

    private void users() {
        ask(200, "/v3/auth/user/add", "-d", ROOT);
        ask(200, "/v3/auth/user/grant", "-d", "{\"user\":\"root\",\"role\":\"root\"}");
        ask(200, "/v3/auth/enable", "-d", "{}");
        ask(400, "/v3/kv/range", "-d", KEY);
        String token = ask(200, "/v3/auth/authenticate", "-d", ROOT).replaceAll("(?s).*\"token\":\"([^\"]+)\".*", "$1");
        assertThat(ask(200, "/v3/kv/range", "-H", "Authorization: " + token, "-d", KEY))
                .contains("\"value\":\"Yg==\"");
    }

    private static boolean speaksHttp2() {
        CommandResult curl = new Command(List.of("sh", "-c", "curl --version || true")).run("", TIMEOUT);
        return curl.text().contains("HTTP2");
    }

    /** Runs curl, checks the status and the HTTP version, and returns the response. */
    private String ask(int status, String path, String... more) {
        List<String> words = words(path, more);
        words.addAll(List.of("-w", " %{http_version} %{http_code}"));
        String response = new Command(words).run("", TIMEOUT).expectSuccess().text();
        assertThat(response).as(path).endsWith(" " + version + " " + status);
        return response;
    }

    private List<String> words(String path, String... more) {
        List<String> words = new ArrayList<>(curl);
        words.addAll(List.of(more));
        words.add(url + path);
        return words;
    }
}
