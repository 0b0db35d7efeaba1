package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a member in which every extension point is served by a plugin that was built against the released API. */
@Tag("gate")
class ReleasedPluginIT {
    private static final Pattern SHARED = Pattern.compile("\"traffic\":\"grpc\\+http\".*\"address\":\"([^\"]+)\"");

    @TempDir
    private Path directory;

    @AfterEach
    void unlink() throws IOException {
        Tree.unlink(directory);
    }

    @Test
    @Timeout(120)
    void aProviderForEachExtensionPointServes() throws Exception {
        Tree tree = Tree.copyTo(directory.resolve("quoin"));
        ReleasedPlugin.build(Files.createDirectory(directory.resolve("build")), tree.plugin("released.jar"));
        try (RunningNode node = RunningNode.start(tree.command(
                        "--backend=treemap",
                        "--consensus=released",
                        "--transport=grpc,http,hello,released",
                        "--peer-transport=released",
                        "--auth=released",
                        "--tracing=released",
                        "--enable-distributed-tracing",
                        "--data-dir=" + directory.resolve("data")));
                HttpClient client = HttpClient.newHttpClient()) {
            // The plugin's transport has its own port, which is logged first.
            assertThat(knock(node.address())).isEqualTo("UNARY");
            String shared = "http://" + sharedAddress(node);
            assertThat(ask(client, HttpRequest.newBuilder(URI.create(shared + "/hello"))))
                    .isEqualTo("hello");
            ask(client, post(shared + "/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"b25l\"}"));
            assertThat(ask(client, post(shared + "/v3/kv/range", "{\"key\":\"YQ==\"}")))
                    .contains("\"value\":\"b25l\"");
            node.stop();
            assertThat(String.join("\n", node.log()))
                    .contains("growing green", "guests are let in", "nobody is reached")
                    .contains("/etcdserverpb.KV/Put ended with OK");
        }
    }

    private static String knock(String address) throws IOException {
        URI place = URI.create("tcp://" + address);
        try (Socket door = new Socket(InetAddress.getByName(place.getHost()), place.getPort())) {
            return new String(door.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the address of the built-in transports, which is logged second. */
    private static String sharedAddress(RunningNode node) {
        while (node.process().isAlive()) {
            Matcher line = SHARED.matcher(String.join("\n", node.log()));
            if (line.find()) {
                return line.group(1);
            }
            Thread.onSpinWait();
        }
        throw new AssertionError("the node exited before it was ready: " + node.log());
    }

    private static HttpRequest.Builder post(String url, String body) {
        return HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static String ask(HttpClient client, HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
