package dev.quoin.tests.scale.kubernetes;

import static dev.quoin.tests.harness.kubernetes.KubernetesClient.field;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes ConfigMaps, and checks the store and a watch against the acknowledged writes.
 *
 * <p>Each ConfigMap goes through a prefix of {@link #STEPS}. It is never written again after a failed request, so at
 * most one of its writes has an unknown outcome. The checks must run after all writers have stopped.
 */
final class ConfigMaps {
    static final String COLLECTION = "/api/v1/namespaces/default/configmaps";

    /** The watch event type and the value of {@code data.step} after each write. */
    private static final List<String> STEPS = List.of("ADDED 0", "MODIFIED 1", "MODIFIED 2", "DELETED 2");

    private static final int DELETION = STEPS.size() - 1;
    private static final String PREFIX = "load-";
    private static final String TEMPLATE = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: %s, resourceVersion: "%s"}
            data: {step: "%d", padding: %s}
            """;

    private final KubernetesClient client;
    private final AtomicInteger names = new AtomicInteger();
    private final Map<String, Writes> writes = new ConcurrentHashMap<>();

    /** The number of steps that were sent and acknowledged for one ConfigMap. */
    private record Writes(int sent, int acknowledged) {}

    ConfigMaps(KubernetesClient client) {
        this.client = client;
    }

    /** Creates a ConfigMap, and takes it through a varying number of steps. Thread-safe. */
    void writeOne() throws IOException {
        int number = names.getAndIncrement();
        String name = PREFIX + number;
        String version = "";
        for (int step = 0; step <= number % STEPS.size(); step++) {
            writes.put(name, new Writes(step + 1, step));
            version = field(write(name, step, version), "metadata.resourceVersion");
            writes.put(name, new Writes(step + 1, step + 1));
        }
    }

    private JsonObject write(String name, int step, String version) throws IOException {
        String object = TEMPLATE.formatted(name, version, step, "x".repeat(2048));
        if (step == 0) {
            return client.create(COLLECTION, object);
        }
        String path = COLLECTION + "/" + name;
        return step == DELETION ? client.delete(path) : client.replace(path, object);
    }

    int acknowledgedWrites() {
        return writes.values().stream().mapToInt(Writes::acknowledged).sum();
    }

    /**
     * Asserts that each ConfigMap is in the state after its last acknowledged write, or after the unacknowledged one.
     */
    void assertNoWriteLost(List<JsonObject> stored) {
        Map<String, String> states = states(stored);
        writes.forEach((name, counts) -> assertThat(states.get(name))
                .as("step of %s after %s", name, counts)
                .isIn(Arrays.asList(stateAfter(counts.acknowledged()), stateAfter(counts.sent()))));
    }

    /** Asserts that the events contain every write once and in order, and lead to the stored state. */
    void assertNoEventMissed(List<JsonObject> events, List<JsonObject> stored) {
        assertThat(events)
                .map(event -> Long.valueOf(field(event, "object.metadata.resourceVersion")))
                .isSorted()
                .doesNotHaveDuplicates();
        Map<String, List<String>> seen = new HashMap<>();
        for (JsonObject event : events) {
            seen.computeIfAbsent(field(event, "object.metadata.name"), _ -> new ArrayList<>())
                    .add(field(event, "type") + " " + field(event, "object.data.step"));
        }
        Map<String, String> states = states(stored);
        writes.forEach((name, counts) -> {
            List<String> own = seen.getOrDefault(name, List.of());
            assertThat(own)
                    .as("events of %s after %s", name, counts)
                    .isIn(List.of(STEPS.subList(0, counts.acknowledged()), STEPS.subList(0, counts.sent())));
            assertThat(states.get(name))
                    .as("step of %s after the events %s", name, own)
                    .isEqualTo(stateAfter(own.size()));
        });
    }

    private static Map<String, String> states(List<JsonObject> stored) {
        Map<String, String> states = new HashMap<>();
        stored.forEach(object -> states.put(field(object, "metadata.name"), field(object, "data.step")));
        return states;
    }

    /** Returns the value of {@code data.step} after a number of writes, or null if the ConfigMap is then absent. */
    private static String stateAfter(int writeCount) {
        return writeCount == 0 || writeCount > DELETION ? null : Integer.toString(writeCount - 1);
    }
}
