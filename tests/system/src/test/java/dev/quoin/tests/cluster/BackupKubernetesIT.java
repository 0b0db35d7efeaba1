package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.kubernetes.KubernetesControlPlane;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reverts the deletion of a namespace's objects from the archive. Requires {@code kube-apiserver} and {@code kubectl}.
 */
class BackupKubernetesIT {
    private static final String KINDS = "deployments,configmaps,secrets";

    @TempDir
    Path directory;

    private List<String> kubectl;

    private String kubectl(String arguments) {
        return new Command(Stream.concat(kubectl.stream(), Stream.of(arguments.split(" ")))
                        .toList())
                .run("", Eventually.TIMEOUT)
                .expectSuccess()
                .text();
    }

    private String objects() {
        return kubectl("get " + KINDS + " --no-headers -o custom-columns=N:.metadata.name,U:.metadata.uid,D:.data");
    }

    @Test
    void kubectlShowsRevertedObjectsWithoutARestart() throws IOException {
        Optional<KubernetesPrograms> programs = KubernetesPrograms.find();
        Optional<Path> client = Programs.onPath("kubectl");
        assumeTrue(programs.isPresent() && client.isPresent(), "kube-apiserver or kubectl is not installed");
        BackupArchive archive = BackupArchive.in(directory);
        NodeSpec spec = archive.enable(NodeSpec.of(ServerProgram.underTest(), directory.resolve("member")));
        try (Node node = spec.start();
                MemberClient store = new MemberClient(node.ports(), Eventually.TIMEOUT);
                KubernetesControlPlane plane =
                        new KubernetesControlPlane(programs.get(), directory.resolve("kubernetes"))) {
            Path config =
                    plane.startApiserver(List.of(node.ports().clientUrl())).kubeconfig();
            kubectl = List.of(
                    client.get().toString(),
                    "--kubeconfig=" + config,
                    "--cache-dir=" + directory.resolve("cache"),
                    "--namespace=shop");
            kubectl("create namespace shop");
            kubectl("create deployment web --image=web");
            kubectl("create configmap settings --from-literal=color=blue");
            kubectl("create secret generic password --from-literal=password=example");
            String before = objects();
            Instant time = Instant.now();
            assertThat(before.lines()).hasSize(3);

            kubectl("delete " + KINDS + " --all");
            store.api()
                    .call(
                            EtcdMethods.KV_COMPACT,
                            CompactionRequest.newBuilder()
                                    .setRevision(store.revision())
                                    .build(),
                            Message.class);
            assertThat(objects()).isEmpty();
            BackupArchive.awaitCurrent(spec);
            for (String kind : KINDS.split(",")) {
                assertThat(archive.run(
                                        "quoinctl",
                                        "revert",
                                        "/registry/" + kind + "/shop/",
                                        "--to-time=" + time,
                                        "--yes",
                                        "--endpoints=" + node.ports().clientEndpoint())
                                .expectSuccess()
                                .text())
                        .contains("reverted 1 key(s)");
            }
            assertThat(objects()).isEqualTo(before);
            kubectl("scale deployment web --replicas=2");
        }
    }
}
