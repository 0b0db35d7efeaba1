package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.DefragmentResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that connections cannot take the file descriptors that the log and the store need. */
class DescriptorLimitIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int LIMIT = 1024;
    private static final List<String> LIMITED = List.of("sh", "-c", "ulimit -n " + LIMIT + " && exec \"$@\"", "sh");
    /** The HTTP/2 preface and an empty SETTINGS frame. */
    private static final byte[] PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path directory;

    private final List<Socket> idle = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (Socket socket : idle) {
            socket.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc,http", "grpcjava"})
    void writesContinueBesideIdleConnections(String transport) throws IOException {
        Ledger ledger = new Ledger(1024);
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .flag("--transport", transport)
                .through(LIMITED);
        try (Node node = spec.start();
                ApiClient writer = node.client()) {
            assertThat(ledger.put(writer, 10)).isNull();
            for (int i = 0; i < LIMIT + 100; i++) {
                connect(node.ports().client()).getOutputStream().write(PREFACE);
            }
            for (int i = 0; i < LIMIT / 2; i++) {
                connect(node.ports().peer());
            }

            assertThat(ledger.put(writer, 100)).isNull();
            // This makes the store create files.
            writer.call(
                    EtcdMethods.MAINTENANCE_DEFRAGMENT,
                    DefragmentRequest.getDefaultInstance(),
                    DefragmentResponse.class);
            assertThat(node.log().soFar()).noneMatch(line -> line.contains("Too many open files"));
            node.log().awaitLine(line -> line.contains("(ulimit -n), which is " + LIMIT), TIMEOUT, "the cause");

            disconnect();
            Poll.untilSuccess("a new connection", TIMEOUT, () -> {
                try (ApiClient reader = node.client()) {
                    ledger.check(reader);
                    return true;
                }
            });
        }
    }

    @Test
    void configShowsLoweredConnectionLimit() {
        Command config =
                new Command(List.of(ServerProgram.underTest().executable().toString(), "config", "--memory=256MiB"));
        String table = config.run("", TIMEOUT).expectSuccess().text();
        assertThat(number(table, "net-max-connections")).isLessThan(20_000);
        assertThat(number(config.through(LIMITED).run("", TIMEOUT).text(), "net-max-connections"))
                .isLessThan(LIMIT / 2);
    }

    private static int number(String table, String key) {
        String row = table.lines()
                .filter(line -> line.startsWith(key + " "))
                .findFirst()
                .orElseThrow();
        return Integer.parseInt(row.replaceAll("\\D", ""));
    }

    private Socket connect(int port) throws IOException {
        idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
        return idle.getLast();
    }
}
