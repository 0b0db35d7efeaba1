package dev.quoin.archive.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.testkit.archive.ArchiveConformance;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.s3.S3Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the kit against MinIO, and checks the timeouts against servers that misbehave. */
@Tag("full")
class S3ArchiveTest extends ArchiveConformance {
    private static S3Server server;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
        server = S3Server.start(directory).orElse(null);
        assumeTrue(server != null, "minio is not installed");
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    protected ArchiveProvider provider() {
        return new S3ArchiveProvider();
    }

    @Override
    protected URI newArchive() {
        return URI.create("s3://" + S3Server.BUCKET + "/" + UUID.randomUUID());
    }

    @Override
    protected Map<String, String> config() {
        return S3Server.config(server.endpoint());
    }

    @Override
    protected Map<String, String> unreachable() {
        return S3Server.config(Ports.free().clientUrl());
    }

    private Archive open(String endpoint, String key, String value) {
        Map<String, String> config = new HashMap<>(S3Server.config(endpoint));
        config.put(key, value);
        return provider().open(newArchive(), provider().configSpec().read(config));
    }

    @Test
    void timesOutIfTheServerStopsReadingAnUpload() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                Archive archive = open("http://127.0.0.1:" + silent.getLocalPort(), "timeout", "1s")) {
            // The content is larger than the socket buffers, so the write itself blocks.
            assertThatThrownBy(() -> archive.create("a", new byte[32 << 20]))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(" 1000 millis");
        }
    }

    @Test
    void failsADownloadThatEndsEarly() throws IOException {
        HttpServer cutting = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        cutting.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write(new byte[10]);
            exchange.getResponseBody().flush();
            exchange.close();
        });
        cutting.start();
        try (Archive archive = open("http://127.0.0.1:" + cutting.getAddress().getPort(), "timeout", "2s")) {
            assertThatThrownBy(() -> archive.read("a").readAllBytes()).hasMessageContaining("cannot read s3://");
        } finally {
            cutting.stop(0);
        }
    }

    @Test
    void keepsRetryingAfterManyRejectedWrites() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer closing = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        closing.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            // Every other request loses its connection.
            if (requests.incrementAndGet() % 2 == 0) {
                exchange.sendResponseHeaders(412, -1);
            }
            exchange.close();
        });
        closing.start();
        try (Archive archive = open("http://127.0.0.1:" + closing.getAddress().getPort(), "timeout", "30s")) {
            // By default, the SDK allows at most 100 retries between successful requests.
            for (int i = 0; i < 120; i++) {
                assertThat(archive.create("taken", new byte[1])).isFalse();
            }
        } finally {
            closing.stop(0);
        }
    }

    @Test
    void retriesOnEveryConnectionThatConcurrentWritersLeaveClosed() throws IOException {
        // The JDK's 5 idle connections, and one from each of 7 other writers.
        AtomicInteger closed = new AtomicInteger(5 + 7);
        HttpServer closing = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        closing.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            if (closed.getAndDecrement() <= 0) {
                exchange.sendResponseHeaders(412, -1);
            }
            exchange.close();
        });
        closing.start();
        try (Archive archive = open("http://127.0.0.1:" + closing.getAddress().getPort(), "timeout", "30s")) {
            assertThat(archive.create("taken", new byte[1])).isFalse();
        } finally {
            closing.stop(0);
        }
    }

    @Test
    void doesNotPrintAWrongSecret() {
        try (Archive archive = open(server.endpoint(), "secret-access-key", "wrong-secret")) {
            assertThatThrownBy(() -> archive.list(""))
                    .hasMessageContaining("403")
                    .hasMessageNotContaining("wrong-secret");
        }
        assertThatThrownBy(() -> open("https://user:wrong-secret@127.0.0.1", "region", "a"))
                .hasMessageContaining("--s3-endpoint")
                .hasMessageNotContaining("wrong-secret");
    }
}
