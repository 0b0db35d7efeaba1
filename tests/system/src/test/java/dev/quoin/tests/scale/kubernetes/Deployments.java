package dev.quoin.tests.scale.kubernetes;

import static dev.quoin.tests.harness.kubernetes.KubernetesClient.field;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import dev.quoin.tests.harness.kubernetes.KubernetesClient.StatusException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, scales and deletes Deployments, and checks the work of the controllers and the scheduler. */
final class Deployments {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String REPLICA_SETS = "/apis/apps/v1/namespaces/default/replicasets";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final List<String> SCALED = List.of("web", "api", "cache");
    private static final int INITIAL_REPLICAS = 2;
    private static final int MAX_REPLICAS = 5;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private static final String NODE = """
            apiVersion: v1
            kind: Node
            metadata: {name: node}
            status: {capacity: {pods: "1000"}}
            """;

    /** The node has no kubelet. Pods therefore tolerate its taints, and are deleted without a grace period. */
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s}
            spec:
              replicas: %2$d
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 0
                  tolerations: [{operator: Exists}]
                  containers: [{name: main, image: example.invalid/never-pulled}]
            """;

    private final KubernetesClient client;
    /** The response to the last acknowledged change of each scaled Deployment. */
    private final Map<String, JsonObject> acknowledged = new ConcurrentHashMap<>();
    /** Owned by the thread that scales. */
    private int changes;

    /** Creates a node and the Deployments to scale. */
    Deployments(KubernetesClient client) {
        this.client = client;
        ensure(() -> client.create("/api/v1/nodes", NODE), CONFLICT);
        SCALED.forEach(this::create);
    }

    /** Creates a Deployment, and waits until its pods exist. */
    void create(String name) {
        ensure(() -> client.create(DEPLOYMENTS, DEPLOYMENT.formatted(name, INITIAL_REPLICAS)), CONFLICT);
        Poll.untilSuccess(
                "the pods of " + name,
                ControlPlaneIT.TIMEOUT,
                () -> assertThat(client.list(PODS + "?labelSelector=app%3D" + name))
                        .hasSize(INITIAL_REPLICAS));
    }

    /** Deletes a Deployment, and leaves its ReplicaSet and pods to the garbage collector. */
    void delete(String name) {
        ensure(() -> client.delete(DEPLOYMENTS + "/" + name), NOT_FOUND);
    }

    void scaleOne() throws IOException {
        changes++;
        String name = SCALED.get(changes % SCALED.size());
        String patch = "{\"spec\": {\"replicas\": %d}}".formatted(1 + changes % MAX_REPLICAS);
        acknowledged.put(name, client.patch(DEPLOYMENTS + "/" + name, patch));
    }

    /** Asserts that each Deployment has its last acknowledged specification, or a later one. */
    void assertNoWriteLost() throws IOException {
        for (String name : SCALED) {
            JsonObject stored = client.get(DEPLOYMENTS + "/" + name);
            JsonObject expected = acknowledged.get(name);
            assertThat(generation(stored)).as("generation of " + name).isGreaterThanOrEqualTo(generation(expected));
            if (generation(stored) == generation(expected)) {
                assertThat(stored.get("spec")).isEqualTo(expected.get("spec"));
            }
        }
    }

    /**
     * Asserts that only the scaled Deployments have ReplicaSets and pods, in the requested numbers, and that all pods
     * are scheduled. Returns the number of pods.
     */
    int assertConverged() throws IOException {
        List<JsonObject> deployments = client.list(DEPLOYMENTS);
        assertThat(describe(deployments, "metadata.name")).containsExactlyInAnyOrderElementsOf(SCALED);
        List<String> replicaSets = new ArrayList<>();
        List<String> pods = new ArrayList<>();
        for (JsonObject deployment : deployments) {
            String name = field(deployment, "metadata.name");
            String replicas = field(deployment, "spec.replicas");
            assertThat(describe(List.of(deployment), "status.observedGeneration", "status.replicas"))
                    .as("status of " + name)
                    .containsExactly(generation(deployment) + " " + replicas);
            replicaSets.add(name + " " + replicas);
            pods.addAll(Collections.nCopies(Integer.parseInt(replicas), name + " node"));
        }
        assertThat(describe(client.list(REPLICA_SETS), "metadata.labels.app", "status.replicas"))
                .containsExactlyInAnyOrderElementsOf(replicaSets);
        // A deletion takes two writes. If the second one times out, only a kubelet would remove the terminating pod.
        List<JsonObject> active = client.list(PODS).stream()
                .filter(pod -> field(pod, "metadata.deletionTimestamp").isEmpty())
                .toList();
        assertThat(describe(active, "metadata.labels.app", "spec.nodeName")).containsExactlyInAnyOrderElementsOf(pods);
        return pods.size();
    }

    private static List<String> describe(List<JsonObject> objects, String... fields) {
        return objects.stream()
                .map(object ->
                        Stream.of(fields).map(path -> field(object, path)).collect(Collectors.joining(" ")))
                .toList();
    }

    private static long generation(JsonObject deployment) {
        return Long.parseLong(field(deployment, "metadata.generation"));
    }

    /** Repeats a request until it succeeds, or until its status shows that an earlier attempt took effect. */
    private static void ensure(Load.Task request, int statusIfDone) {
        Poll.untilSuccess("a successful request", ControlPlaneIT.TIMEOUT, () -> {
            try {
                request.run();
            } catch (StatusException e) {
                if (e.status() != statusIfDone) {
                    throw e;
                }
            }
            return true;
        });
    }
}
