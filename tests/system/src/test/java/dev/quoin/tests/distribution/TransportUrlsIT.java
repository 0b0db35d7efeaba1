package dev.quoin.tests.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a third-party transport, the Redis example, beside gRPC. */
class TransportUrlsIT {
    private static final Path SOURCES = Path.of("../../examples/transport-redis/src/main/java");

    @TempDir
    private Path directory;

    @Test
    void servesItsOwnUrlsAndRequiresThem() throws Exception {
        install(UnaryOperator.identity());
        assertThat(Outcome.of(command("config", "--check")).errors()).contains("set --redis-listen-urls");
        try (RunningNode node =
                RunningNode.start(command("--redis-listen-urls=http://127.0.0.1:0,https://127.0.0.1:0"))) {
            node.put("a", "1");
            Matcher port = Pattern.compile("127.0.0.1:(\\d+)").matcher(awaitRedisLine(node, "traffic insecurely"));
            assertThat(port.find()).isTrue();
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port.group(1)))) {
                client.getOutputStream().write("*2\r\n$3\r\nGET\r\n$1\r\na\r\n".getBytes(UTF_8));
                assertThat(client.getInputStream().readNBytes(7))
                        .asString(UTF_8)
                        .isEqualTo("$1\r\n1\r\n");
            }
            awaitRedisLine(node, "traffic securely");
        }
    }

    @Test
    void doesNotCallClearTextSecure() throws Exception {
        install(source -> source.replace(
                "name(), context,",
                "name(), new ClientTransportContext(java.util.List.of(java.net.URI.create(\"http://127.0.0.1:0\")),"
                        + " context.handler(), context.authenticator(), context.limits()),"));
        for (String urls : List.of("https://127.0.0.1:0", "https://127.0.0.1:0,https://127.0.0.2:0")) {
            try (RunningNode node = RunningNode.start(command("--redis-listen-urls=" + urls))) {
                assertThat(awaitRedisLine(node, "serving client traffic")).contains("did not respond to TLS");
                assertThat(node.put("a", "1")).isPositive();
            }
        }
    }

    @Test
    void silentAndStalledClientsDoNotLockOthersOut() throws Exception {
        install(UnaryOperator.identity());
        List<Socket> sockets = new ArrayList<>();
        try (RunningNode node =
                RunningNode.start(command("--redis-listen-urls=http://127.0.0.1:0", "--memory=256MiB"))) {
            int port = Integer.parseInt(awaitRedisLine(node, "serving").replaceAll(".*127.0.0.1:(\\d+).*", "$1"));
            for (int i = 0; i < 600; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            byte[] set = ("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$20000\r\n" + "v".repeat(20_000) + "\r\n").getBytes(UTF_8);
            for (Socket stalled : sockets.subList(597, 599)) {
                stalled.getOutputStream().write(set, 0, 10_000);
            }
            Socket client = sockets.getLast();
            client.setSoTimeout(45_000);
            for (int i = 0; i < 2; i++) {
                client.getOutputStream().write(set);
                assertThat(client.getInputStream().readNBytes(5))
                        .asString(UTF_8)
                        .isEqualTo("+OK\r\n");
            }
            node.stop();
            assertThat(node.log()).anyMatch(line -> line.contains("too many connections"));
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static String awaitRedisLine(RunningNode node, String text) {
        return Poll.untilSuccess(
                text,
                Duration.ofMinutes(1),
                () -> node.log().stream()
                        .filter(line -> line.contains("\"traffic\":\"redis\"") && line.contains(text))
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException(node.log().toString())));
    }

    private void install(UnaryOperator<String> edit) throws IOException {
        Authority.named("ca").certificate("server").hosts("127.0.0.1").issue().write(directory, "server");
        Path plugin = Files.createDirectories(directory.resolve("plugins/redis"));
        PluginBuild build = PluginBuild.in(directory);
        for (String library : List.of("quoin-protocol", "protobuf-java")) {
            Path jar = Tree.built().jar("lib", library);
            build.against(Files.copy(jar, plugin.resolve(jar.getFileName())));
        }
        for (String name : List.of("com/example/redis/RedisProvider.java", "com/example/redis/RedisConnection.java")) {
            build.text(name, edit.apply(Files.readString(SOURCES.resolve(name))));
        }
        build.text(
                        "META-INF/services/dev.quoin.api.transport.ClientTransportProvider",
                        "com.example.redis.RedisProvider\n")
                .jar(plugin.resolve("redis.jar"));
    }

    private ProcessBuilder command(String... words) {
        ProcessBuilder command = Tree.built().command(words);
        command.command()
                .addAll(List.of(
                        "--transport=grpc,http,redis",
                        "--plugin-dir=" + directory.resolve("plugins"),
                        "--data-dir=" + directory.resolve("data"),
                        "--cert-file=" + directory.resolve("server.crt"),
                        "--key-file=" + directory.resolve("server.key")));
        return command;
    }
}
