package dev.quoin.tests.scale.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.kubernetes.Apiserver;
import dev.quoin.tests.harness.kubernetes.Component;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import dev.quoin.tests.harness.kubernetes.KubernetesControlPlane;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import dev.quoin.tests.scale.Cluster;
import dev.quoin.tests.scale.Kubeadm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs kube-apiserver, kube-controller-manager and kube-scheduler on three members with kubeadm's flags, and kills the
 * leader under load. {@code -Dquoin.kubernetes.kills} sets the number of kills. All logs go to
 * {@code target/kubernetes}.
 */
class ControlPlaneIT {
    static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int KILLS = Integer.getInteger("quoin.kubernetes.kills", 1);

    @TempDir
    Path directory;

    @Test
    void controlPlaneSurvivesLeaderKills() throws Exception {
        Optional<KubernetesPrograms> programs = KubernetesPrograms.find();
        assumeTrue(programs.isPresent(), "kube-apiserver is not on the PATH");
        Path logs = Files.createDirectories(Path.of("target/kubernetes"));
        Kubeadm kubeadm = new Kubeadm(directory.resolve("pki"));
        try (Cluster cluster = new Cluster(directory, "https", kubeadm::configure, kubeadm::connect);
                KubernetesControlPlane plane =
                        new KubernetesControlPlane(programs.get(), directory.resolve("kubernetes"))) {
            try {
                cluster.awaitReady();
                Apiserver apiserver = startApiserver(plane, cluster, kubeadm);
                List<Component> components = List.of(
                        apiserver.process(), plane.startControllerManager(apiserver), plane.startScheduler(apiserver));
                runAndVerify(cluster, apiserver.client());
                assertThat(components).allMatch(Component::isAlive);
                System.out.println("Hashes agree at revision " + cluster.assertEqualHashes());
            } finally {
                cluster.writeLogs(logs);
                plane.writeLogs(logs);
            }
        }
    }

    private static Apiserver startApiserver(KubernetesControlPlane plane, Cluster cluster, Kubeadm kubeadm)
            throws IOException {
        List<String> flags = new ArrayList<>(kubeadm.apiserverFlags());
        // The members serve the lists and watches of ConfigMaps directly, so that the API server's cache cannot hide a
        // lost write. All other resources use the cache.
        flags.add("--watch-cache-sizes=configmaps#0");
        List<String> endpoints = cluster.ports().stream()
                .map(ports -> "https://" + ports.clientEndpoint())
                .toList();
        return plane.startApiserver(endpoints, flags.toArray(String[]::new));
    }

    private static void runAndVerify(Cluster cluster, KubernetesClient client) throws IOException {
        ConfigMaps configMaps = new ConfigMaps(client);
        Deployments deployments = new Deployments(client);
        try (ResumingWatch watch = new ResumingWatch(client, ConfigMaps.COLLECTION)) {
            try (Load writers = new Load(4, Duration.ofMillis(10), configMaps::writeOne);
                    Load scaler = new Load(1, Duration.ofMillis(400), deployments::scaleOne)) {
                for (int kill = 1; kill <= KILLS; kill++) {
                    killAndRestartLeader(cluster, deployments, "deleted-" + kill, () -> {
                        writers.awaitProgress(40);
                        scaler.awaitProgress(2);
                    });
                }
                System.out.println("ConfigMaps: " + writers + "\nScaling: " + scaler);
            }
            configMaps.assertNoWriteLost(client.list(ConfigMaps.COLLECTION));
            deployments.assertNoWriteLost();
            Poll.untilSuccess("the watch to deliver every write", TIMEOUT, () -> {
                List<JsonObject> stored = client.list(ConfigMaps.COLLECTION);
                configMaps.assertNoEventMissed(watch.events(), stored);
                return true;
            });
            int pods = Poll.untilSuccess("the controllers to converge", TIMEOUT, deployments::assertConverged);
            System.out.printf(
                    "%d kills, %d acknowledged ConfigMap writes, %d pods. Watch: %s%n",
                    KILLS, configMaps.acknowledgedWrites(), pods, watch);
        }
    }

    /** Deletes a Deployment while the leader is down, so that the garbage collector works during the failover. */
    private static void killAndRestartLeader(
            Cluster cluster, Deployments deployments, String deployment, Runnable awaitProgress) {
        deployments.create(deployment);
        awaitProgress.run();
        int leader = cluster.awaitLeader();
        cluster.member(leader).kill();
        deployments.delete(deployment);
        cluster.awaitSuccessor(leader);
        awaitProgress.run();
        cluster.restart(leader);
        awaitProgress.run();
    }
}
