package dev.quoin.tests.deployment;

import dev.quoin.testkit.auth.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Simulates kubeadm's static pod on three control plane nodes, each represented by a local directory. */
final class StaticPod {
    static final Path FILE = Image.DEPLOY.resolve("kubernetes/static-pod.yaml");

    static final String QUOIN_IMAGE = "registry.example.com/quoin/etcd:3.7.1-quoin.0.1.0";
    static final String ETCD_IMAGE = "etcd:TAG";
    private static final int CLIENT = 2379;
    private static final int METRICS = 2381;
    private static final Pattern FLAG_OF_3_5 = Pattern.compile("--experimental-\\S+=\\S+");

    private final Manifest pod = Manifest.of(FILE, "Pod");
    private final Addresses addresses = new Addresses(Map.of());
    private final Path directory;
    private final Path keys;

    /** @param directory the parent of the node directories and the shared certificate directory */
    StaticPod(Path directory) throws IOException {
        this.directory = directory;
        keys = Files.createDirectory(directory.resolve("pki"));
        Authority authority = Authority.named("etcd-ca");
        for (String name : List.of("server", "peer")) {
            authority
                    .certificate(name)
                    .hosts("127.0.0.1", "10.0.0.1", "10.0.0.2", "10.0.0.3")
                    .issue()
                    .write(keys, name);
        }
        Files.writeString(keys.resolve("ca.crt"), authority.pem());
        for (int node = 1; node <= 3; node++) {
            Files.createDirectories(manifest(node).getParent());
            Files.createDirectory(directory.resolve("cp" + node + "/root"));
            Files.writeString(
                    manifest(node),
                    here(node, Files.readString(FILE)).replaceFirst("image: .*", "image: " + ETCD_IMAGE));
        }
    }

    private Path manifest(int node) {
        return directory.resolve("cp" + node + "/manifests/etcd.yaml");
    }

    /** Returns true if the node has the manifest, in which case the kubelet would run the pod. */
    boolean isWanted(int node) {
        return Files.exists(manifest(node));
    }

    /** Returns true if the node's manifest names a Quoin image. */
    boolean isQuoin(int node) throws IOException {
        return Files.readString(manifest(node)).contains("image: " + QUOIN_IMAGE);
    }

    /** Returns the command line of node 1, 2 or 3. */
    List<String> command(int node) {
        String host = "10.0.0." + node;
        return pod.command().stream()
                .map(word -> word.startsWith("--initial-cluster=") ? word : word.replace("10.0.0.1", host))
                .map(word -> word.equals("--name=cp1") ? "--name=cp" + node : word)
                .map(word -> addresses.onLoopback("cp" + node, here(node, word)))
                .toList();
    }

    /** Replaces system paths in the text with the node's directories. */
    String here(int node, String text) {
        return text.replace("/var/lib/", directory + "/cp" + node + "/")
                .replace("/etc/kubernetes/pki/etcd", keys.toString())
                .replace("/etc/kubernetes/manifests/", directory + "/cp" + node + "/manifests/")
                .replace("/root/", directory + "/cp" + node + "/root/");
    }

    /**
     * Returns the two alternative flags that kubeadm writes for etcd 3.5. This method reads the flags from a comment in
     * the manifest.
     */
    static List<String> flagsOf35() throws IOException {
        return FLAG_OF_3_5
                .matcher(Files.readString(FILE))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Returns the client's TLS flags. */
    List<String> credentials() {
        return List.of(
                "--cacert=" + keys.resolve("ca.crt"),
                "--cert=" + keys.resolve("server.crt"),
                "--key=" + keys.resolve("server.key"));
    }

    int client(int node) {
        return addresses.port("cp" + node, "10.0.0." + node, CLIENT);
    }

    /** Waits until the startup and liveness probes of a node's pod succeed. */
    void awaitReady(int node, RunningMembers members) throws InterruptedException {
        int port = addresses.port("cp" + node, "127.0.0.1", METRICS);
        members.awaitOk(port, pod.probe("startupProbe"));
        members.awaitOk(port, pod.probe("livenessProbe"));
        members.awaitOk(port, "/health?exclude=NOSPACE&serializable=true");
    }
}
