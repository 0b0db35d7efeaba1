package dev.quoin.tests.scale.kubernetes;

import static dev.quoin.tests.harness.kubernetes.KubernetesClient.field;

import com.google.gson.JsonObject;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Records the events of a collection. If the watch ends, it resumes after the last event. Unlike an informer, it never
 * lists the collection again, because that would hide missed events.
 */
final class ResumingWatch implements AutoCloseable {
    private static final Duration BACKOFF = Duration.ofMillis(200);

    private final Queue<JsonObject> events = new ConcurrentLinkedQueue<>();
    private final Queue<String> interruptions = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean closed;
    /** Owned by the watch thread after the constructor. */
    private String version;

    ResumingWatch(KubernetesClient client, String collection) throws IOException {
        version = field(client.get(collection), "metadata.resourceVersion");
        thread = Thread.ofPlatform().daemon().start(() -> run(client, collection));
    }

    private void run(KubernetesClient client, String collection) {
        while (!closed) {
            try (Stream<JsonObject> stream = client.watch(collection, version)) {
                stream.forEach(this::record);
                interruptions.add("end of stream");
            } catch (IOException | UncheckedIOException e) {
                interruptions.add(e.toString());
            }
            LockSupport.parkNanos(BACKOFF.toNanos());
        }
    }

    private void record(JsonObject event) {
        if (field(event, "type").equals("ERROR")) {
            interruptions.add(field(event, "object.message"));
        } else {
            events.add(event);
            version = field(event, "object.metadata.resourceVersion");
        }
    }

    List<JsonObject> events() {
        return List.copyOf(events);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    @Override
    public String toString() {
        return events.size() + " events, interruptions: "
                + interruptions.stream().limit(10).toList();
    }
}
