package dev.quoin.tests.scale.benchmark;

import dev.quoin.tests.harness.kubernetes.Apiserver;
import dev.quoin.tests.harness.kubernetes.KubernetesConnection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Measures the latency of Lease updates, such as those of a kubelet or a leader election. */
final class LeaseProbe {
    private static final String COLLECTION = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
    private static final String PATH = COLLECTION + "/probe";
    private static final Duration INTERVAL = Duration.ofMillis(25);

    /** Unmeasured updates open the connection and load this process's classes. Too few to warm up a store. */
    private static final int UNMEASURED = 20;

    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
    private static final String LEASE = """
            {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
             "metadata": {"name": "probe", "resourceVersion": "%s"},
             "spec": {"holderIdentity": "probe", "leaseDurationSeconds": 40, "renewTime": "%s"}}
            """;

    private LeaseProbe() {}

    /** Sends one update at a time, and returns the latencies of the successful ones in ms, in ascending order. */
    static List<Double> measure(Apiserver apiserver, Duration duration, Failures failures)
            throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        try (KubernetesConnection connection = apiserver.client().connection()) {
            String stored = connection.send("POST", COLLECTION, renewal(""));
            for (int i = 0; i < UNMEASURED; i++) {
                stored = connection.send("PUT", PATH, renewal(KubernetesConnection.resourceVersion(stored)));
            }
            long begin = System.nanoTime();
            while (System.nanoTime() - begin < duration.toNanos()) {
                String lease = renewal(KubernetesConnection.resourceVersion(stored));
                long start = System.nanoTime();
                try {
                    stored = connection.send("PUT", PATH, lease);
                    millis.add((System.nanoTime() - start) / 1e6);
                } catch (IOException e) {
                    failures.add(e);
                    // The failed update may have changed the resource version.
                    stored = connection.send("GET", PATH, "");
                }
                Thread.sleep(INTERVAL.minusNanos(System.nanoTime() - start));
            }
        }
        Collections.sort(millis);
        return millis;
    }

    private static String renewal(String version) {
        return LEASE.formatted(version, MICRO_TIME.format(Instant.now()));
    }
}
