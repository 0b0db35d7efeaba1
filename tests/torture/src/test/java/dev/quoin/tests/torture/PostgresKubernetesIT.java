package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import dev.quoin.tests.harness.kubernetes.KubernetesControlPlane;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real kube-apiserver through a PostgreSQL failover. Requires {@code -Dquoin.postgres.kubernetes=true}. */
class PostgresKubernetesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String MAPS = "/api/v1/namespaces/kube-public/configmaps";

    @TempDir
    Path directory;

    @Test
    void objectsAndWatchSurviveFailover() throws IOException {
        assumeTrue(Boolean.getBoolean("quoin.postgres.kubernetes"), "requires -Dquoin.postgres.kubernetes=true");
        Map<String, String> settings = Map.of("synchronous_standby_names", "standby");
        try (PostgresServer primary =
                        PostgresServer.primary(PostgresPrograms.find().orElseThrow(), settings);
                PostgresServer standby = primary.standby("standby");
                ProcessCluster cluster = members(primary.endpoint() + "," + standby.endpoint());
                KubernetesControlPlane plane =
                        new KubernetesControlPlane(KubernetesPrograms.find().orElseThrow(), directory.resolve("k8s"))) {
            cluster.launch().awaitReady(TIMEOUT);
            List<String> endpoints = cluster.specs().stream()
                    .map(spec -> spec.ports().clientUrl())
                    .toList();
            KubernetesClient client = plane.startApiserver(endpoints).client();
            JsonObject before = create(client, "before");
            String version = KubernetesClient.field(before, "metadata.resourceVersion");
            try (Stream<JsonObject> events = client.watch(MAPS, version)) {
                CompletableFuture<List<String>> watched = CompletableFuture.supplyAsync(() -> events.limit(2)
                        .map(event -> KubernetesClient.field(event, "object.metadata.name"))
                        .toList());

                primary.kill();
                CompletableFuture<JsonObject> during =
                        CompletableFuture.supplyAsync(() -> create(client, "during"), Thread::startVirtualThread);
                standby.promote();
                primary.follow(standby, "standby");
                during.join();
                JsonObject after = create(client, "after");

                assertThat(watched).succeedsWithin(TIMEOUT).isEqualTo(List.of("during", "after"));
                assertThat(client.get(MAPS + "/before")).isEqualTo(before);
                assertThat(client.get(MAPS + "/after")).isEqualTo(after);
            }
        }
    }

    private ProcessCluster members(String hosts) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), PostgresServer.PASSWORD);
        return ProcessCluster.of(directory, 3)
                .flag("--consensus", "shared-log")
                .flag("--log", "postgres")
                .flag("--postgres-url", "postgresql://" + PostgresServer.USER + "@" + hosts + "/postgres")
                .flag("--postgres-password-file", password.toString());
    }

    private static JsonObject create(KubernetesClient client, String name) {
        return Poll.untilSuccess("the creation of " + name, TIMEOUT, () -> {
            try {
                return client.create(MAPS, "{\"metadata\":{\"name\":\"" + name + "\"}}");
            } catch (KubernetesClient.StatusException e) {
                // An attempt that timed out may have created the object.
                return client.get(MAPS + "/" + name);
            }
        });
    }
}
