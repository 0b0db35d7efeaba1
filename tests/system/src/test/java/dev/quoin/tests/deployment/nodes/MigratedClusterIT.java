package dev.quoin.tests.deployment.nodes;

import static dev.quoin.tests.deployment.nodes.ControlPlane.IMAGE;
import static dev.quoin.tests.deployment.nodes.ControlPlane.NEW_IMAGE;
import static dev.quoin.tests.deployment.nodes.ControlPlane.NODES;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.deployment.manual.Page;
import dev.quoin.tests.harness.Peer;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Follows the manual on three kubeadm nodes that begin with etcd: migration, an upgrade of Quoin, a restore, the
 * rollback, and a migration that only swaps the image. {@code tests/nodes/README.md} has the options.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MigratedClusterIT {
    @RegisterExtension
    static final Lab LAB = new Lab();

    private static final String MIGRATE = "Migrate a kubeadm cluster";
    private static final String RESTORE = "Restore a kubeadm cluster";

    /** The nodes have no systemd, but they start the kubelet again when it exits. */
    private static final String SYSTEMCTL =
            "systemctl() { [ \"$*\" = 'restart kubelet' ] && kill $(</run/kubelet.pid); }\n";

    private final ControlPlane cluster = new ControlPlane(LAB);
    private final Writes writes = cluster.writes();
    private final Page kubernetes = Page.of("kubernetes");
    private final Page migration = Page.of("migration-kubernetes");
    private final Page restore = Page.of("restore");

    MigratedClusterIT() throws IOException {}

    @BeforeAll
    static void requireEtcd() {
        assertThat(Peer.findNewest()).as(Peer.missing()).isPresent();
    }

    @Test
    @Order(1)
    void createsEtcdCluster() {
        LAB.start();
        LAB.manage("build");
        LAB.manage("load", "cp1");
        LAB.manage("init", "etcd");
        LAB.manage("join", "2");
        LAB.manage("join", "3");
        NODES.forEach(node -> cluster.assertRuns(node, etcdImage()));
    }

    @Test
    @Order(2)
    void migratesToQuoin() {
        writes.during("migration", NODES, () -> {
            takeSnapshot();
            String settings = kubernetes.yaml("Upgrade Kubernetes", "imageTag");
            assertThat(nameImageInKubeadmConfig(settings)).contains(IMAGE);
            for (String node : cluster.nodesWithout(IMAGE)) {
                String variables = migration.block(MIGRATE, "export ETCDCTL");
                LAB.run(node, variables + "\n" + migration.block(MIGRATE, "quoinutl import"));
                cluster.assertRuns(node, IMAGE);
            }
        });
        assertThat(LAB.run("cp1", "quoinctl migrate-cluster --kubeadm --check")).endsWith("All members are quoin.");
        cluster.awaitWorking();
    }

    /** The new image has another ID, but the same build. {@code UpgradeIT} upgrades from earlier builds. */
    @Test
    @Order(3)
    void upgradesQuoin() {
        LAB.run("cp1", """
                mkdir -p new && printf 'FROM %s\\nLABEL version=0.2.0\\n' $image >new/Containerfile &&
                podman build -q -t NEW new && rm -f /share/new.tar && podman save -q -o /share/new.tar NEW""".replace("NEW", NEW_IMAGE));
        LAB.runOnAll(NODES, "ctr -n k8s.io images import /share/new.tar");
        LAB.run("cp1", "rm /share/new.tar");
        writes.during("upgrade", NODES, () -> {
            takeSnapshot();
            assertThat(nameImageInKubeadmConfig("""
                    imageRepository: registry.example.com/quoin
                    imageTag: 3.7.1-quoin.0.2.0""")).contains(NEW_IMAGE);
            for (String node : cluster.nodesWithout(NEW_IMAGE)) {
                LAB.run(node, kubernetes.block("Upgrade Quoin under kubeadm", "sed -i"));
                cluster.assertRuns(node, NEW_IMAGE);
            }
        });
        cluster.awaitWorking();
    }

    @Test
    @Order(4)
    void restoresSnapshot() {
        writes.aroundRestore(NODES, this::takeSnapshot, () -> {
            LAB.run("cp1", "kubectl create configmap after-snapshot && cp /backup/kubernetes.db /share");
            LAB.runOnAll(NODES, "mkdir -p /backup && cp /share/kubernetes.db /backup");
            LAB.run("cp1", "rm /share/kubernetes.db");
            LAB.runOnAll(NODES, restore.block(RESTORE, "/var/lib/etcd.old"));
            for (String node : NODES) {
                String own = "--name %s --initial-advertise-peer-urls https://%s:2380";
                LAB.run(
                        node,
                        restore.block(RESTORE, "snapshot restore")
                                .replace(
                                        own.formatted("cp1", "10.0.0.1"),
                                        own.formatted(node, ControlPlane.address(node))));
            }
            LAB.runOnAll(NODES, SYSTEMCTL + restore.block(RESTORE, "restart kubelet"));
        });
        cluster.awaitWorking();
        assertThat(LAB.run("cp1", "kubectl get configmaps -o name")).doesNotContain("after-snapshot");
    }

    @Test
    @Order(5)
    void rollsBackToEtcd() {
        String image = etcdImage();
        String version = image.replaceAll(".*:(\\d+\\.\\d+).*", "$1");
        String commands =
                migration.block(MIGRATE, "quoinutl export").replace("--etcd-version 3.6", "--etcd-version " + version);
        writes.during("rollback", NODES, () -> {
            assertThat(nameImageInKubeadmConfig("")).doesNotContain("quoin");
            for (String node : cluster.nodesWithout(image)) {
                LAB.run(node, "image=" + image + "\n" + commands);
                cluster.assertRuns(node, image);
            }
        });
        cluster.awaitWorking();
    }

    /** Leaves a mixed cluster, whose hashes {@code migrate-cluster} compares. */
    @Test
    @Order(6)
    void importsEtcdDataAtStartup() {
        String node = cluster.nodesWithout(IMAGE).getFirst();
        writes.during("import at startup", NODES, () -> LAB.run(node, migration.block(MIGRATE, "IMPORT_ETCD_DATA")));
        cluster.assertRuns(node, IMAGE);
        LAB.run(node, "ls -d /var/lib/etcd/member/snap/imported-* && quoinctl migrate-cluster --kubeadm --check");
        cluster.awaitWorking();
    }

    private void takeSnapshot() {
        LAB.run("cp1", "mkdir -p /backup\n" + kubernetes.block("Back up a kubeadm cluster", "snapshot save"));
    }

    /** Replaces the store's image settings with those in a YAML text, and returns the images that kubeadm would use. */
    private String nameImageInKubeadmConfig(String yaml) {
        // The settings under etcd.local are indented by 8 spaces in the editor.
        String additions = yaml.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("image"))
                .map(line -> "/^ {8}dataDir:/a\\        " + line + "\n")
                .collect(joining());
        LAB.write("edit.sed", "/^ {8}image(Repository|Tag):/d\n" + additions);
        LAB.run(
                "cp1",
                "export KUBE_EDITOR='sed -Ei -f edit.sed'\n" + kubernetes.block("Upgrade Kubernetes", "kubectl"));
        return LAB.run("cp1", """
                kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.*}' >current.yaml &&
                kubeadm config images list --config current.yaml""");
    }

    private static String etcdImage() {
        return LAB.run("cp1", "ctr -n k8s.io images list -q | grep ^localhost/k8s/etcd:");
    }
}
