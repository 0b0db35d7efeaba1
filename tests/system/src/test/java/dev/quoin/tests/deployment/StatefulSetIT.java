package dev.quoin.tests.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three operations on the StatefulSet: bootstrapping it, recovering a member that lost its volume, and scaling
 * up. The recovery follows the steps in the manifest.
 */
class StatefulSetIT {
    private static final String LOST = "quoin-1";

    @TempDir
    private Path directory;

    @Test
    void aMemberWithoutItsVolumeJoinsAgain() throws Exception {
        Image image = Image.in(directory.resolve("image"));
        List<String> steps = Steps.in(Image.DEPLOY.resolve("kubernetes/statefulset.yaml"));
        assertThat(steps).hasSize(4);
        try (Pods pods = new Pods(image, directory)) {
            for (int i = 0; i < 3; i++) {
                pods.start("quoin-" + i, Pods.REPLICAS);
            }
            for (int i = 0; i < 3; i++) {
                pods.awaitReady("quoin-" + i);
            }
            pods.run("quoin-0", "quoinctl put greeting hello");
            assertThat(httpStatus(pods, "application", 2379)).isEqualTo("200");
            assertThat(httpStatus(pods, "tls", 2380)).isEqualTo("200");
            assertThat(httpStatus(pods, "application", 2380))
                    .as("an application on the peer port")
                    .isEqualTo("000");
            Map<String, String> before = members(pods);
            assertThat(before).containsOnlyKeys("quoin-0", "quoin-1", "quoin-2");

            for (String step : steps) {
                if (step.startsWith("quoinctl")) {
                    pods.run("quoin-0", step);
                }
            }
            pods.run("quoin-0", "quoinctl user add root --no-password && quoinctl user grant-role root root");
            pods.run("quoin-0", "quoinctl auth enable");
            assertThat(steps)
                    .contains("kubectl delete pvc data-" + LOST + " --wait=false", "kubectl delete pod " + LOST);
            pods.loseVolume(LOST);
            pods.awaitReady(LOST);
            assertThat(pods.errors(LOST))
                    .anyMatch(line -> line.contains("joining the cluster with an empty data directory"));
            assertThat(members(pods)).containsOnlyKeys(before.keySet()).doesNotContainEntry(LOST, before.get(LOST));
            assertThat(pods.run(LOST, "quoinctl get greeting --print-value-only"))
                    .isEqualTo("hello\n");

            pods.start("quoin-3", Pods.REPLICAS + 1);
            pods.awaitReady("quoin-3");
            assertThat(members(pods)).containsKey("quoin-3").hasSize(4);
        }
    }

    @Test
    void scalesUpFromOneMemberAndAgainAfterScalingDown() throws Exception {
        try (Pods pods = new Pods(Image.in(directory.resolve("image")), directory)) {
            pods.start("quoin-0", 1);
            pods.awaitReady("quoin-0");
            pods.start("quoin-1", 2);
            pods.awaitReady("quoin-1");
            assertThat(pods.run("quoin-0", "quoinctl endpoint health --cluster 2>&1"))
                    .contains("quoin-1.quoin" + Addresses.NAMESPACE);

            String removed = members(pods).get("quoin-1");
            pods.run("quoin-0", "until quoinctl member remove " + removed + "; do sleep 1; done");
            pods.awaitExit("quoin-1");
            // Until the operator scales down, the kubelet restarts the container.
            pods.start("quoin-1", 2);
            assertThat(pods.awaitExit("quoin-1")).noneMatch(line -> line.contains("files aside"));
            pods.run("quoin-0", "quoinctl member add quoin-1 --peer-urls=https://quoin-1.quoin:2380");

            pods.start("quoin-1", 2);
            pods.awaitReady("quoin-1");
            assertThat(members(pods)).containsOnlyKeys("quoin-0", "quoin-1").doesNotContainValue(removed);

            restoreAsOneMember(pods);
        }
    }

    /** Checks that a new pod switches to a snapshot that was restored beside its data. */
    private static void restoreAsOneMember(Pods pods) throws Exception {
        String own = "ETCDCTL_ENDPOINTS=https://quoin-0.quoin:2379 quoinctl ";
        pods.run("quoin-0", own + "snapshot save /var/lib/quoin/backup.db && " + own + "put lost write");
        pods.run(
                "quoin-0",
                "quoinutl snapshot restore /var/lib/quoin/backup.db --data-dir /var/lib/quoin/data.restored"
                        + " --name quoin-0 --initial-advertise-peer-urls https://quoin-0.quoin:2380"
                        + " --initial-cluster quoin-0=https://quoin-0.quoin:2380 --initial-cluster-token restored");
        pods.stop("quoin-1");
        pods.stop("quoin-0");
        pods.setDataDirectory("data.restored");
        pods.start("quoin-0", 1);
        pods.awaitReady("quoin-0");
        assertThat(pods.run("quoin-0", own + "get lost")).isEmpty();
    }

    /** Returns the status of a request with a certificate, or 000 if the member refuses the connection. */
    private static String httpStatus(Pods pods, String certificate, int port) {
        String file = "/etc/quoin/tls/" + certificate;
        return pods.run(
                "quoin-0",
                "curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --connect-to ::127.0.0.1: --cacert"
                        + " /etc/quoin/tls/ca.crt --cert " + file + ".crt --key " + file
                        + ".key https://quoin-0.quoin.default.svc:"
                        + port + "/version || true");
    }

    /** Returns the member IDs by name, and asserts that all members have started. */
    private static Map<String, String> members(Pods pods) {
        Map<String, String> members = new TreeMap<>();
        pods.run("quoin-0", "quoinctl member list")
                .lines()
                .map(line -> line.split(", "))
                .forEach(row -> {
                    assertThat(row[1]).isEqualTo("started");
                    members.put(row[2], row[0]);
                });
        return members;
    }
}
