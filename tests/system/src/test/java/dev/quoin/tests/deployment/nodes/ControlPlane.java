package dev.quoin.tests.deployment.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Poll;
import java.util.List;
import java.util.stream.Stream;

/** The kubeadm cluster on the lab's nodes, and the members in its static pods. */
final class ControlPlane {
    static final List<String> NODES = List.of("cp1", "cp2", "cp3");

    /** The image of the manual. The nodes have it in the variable {@code image}. */
    static final String IMAGE = "registry.example.com/quoin/etcd:3.7.1-quoin.0.1.0";

    /** The image to which the manual upgrades. */
    static final String NEW_IMAGE = "registry.example.com/quoin/etcd:3.7.1-quoin.0.2.0";

    private final Lab lab;

    ControlPlane(Lab lab) {
        this.lab = lab;
    }

    static String address(String node) {
        return "10.0.0." + node.substring("cp".length());
    }

    Writes writes() {
        return new Writes(lab.state("control-plane.keys"), node -> Member.onNode(lab, node));
    }

    /** Returns the nodes whose member does not run an image yet, with the leader last. */
    List<String> nodesWithout(String image) {
        String leader = Poll.untilSuccess(
                "a leader",
                Lab.TIMEOUT,
                () -> NODES.stream()
                        .filter(node -> Member.onNode(lab, node).isLeader())
                        .findFirst()
                        .orElseThrow());
        List<String> nodes = Stream.concat(NODES.stream().filter(node -> !node.equals(leader)), Stream.of(leader))
                .filter(node -> !runningImageId(node).equals(imageId(node, image)))
                .toList();
        assertThat(nodes).as("the nodes without %s", image).isNotEmpty();
        return nodes;
    }

    /** Asserts that the member's container runs an image. */
    void assertRuns(String node, String image) {
        assertThat(runningImageId(node))
                .as("the image of the member on %s", node)
                .isEqualTo(imageId(node, image));
    }

    private String runningImageId(String node) {
        return lab.run(node, "crictl ps --name '^etcd$' -o json | jq -r '.containers[].imageRef'");
    }

    private String imageId(String node, String image) {
        return lab.run(node, "set -o pipefail; crictl inspecti " + image + " | jq -r .status.id");
    }

    /** Waits until every API server and kubelet works, and until the controllers have replaced a Deployment's pods. */
    void awaitWorking() {
        for (String node : NODES) {
            lab.await("cp1", "kubectl --server=https://" + address(node) + ":6443 get --raw /readyz");
        }
        // After an outage, the kubelet may restart an API server that has already responded again.
        lab.await("cp1", "kubectl rollout restart deployment web");
        lab.await("cp1", "kubectl rollout status deployment web && kubectl wait --for=condition=Ready node --all");
    }
}
