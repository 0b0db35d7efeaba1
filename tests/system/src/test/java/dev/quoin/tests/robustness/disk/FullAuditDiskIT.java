package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that requests are still served if the volume that holds the audit log is full. The member counts the audit
 * records that it drops, and logs the count when space is available again.
 */
class FullAuditDiskIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int DISK_MEGABYTES = 2;
    private static final int AT_ONCE = 250;
    /** Enough rounds to write twice as much as the free space. */
    private static final int ROUNDS = 48;

    private static final Pattern DROPPED = Pattern.compile("\\{\"ts\":\"[^\"]+\",\"dropped\":(\\d+)}");
    private static final Pattern METRIC = Pattern.compile("(?m)^quoin_audit_dropped_total (\\S+)$");

    @TempDir
    Path directory;

    @Test
    void fullAuditVolumeDoesNotBlockRequests() throws Exception {
        Optional<SmallDisk> mounted = SmallDisk.mount(directory.resolve("disk"), DISK_MEGABYTES);
        Assumptions.assumeTrue(mounted.isPresent(), SmallDisk.NOT_ALLOWED);
        try (SmallDisk disk = mounted.get()) {
            disk.take(DISK_MEGABYTES / 2);
            Path log = disk.directory().resolve("audit.log");
            NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                    .flag("--audit-log", log.toString());
            long dropped;
            try (Node node = spec.start();
                    ApiClient client = node.client()) {
                for (int i = 0; i < ROUNDS; i++) {
                    putAll(client, "key/" + i + "/", AT_ONCE);
                }
                node.log().awaitLine(line -> line.contains("cannot write the audit log"), TIMEOUT, "a warning");
                disk.free();
                node.log().awaitLine(line -> line.contains("resumed writing the audit log"), TIMEOUT, "its end");
                dropped = dropped(node);
                putAll(client, "after/", 1);
                node.terminate();
            }
            List<String> lines = Files.readAllLines(log);
            assertThat(lines).allMatch(line -> line.startsWith("{\"ts\":") && line.endsWith("}"));
            assertThat(lines.getLast()).contains("\"key\":\"after/0\"");
            long said = lines.stream()
                    .flatMap(line -> DROPPED.matcher(line).results())
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .sum();
            assertThat(said).isPositive().isEqualTo(dropped);
            assertThat(lines.stream().filter(line -> line.contains("KV/Put")).count() + said)
                    .isEqualTo(ROUNDS * AT_ONCE + 1);
            System.out.println(ROUNDS * AT_ONCE + " puts answered; " + said + " of them dropped from the audit log");
        }
    }

    /** Puts the keys concurrently, and throws if any put fails. */
    private static void putAll(ApiClient client, String prefix, int count) {
        List<CompletableFuture<Message>> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ByteString key = ByteString.copyFromUtf8(prefix + i);
            answers.add(client.callAsync(
                    EtcdMethods.KV_PUT, PutRequest.newBuilder().setKey(key).build()));
        }
        answers.forEach(CompletableFuture::join);
    }

    private static long dropped(Node node) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(node.ports().clientUrl() + "/metrics"))
                    .build();
            String metrics =
                    client.send(request, HttpResponse.BodyHandlers.ofString()).body();
            MatchResult found = METRIC.matcher(metrics).results().findFirst().orElseThrow();
            return (long) Double.parseDouble(found.group(1));
        }
    }
}
