package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import dev.quoin.tests.harness.kubernetes.KubernetesControlPlane;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real kube-apiserver whose only endpoint is a read replica. */
class ReadReplicaIT {
    private static final String CONFIG_MAPS = "/api/v1/namespaces/kube-system/configmaps";

    @TempDir
    Path directory;

    @Test
    @Timeout(600)
    void apiserverWorksAgainstReplicaAlone() throws IOException {
        Optional<KubernetesPrograms> programs = KubernetesPrograms.find();
        assumeTrue(programs.isPresent(), "kube-apiserver is not on the PATH");
        assumeTrue(ServerProgram.underTest().isQuoin(), "etcd has no read replicas");
        try (Members members = Members.start(directory, 1);
                KubernetesControlPlane plane =
                        new KubernetesControlPlane(programs.get(), directory.resolve("kubernetes"))) {
            Member replica = new Membership(members).add(true);
            members.joined(replica);
            replica.spec().flag("--read-replica", "true");
            replica.start();
            // Without its cache, the API server sends every list and watch to the replica.
            KubernetesClient client = plane.startApiserver(
                            List.of(replica.spec().ports().clientUrl()), "--watch-cache-sizes=configmaps#0")
                    .client();

            String version = KubernetesClient.field(
                    client.create(
                            CONFIG_MAPS, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: test}\ndata: {value: one}"),
                    "metadata.resourceVersion");
            try (var events = client.watch(CONFIG_MAPS, version)) {
                client.patch(CONFIG_MAPS + "/test", "{\"data\": {\"value\": \"two\"}}");
                assertThat(client.list(CONFIG_MAPS))
                        .anyMatch(
                                map -> KubernetesClient.field(map, "data.value").equals("two"));
                client.delete(CONFIG_MAPS + "/test");
                assertThat(events.filter(event -> KubernetesClient.field(event, "object.metadata.name")
                                        .equals("test"))
                                .limit(2)
                                .map(event -> KubernetesClient.field(event, "type")))
                        .containsExactly("MODIFIED", "DELETED");
            }
            try (MemberClient direct = replica.client();
                    MemberClient voter = members.get(0).client()) {
                assertThat(direct.status().getIsLearner()).isTrue();
                assertThat(voter.count("/registry/", false)).isPositive();
            }
        }
    }
}
