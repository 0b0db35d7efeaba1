package dev.quoin.tests.scale.benchmark;

import dev.quoin.tests.harness.kubernetes.Apiserver;
import dev.quoin.tests.harness.kubernetes.KubernetesConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** Creates, updates and deletes ConfigMaps until it is closed. Each client has its own thread and connection. */
final class ConfigMapLoad implements AutoCloseable {
    private static final int CLIENTS = 8;
    private static final String COLLECTION = "/api/v1/namespaces/default/configmaps";
    private static final Duration BACKOFF = Duration.ofMillis(100);
    private static final ConfigText CONTENT = new ConfigText();

    private final List<Thread> clients = new ArrayList<>();
    private final LongAdder completed = new LongAdder();
    private final Failures failures;
    private volatile boolean closed;

    /** Starts the clients, spread evenly over the API servers. */
    ConfigMapLoad(List<Apiserver> apiservers, Failures failures) {
        this.failures = failures;
        for (int i = 0; i < CLIENTS; i++) {
            int client = i;
            Apiserver apiserver = apiservers.get(i % apiservers.size());
            clients.add(Thread.ofPlatform().daemon().name("client-" + i).start(() -> run(apiserver, client)));
        }
    }

    /** Returns the number of successful requests so far. */
    long completed() {
        return completed.sum();
    }

    private void run(Apiserver apiserver, int client) {
        SplittableRandom random = new SplittableRandom(client);
        try (KubernetesConnection connection = apiserver.client().connection()) {
            for (long number = 0; !closed; number++) {
                String name = "load-" + client + "-" + number;
                try {
                    String created = connection.send("POST", COLLECTION, configMap(name, "", random));
                    completed.increment();
                    String version = KubernetesConnection.resourceVersion(created);
                    connection.send("PUT", COLLECTION + "/" + name, configMap(name, version, random));
                    completed.increment();
                    connection.send("DELETE", COLLECTION + "/" + name, "");
                    completed.increment();
                } catch (IOException e) {
                    failures.add(e);
                    LockSupport.parkNanos(BACKOFF.toNanos());
                }
            }
        }
    }

    private static String configMap(String name, String version, SplittableRandom random) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"" + name
                + "\",\"resourceVersion\":\"" + version + "\"},\"data\":{\"services.yaml\":\""
                + CONTENT.next(random).replace("\n", "\\n") + "\"}}";
    }

    /** Waits until each client has finished its current ConfigMap. */
    @Override
    public void close() {
        closed = true;
        try {
            for (Thread client : clients) {
                client.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
