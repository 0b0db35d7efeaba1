package dev.quoin.tests.deployment.nodes;

import static dev.quoin.tests.deployment.nodes.ControlPlane.IMAGE;
import static dev.quoin.tests.deployment.nodes.ControlPlane.NEW_IMAGE;
import static dev.quoin.tests.deployment.nodes.ControlPlane.NODES;
import static dev.quoin.tests.deployment.nodes.Release.pods;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.deployment.manual.Page;
import dev.quoin.tests.harness.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Follows the manual on a new kubeadm cluster that stores its data in Quoin, and on the Helm chart in that cluster. The
 * other two nodes join last, because an idle control plane node uses CPU. {@code tests/nodes/README.md} has the
 * options.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NewClusterIT {
    @RegisterExtension
    static final Lab LAB = new Lab();

    private static final String BUILD = "Build the image";
    private static final String CREATE = "Create a kubeadm cluster";
    private static final String CHART = " deploy/kubernetes/chart ";

    private final Page manual = Page.of("kubernetes");
    private final ControlPlane cluster = new ControlPlane(LAB);
    private final Release release = new Release(LAB, Page.of("helm"));
    private final Writes writes = release.writes();

    NewClusterIT() throws IOException {}

    @BeforeAll
    static void requireMinio() {
        assertThat(Programs.onPath("minio")).as("minio on the PATH").isPresent();
    }

    /** Uses the current chart, also on a lab that was kept. */
    @BeforeEach
    void uploadChart() {
        if (Files.exists(LAB.state("cp1"))) {
            LAB.upload(Lab.CHECKOUT.resolve("deploy"));
            LAB.upload(Lab.CHECKOUT.resolve("tests/nodes/node/addons"));
        }
    }

    @Test
    @Order(1)
    void buildsImageAndCreatesCluster() {
        LAB.start();
        LAB.manage("archive");
        // The lab has no registry, and its archive has another version.
        LAB.run("cp1", """
                podman import -q /share/base.tar docker.io/library/debian:stable-slim &&
                ln -s /share/quoin.tar.gz quoin-0.1.0-linux-x86_64.tar.gz""");
        String setup = """
                export TAR_OPTIONS='--transform=s,^quoin-[^/]*,quoin-0.1.0,S'
                podman() { [ $1 = push ] || command podman "$@"; }
                """;
        LAB.run("cp1", setup + manual.block(BUILD, "podman build"));
        LAB.run("cp1", manual.block(BUILD, "podman save"));
        LAB.run("cp1", "mv quoin.tar /share");
        LAB.manage("load", "cp1");

        LAB.write("kubeadm.yaml", manual.yaml(CREATE, "ClusterConfiguration"));
        LAB.run("cp1", "cat /lab/kubeadm.yaml >>kubeadm.yaml");
        LAB.run("cp1", "set -o pipefail; {\n" + manual.block(CREATE, "kubeadm init") + "\n} | tee /root/init.log");
        LAB.manage("settle");
        cluster.assertRuns("cp1", IMAGE);
        assertThat(LAB.run("cp1", manual.block(CREATE, "endpoint status"))).contains("https://10.0.0.1:2379");
    }

    @Test
    @Order(2)
    void installsChartWithUsersAndBackup() {
        LAB.upload(Programs.onPath("minio").orElseThrow());
        release.install();
        writes.during("chart installation", pods(3), () -> {});
        release.assertBackedUp();

        String request = """
                curl -s -o /dev/null -w '%%{http_code}' --cacert ca.crt --cert %1$s.crt --key %1$s.key \\
                  --connect-to ::$(kubectl get pod quoin-0 -o jsonpath={.status.podIP}): \\
                  https://quoin.default.svc:%2$d/version""";
        assertThat(LAB.run("cp1", request.formatted("application", 2379))).isEqualTo("200");
        // The pods' own certificate is valid only for their addresses.
        LAB.run("cp1", "./addons sign member /CN=quoin");
        assertThat(LAB.run("cp1", request.formatted("member", 2380))).isEqualTo("200");
        assertThat(LAB.attempt("cp1", request.formatted("application", 2380)).text())
                .as("an application on the peer port")
                .isEqualTo("000");
    }

    @Test
    @Order(3)
    void scalesUpToFiveMembers() {
        writes.during("3 to 5 members", pods(3), pods(5), () -> LAB.run("cp1", release.block("replicas=5")));
        assertThat(release.members()).containsOnlyKeys(pods(5));
    }

    @Test
    @Order(4)
    void scalesDownToThreeMembers() {
        Map<String, String> members = release.members();
        String commands = release.block("member remove");
        // With its placeholders, the block fails at the first command.
        release.assertRefused(commands, "ID_OF_QUOIN_4");
        release.assertRefused("helm upgrade quoin" + CHART + "--reuse-values --set replicas=3", "would fall from 5");
        writes.during("5 to 3 members", pods(5), pods(3), () -> {
            LAB.run(
                    "cp1",
                    commands.replace("ID_OF_QUOIN_4", members.get("quoin-4"))
                            .replace("ID_OF_QUOIN_3", members.get("quoin-3")));
            LAB.run("cp1", release.block("delete pvc data-quoin-3"));
        });
        assertThat(release.members()).containsOnlyKeys(pods(3));
    }

    @Test
    @Order(5)
    void replacesDeletedVolume() {
        String oldId = release.members().get("quoin-1");
        writes.during("deleted volume", pods(3), () -> {
            LAB.run("cp1", release.block("delete pvc data-quoin-1"));
            LAB.await("cp1", "kubectl wait --for=condition=Ready pod/quoin-1");
        });
        assertThat(release.members()).containsOnlyKeys(pods(3)).doesNotContainValue(oldId);
        release.assertBackedUp();
    }

    @Test
    @Order(6)
    void restoresChart() throws IOException {
        Page restore = Page.of("restore");
        writes.aroundRestore(
                pods(3),
                () -> LAB.run("cp1", release.block("snapshot save")),
                () -> LAB.run("cp1", restore.block("kubectl cp") + "\n" + restore.block("stopped=true")));
    }

    /** Follows the restore and the scaling, because an upgrade must undo neither. */
    @Test
    @Order(7)
    void upgradesChartWhilePodIsDown() {
        LAB.run("cp1", "ctr -n k8s.io images tag --force $image " + NEW_IMAGE);
        String upgrade = "image=" + NEW_IMAGE + "\n" + release.block("--reuse-values --set image=");
        String template = "kubectl get statefulset quoin -o jsonpath={.spec}";
        String before = LAB.run("cp1", template);
        release.assertRefused("helm upgrade quoin" + CHART + "--set image=" + NEW_IMAGE, "would change from restored");
        writes.during("chart upgrade", pods(3), () -> {
            String others = release.incarnations("quoin-1 quoin-2");
            holdPodDown("quoin-0");
            release.assertRefused(upgrade, "quoin-0 is not ready");
            LAB.run("cp1", "kubectl uncordon cp1 && kubectl rollout status statefulset quoin");
            assertThat(release.incarnations("quoin-1 quoin-2")).isEqualTo(others);

            // The rollout begins with the highest pod, and must wait for it.
            others = release.incarnations("quoin-0 quoin-1");
            holdPodDown("quoin-2");
            CompletableFuture<String> rollout = LAB.runAsync("cp1", upgrade);
            LAB.await("cp1", "kubectl get pod quoin-2 -o yaml | grep -F " + NEW_IMAGE);
            writes.during("stalled rollout", pods(2), () -> {});
            assertThat(release.incarnations("quoin-0 quoin-1")).isEqualTo(others);
            LAB.run("cp1", "kubectl uncordon cp1");
            rollout.join();
        });
        assertThat(LAB.run("cp1", template)).isEqualTo(before.replace(IMAGE, NEW_IMAGE));
        assertThat(LAB.run("cp1", "kubectl get pods -l app=quoin -o jsonpath='{.items[*].spec.containers[0].image}'"))
                .isEqualTo(String.join(" ", NEW_IMAGE, NEW_IMAGE, NEW_IMAGE));
    }

    /** Uses a second release, whose first member waits because the other one has no volume. */
    @Test
    @Order(8)
    void appliesStartupTimeoutAndAssignedUser() {
        LAB.write("assigned.yaml", """
                replicas: 2
                startupTimeoutSeconds: 4
                storage: { className: scarce }
                resources: { requests: { cpu: 50m } }
                podSecurityContext: { runAsNonRoot: true, runAsUser: 1000680000, fsGroup: 1000680000 }
                """);
        LAB.run(
                "cp1",
                "./addons volumes scarce 1 && helm install assigned" + CHART
                        + "-f assigned.yaml --set image=$image && ./addons issue assigned");
        LAB.await("cp1", "kubectl events | grep 'Pod/assigned-.*failed startup probe'");

        String upgrade = "helm upgrade assigned" + CHART + "--reuse-values --set startupTimeoutSeconds=3600";
        release.assertRefused(upgrade, "add --set skipChecksInRevision=2");
        LAB.run("cp1", upgrade + " --set skipChecksInRevision=2 && ./addons volumes scarce 2");
        LAB.run("cp1", "kubectl delete pod assigned-0 && kubectl rollout status statefulset assigned");
        assertThat(LAB.run("cp1", "kubectl exec assigned-0 -- sh -c 'id -u && quoinctl put greeting hello'"))
                .isEqualTo("1000680000\nOK");
    }

    @Test
    @Order(9)
    void joinsTwoNodes() {
        LAB.run("cp1", "helm uninstall --ignore-not-found quoin assigned");
        cluster.writes().during("kubeadm join", List.of("cp1"), NODES, () -> {
            LAB.manage("join", "2");
            LAB.manage("join", "3");
        });
        NODES.forEach(node -> cluster.assertRuns(node, IMAGE));
        assertThat(LAB.run("cp3", "quoinctl member list").lines())
                .hasSize(3)
                .allMatch(member -> member.contains(", started, ") && member.endsWith("false"));
        cluster.awaitWorking();
    }

    /** Deletes a pod, and keeps its successor pending until the node is uncordoned. */
    private static void holdPodDown(String pod) {
        LAB.run("cp1", "kubectl cordon cp1 && kubectl delete pod " + pod);
        LAB.await("cp1", "kubectl get pod " + pod + " | grep Pending");
    }
}
