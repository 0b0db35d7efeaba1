package dev.quoin.tests.deployment;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the pods of the StatefulSet in {@code deploy/} as local processes, with directories as volumes. Names,
 * certificates and environment variables come from the manifests.
 */
final class Pods implements AutoCloseable {
    private static final Path MANIFESTS = Image.DEPLOY.resolve("kubernetes/statefulset.yaml");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int METRICS = 2381;
    private static final int MAX_PODS = 4;
    /** The number of replicas for which the manifests were rendered. */
    static final int REPLICAS = 3;

    private final Manifest set = Manifest.of(MANIFESTS, "StatefulSet");
    private final Map<String, BackgroundCommand> running = new LinkedHashMap<>();
    private final Addresses addresses;
    private final RunningMembers members;
    private final Path directory;
    private String dataDirectory = "data";

    /** @param directory the directory for volumes and mounted files */
    Pods(Image image, Path directory) throws IOException {
        this.directory = directory;
        members = new RunningMembers(image.programs());
        Map<String, String> names = IntStream.range(0, MAX_PODS)
                .mapToObj(i -> "quoin-" + i)
                .collect(Collectors.toMap(pod -> pod, pod -> pod + ".quoin"));
        addresses = new Addresses(names);
        String hosts = names.values().stream()
                .map(name -> name + " " + name + Addresses.NAMESPACE)
                .collect(Collectors.joining(" "));
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost " + hosts + "\n");
        issue(Files.createDirectories(directory.resolve("etc/tls")));
    }

    /** Issues the certificate that the manifest requests and one for an application, as cert-manager would. */
    private static void issue(Path secret) throws IOException {
        Map<String, Object> wanted = Manifest.of(MANIFESTS, "Certificate").section("spec");
        Authority authority = Authority.named("quoin-ca");
        String[] hosts = Stream.of("dnsNames", "ipAddresses")
                .flatMap(key -> ((List<?>) wanted.get(key)).stream())
                .map(String::valueOf)
                .toArray(String[]::new);
        authority
                .certificate(String.valueOf(wanted.get("commonName")))
                .hosts(hosts)
                .issue()
                .write(secret, "tls");
        authority.certificate("application").issue().write(secret, "application");
        Files.writeString(secret.resolve("ca.crt"), authority.pem());
    }

    /** Sets the chart's value {@code storage.directory} for the pods that start from now on. */
    void setDataDirectory(String name) {
        dataDirectory = name;
    }

    /** Starts a pod. It gets the volume of an earlier pod with this name, if there was one. */
    void start(String pod, int replicas) throws IOException {
        Files.createDirectories(directory.resolve(pod));
        String cluster = IntStream.range(0, replicas)
                .mapToObj(i -> "quoin-" + i + "=https://quoin-" + i + ".quoin:2380")
                .collect(Collectors.joining(","));
        List<String> command = set.command().stream()
                .map(word -> replicas != REPLICAS && word.startsWith("--initial-cluster=")
                        ? "--initial-cluster=" + cluster
                        : word)
                .filter(word -> replicas > 1 || !word.equals("--auto-repair"))
                .map(word -> inDataDirectory(pod, word))
                .toList();
        List<String> containers =
                new ArrayList<>(List.of("sh", "-c", inDataDirectory(pod, set.initScript()) + "exec \"$@\"", "sh"));
        containers.addAll(command);
        running.put(pod, members.start(containers, variables(pod)));
    }

    private String inDataDirectory(String pod, String text) {
        return here(pod, text.replace("/var/lib/quoin/data", "/var/lib/quoin/" + dataDirectory));
    }

    void stop(String pod) {
        running.get(pod).end();
    }

    /** Waits until a pod's container exits, and returns what it has written to standard error. */
    List<String> awaitExit(String pod) {
        return running.get(pod).errors().toEnd(TIMEOUT);
    }

    /** Waits until the pod's probes succeed. */
    void awaitReady(String pod) throws InterruptedException {
        int port = addresses.port(pod, "0.0.0.0", METRICS);
        members.awaitOk(port, set.probe("startupProbe"));
        members.awaitOk(port, set.probe("livenessProbe"));
        members.awaitOk(port, set.probe("readinessProbe"));
    }

    /** Restarts a pod with an empty volume. */
    void loseVolume(String pod) throws IOException {
        running.get(pod).end();
        try (Stream<Path> files = Files.walk(directory.resolve(pod))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        start(pod, REPLICAS);
    }

    /** Runs a command in a pod, like {@code kubectl exec}, and returns its output. */
    String run(String pod, String command) {
        var there = members.command(List.of("sh", "-c", here(pod, command)));
        variables(pod).forEach(there::with);
        // Test machines can be slow.
        there.with("ETCDCTL_DIAL_TIMEOUT", "1m").with("ETCDCTL_COMMAND_TIMEOUT", "1m");
        return there.run("", TIMEOUT).expectSuccess().text();
    }

    private Map<String, String> variables(String pod) {
        Map<String, String> variables = new LinkedHashMap<>();
        set.variables().forEach((name, value) -> variables.put(name, here(pod, value)));
        variables.put("POD_NAME", pod);
        variables.put("QUOIN_JAVA_OPTS", Command.javaOptionsWith("-Djdk.net.hosts.file=" + directory.resolve("hosts")));
        return variables;
    }

    private String here(String pod, String text) {
        return addresses.onLoopback(
                pod,
                text.replace("$(POD_NAME)", pod)
                        .replace("/var/lib/quoin", directory.resolve(pod).toString())
                        .replace("/etc/quoin", directory.resolve("etc").toString()));
    }

    /** Returns the lines that a pod has written to standard error. */
    List<String> errors(String pod) {
        return new ArrayList<>(running.get(pod).errors().soFar());
    }

    @Override
    public void close() {
        members.close();
    }
}
