package dev.quoin.tests.scale.benchmark;

import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.kubernetes.Apiserver;
import dev.quoin.tests.harness.kubernetes.Component;
import dev.quoin.tests.harness.kubernetes.KubernetesControlPlane;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import dev.quoin.tests.scale.Cluster;
import dev.quoin.tests.scale.Kubeadm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Measures one store once, with new members and a new control plane. Not thread-safe. */
final class Turn {
    private static final int APISERVERS = 2;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The control plane counts as idle if it uses less than this fraction of a core. */
    private static final double IDLE_CORES = 0.15;

    private static final int MAX_IDLE_CHECKS = 10;

    private final List<Node> members;
    private final List<Apiserver> apiservers = new ArrayList<>();
    private final List<Component> components = new ArrayList<>();
    private final Failures failures = new Failures();
    private final Map<String, Double> figures = new LinkedHashMap<>();

    /**
     * The result of a turn.
     *
     * @param figures the values by name; a name includes the unit
     * @param firstFailure the error of the first failed API request, or an empty string
     */
    record Result(int round, String store, Map<String, Double> figures, String firstFailure) {}

    /** Cumulative counters at one instant. Times are in seconds. */
    private record Usage(
            double time, long requests, double storeCpu, double planeCpu, double generatorCpu, long writeBytes) {}

    private Turn(Cluster cluster) {
        members = IntStream.range(0, Cluster.SIZE).mapToObj(cluster::member).toList();
    }

    /** Runs all phases. Every process has exited when this method returns or throws. */
    static Result run(int round, Store store, Options options, KubernetesPrograms programs, Path directory)
            throws IOException, InterruptedException {
        Kubeadm kubeadm = new Kubeadm(directory.resolve("pki"));
        try (Cluster cluster = new Cluster(
                        store.program(),
                        directory,
                        "https",
                        member -> {
                            kubeadm.configure(member);
                            store.configure(member);
                        },
                        kubeadm::connect);
                KubernetesControlPlane plane = new KubernetesControlPlane(programs, directory.resolve("kubernetes"))) {
            cluster.awaitReady();
            Turn turn = new Turn(cluster);
            turn.start(plane, kubeadm);
            turn.measure(options);
            return new Result(
                    round, store.label(), turn.figures, turn.failures.first().orElse(""));
        }
    }

    private void start(KubernetesControlPlane plane, Kubeadm kubeadm) throws IOException, InterruptedException {
        List<String> endpoints = members.stream()
                .map(member -> "https://" + member.ports().clientEndpoint())
                .toList();
        for (int i = 0; i < APISERVERS; i++) {
            apiservers.add(
                    plane.startApiserver(endpoints, kubeadm.apiserverFlags().toArray(String[]::new)));
            components.add(apiservers.getLast().process());
        }
        components.add(plane.startControllerManager(apiservers.getFirst()));
        components.add(plane.startScheduler(apiservers.getLast()));
        Poll.untilSuccess("the controller manager to create the default service account", START_TIMEOUT, () -> {
            checkAlive();
            return apiservers.getFirst().client().get("/api/v1/namespaces/default/serviceaccounts/default");
        });
        // The remaining controllers are still starting, and would delay the first Lease updates.
        for (int i = 0; i < MAX_IDLE_CHECKS; i++) {
            double before = controlPlane().cpuSeconds();
            waitFor(CHECK_INTERVAL);
            if (controlPlane().cpuSeconds() - before < IDLE_CORES * CHECK_INTERVAL.toSeconds()) {
                break;
            }
        }
    }

    private void measure(Options options) throws IOException, InterruptedException {
        if (options.idle.isPositive()) {
            List<Double> millis = LeaseProbe.measure(apiservers.getFirst(), options.idle, failures);
            if (millis.isEmpty()) {
                throw new IOException(
                        "no Lease update succeeded: " + failures.first().orElse(""));
            }
            figures.put("idle: Lease update p50, ms", percentile(millis, 50));
            figures.put("idle: Lease update p99, ms", percentile(millis, 99));
        }
        try (ConfigMapLoad load = new ConfigMapLoad(apiservers, failures)) {
            measureLoad("early", options.early, load);
            measureLoad("late", options.late, load);
            checkAlive();
            figures.put("resident memory per member, MiB", store().residentMib() / members.size());
        }
        figures.put("failed API requests", (double) failures.count());
    }

    private void measureLoad(String phase, Duration duration, ConfigMapLoad load)
            throws IOException, InterruptedException {
        if (duration.isZero()) {
            return;
        }
        Usage before = usage(load);
        waitFor(duration);
        Usage after = usage(load);
        long requests = after.requests - before.requests;
        if (requests == 0) {
            throw new IOException("no API request succeeded in the " + phase + " phase: "
                    + failures.first().orElse("no response"));
        }
        double storeCpu = after.storeCpu - before.storeCpu;
        double planeCpu = after.planeCpu - before.planeCpu;
        figures.put(phase + ": store CPU / control plane CPU", storeCpu / planeCpu);
        figures.put(phase + ": API requests/s", requests / (after.time - before.time));
        figures.put(phase + ": store CPU per API request, ms", storeCpu * 1000 / requests);
        figures.put(
                phase + ": write_bytes per API request, KiB",
                (after.writeBytes - before.writeBytes) / 1024.0 / requests);
        figures.put(
                phase + ": load generator CPU / control plane CPU",
                (after.generatorCpu - before.generatorCpu) / planeCpu);
    }

    private Usage usage(ConfigMapLoad load) throws IOException {
        return new Usage(
                System.nanoTime() / 1e9,
                load.completed(),
                store().cpuSeconds(),
                controlPlane().cpuSeconds(),
                new Processes(List.of(ProcessHandle.current().pid())).cpuSeconds(),
                store().writeBytes());
    }

    private Processes store() {
        return new Processes(members.stream().map(Node::pid).toList());
    }

    private Processes controlPlane() {
        return new Processes(components.stream().map(Component::pid).toList());
    }

    /** Sleeps, but fails early if a process exits. */
    private void waitFor(Duration duration) throws IOException, InterruptedException {
        long end = System.nanoTime() + duration.toNanos();
        for (long left = duration.toNanos(); left > 0; left = end - System.nanoTime()) {
            Thread.sleep(Duration.ofNanos(Math.min(left, CHECK_INTERVAL.toNanos())));
            checkAlive();
        }
    }

    private void checkAlive() throws IOException {
        for (Node member : members) {
            if (!member.isAlive()) {
                throw new IOException("a member exited with code " + member.exitCode() + ":\n" + member.logTail());
            }
        }
        for (Component component : components) {
            if (!component.isAlive()) {
                List<String> log = component.log();
                throw new IOException(component.name() + " exited:\n  "
                        + String.join("\n  ", log.subList(Math.max(0, log.size() - 20), log.size())));
            }
        }
    }

    /** Returns a percentile by the nearest-rank method. */
    private static double percentile(List<Double> sorted, int percent) {
        return sorted.get(Math.ceilDiv(sorted.size() * percent, 100) - 1);
    }
}
