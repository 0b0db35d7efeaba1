package dev.quoin.tests.harness.kubernetes;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Runs real Kubernetes components on the loopback interface, with Quoin or etcd as their store. There is no kubelet, so
 * pods never start. Not thread-safe.
 *
 * <p>Each start method accepts additional flags, which override the defaults. To restart a component, close it and
 * start another one. Closing the control plane kills all components. The caller's class path must include the testkit.
 */
public final class KubernetesControlPlane implements AutoCloseable {
    static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private static final String KUBECONFIG = """
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
            users: [{name: admin, user: {token: "%s"}}]
            contexts: [{name: test, context: {cluster: test, user: admin}}]
            current-context: test
            """;

    private final List<Component> components = new ArrayList<>();
    private final String token = UUID.randomUUID().toString();
    private final KubernetesPrograms programs;
    private final Path directory;
    private final HttpClient http;

    /** Writes the certificates and credentials into a directory, and starts nothing. */
    public KubernetesControlPlane(KubernetesPrograms programs, Path directory) throws IOException {
        this.programs = programs;
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        Authority authority = Authority.named("kubernetes");
        Files.writeString(file("ca.crt"), authority.pem());
        authority.certificate("apiserver").hosts("127.0.0.1").issue().write(directory, "apiserver");
        authority.certificate("service-accounts").issue().write(directory, "sa");
        Files.writeString(file("tokens.csv"), token + ",admin,1,system:masters\n");
        http = HttpClient.newBuilder()
                .sslContext(Handshake.context(null, authority))
                .build();
    }

    /**
     * Starts a kube-apiserver on a free port, and waits until it is ready. Call this again for additional API servers.
     *
     * @param endpoints the client URLs of the store; for {@code https}, also pass the flags {@code --etcd-cafile},
     *     {@code --etcd-certfile} and {@code --etcd-keyfile}
     */
    public Apiserver startApiserver(List<String> endpoints, String... flags) throws IOException {
        return startApiserver(Ports.free().client(), "https://127.0.0.1", endpoints, flags);
    }

    /** Starts a kube-apiserver on a given port, with a given issuer for the tokens of its service accounts. */
    public Apiserver startApiserver(int port, String issuer, List<String> endpoints, String... flags)
            throws IOException {
        String url = "https://127.0.0.1:" + port;
        List<String> defaults = List.of(
                "--etcd-servers=" + String.join(",", endpoints),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                // The reconciler rejects a loopback address.
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--tls-cert-file=" + file("apiserver.crt"),
                "--tls-private-key-file=" + file("apiserver.key"),
                "--token-auth-file=" + file("tokens.csv"),
                "--service-account-issuer=" + issuer,
                "--service-account-key-file=" + file("sa.crt"),
                "--service-account-signing-key-file=" + file("sa.key"),
                "--service-cluster-ip-range=10.96.0.0/16");
        Component process = start("kube-apiserver", defaults, flags);
        process.awaitLog("Serving securely");
        KubernetesClient client = new KubernetesClient(http, url, token);
        Poll.untilSuccess(
                "kube-apiserver to be ready", START_TIMEOUT, () -> client.send("GET", "/readyz", "*/*", "*/*", ""));
        Path kubeconfig =
                Files.writeString(file("kubeconfig-" + port), KUBECONFIG.formatted(url, file("ca.crt"), token));
        return new Apiserver(process, client, kubeconfig);
    }

    /** Starts a kube-controller-manager with the default controllers and no leader election. Does not wait for it. */
    public Component startControllerManager(Apiserver apiserver, String... flags) {
        List<String> defaults = new ArrayList<>(clientFlags(apiserver));
        defaults.add("--root-ca-file=" + file("ca.crt"));
        defaults.add("--service-account-private-key-file=" + file("sa.key"));
        // The controller manager creates this directory, by default under /usr.
        defaults.add("--flex-volume-plugin-dir=" + file("volume-plugins"));
        return start("kube-controller-manager", defaults, flags);
    }

    /** Starts a kube-scheduler without leader election. Does not wait for it. */
    public Component startScheduler(Apiserver apiserver, String... flags) {
        return start("kube-scheduler", clientFlags(apiserver), flags);
    }

    /** Writes the log of every component into a directory. */
    public void writeLogs(Path target) throws IOException {
        for (int i = 0; i < components.size(); i++) {
            Component component = components.get(i);
            Files.write(target.resolve(i + "-" + component.name() + ".log"), component.log());
        }
    }

    private static List<String> clientFlags(Apiserver apiserver) {
        return List.of("--kubeconfig=" + apiserver.kubeconfig(), "--secure-port=0", "--leader-elect=false");
    }

    private Component start(String program, List<String> defaults, String... flags) {
        List<String> all = new ArrayList<>(defaults);
        all.addAll(List.of(flags));
        Component component = new Component(programs.directory().resolve(program), all);
        components.add(component);
        return component;
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    @Override
    public void close() {
        http.shutdownNow();
        components.reversed().forEach(Component::close);
    }
}
