package dev.quoin.tests.security.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Quoin or etcd members that share one certificate file, and require client certificates on both ports. */
final class TlsMembers implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The kinds of ports. */
    enum Port {
        CLIENT,
        PEER
    }

    private static final String READY = "ready to serve client requests";
    private static final Pattern REJECTION =
            Pattern.compile("x509: |failed to verify|KEY_USAGE_BIT|does not match any of");
    private static final Pattern CERTIFICATE = Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END");

    private final ServerProgram program;
    private final ProcessCluster cluster;
    private final Path pem;

    /** Configures the members without starting them. They trust the CAs of the given cases. */
    TlsMembers(ServerProgram program, Path parent, int count, CertificateCase own, List<CertificateCase> trusted)
            throws IOException {
        this.program = program;
        Path directory = Files.createTempDirectory(parent, "members");
        pem = Files.copy(own.pem(), directory.resolve("own.pem"));
        StringBuilder bundle = new StringBuilder();
        for (CertificateCase one : trusted) {
            bundle.append(Files.readString(one.authorities()));
        }
        Path authorities = Files.writeString(directory.resolve("ca.crt"), bundle);
        cluster = new ProcessCluster(program, "https", "https").addMembers(count, directory, "m");
        for (String side : List.of("--", "--peer-")) {
            cluster.flag(side + "cert-file", pem.toString())
                    .flag(side + "key-file", pem.toString())
                    .flag(side + "trusted-ca-file", authorities.toString())
                    .flag(side + "client-cert-auth", "true");
        }
        cluster.flag("--tls-max-version", "TLS" + own.tlsVersion());
        if (program.isQuoin()) {
            cluster.flag("--tls-reload-interval", "50ms");
        }
    }

    TlsMembers flag(String name, String value) {
        cluster.flag(name, value);
        return this;
    }

    void start() {
        cluster.launch().awaitReady(TIMEOUT);
    }

    /** Starts the members, and returns false if one exits or rejects a certificate before the cluster is ready. */
    boolean formCluster() {
        cluster.launch();
        return Poll.untilSuccess("a cluster or a rejection", TIMEOUT, () -> {
            List<String> log = cluster.nodes().stream()
                    .flatMap(node -> node.log().soFar().stream())
                    .toList();
            boolean ready = log.stream().anyMatch(line -> line.contains(READY));
            boolean rejected = log.stream()
                    .anyMatch(line -> REJECTION.matcher(line).find() || (!program.isQuoin() && line.contains("tls: ")));
            assertThat(ready || rejected || !cluster.node(0).isAlive())
                    .as(cluster.node(0).logTail())
                    .isTrue();
            return ready;
        });
    }

    /** Replaces the certificate file, and waits until the first member has loaded or refused it for both ports. */
    void renew(CertificateCase next) throws IOException {
        Node node = cluster.node(0);
        int seen = node.log().soFar().size();
        Files.move(Files.copy(next.pem(), pem.resolveSibling("next")), pem, StandardCopyOption.ATOMIC_MOVE);
        // etcd reads the file at each handshake.
        for (int pending = program.isQuoin() ? Port.values().length : 0; pending > 0; seen++) {
            node.log().awaitCount(seen + 1, TIMEOUT);
            if (node.log().soFar().get(seen).matches(".*(loaded new TLS|cannot load changed TLS|TLS files match).*")) {
                pending--;
            }
        }
    }

    /** Runs {@code config --check} with the first member's flags. */
    CommandResult check(String... options) {
        return cluster.specs()
                .getFirst()
                .command(options)
                .through(List.of("sh", "-c", "exec \"$0\" config --check \"$@\""))
                .run("", TIMEOUT);
    }

    int port(Port kind) {
        return kind == Port.CLIENT
                ? cluster.node(0).ports().client()
                : cluster.node(0).ports().peer();
    }

    boolean admits(Port port, CertificateCase client) {
        return get(port, client, "/version").contains("etcdserver");
    }

    /** Returns true if the port serves a request, and presents exactly the chain of the given case. */
    boolean presents(Port port, CertificateCase client, CertificateCase expected) throws IOException {
        String response = get(port, client, "/version");
        return response.contains("etcdserver")
                && certificates(response).equals(certificates(Files.readString(expected.pem())));
    }

    private static List<String> certificates(String text) {
        return CERTIFICATE.matcher(text).results().map(match -> match.group()).toList();
    }

    /**
     * Returns a page, followed by the member's chain. curl leaves all verification to the member. Each case has its own
     * source address, because a member remembers which addresses need Java's TLS.
     */
    String get(Port port, CertificateCase client, String path) {
        return new Command(List.of(
                        "curl",
                        "-sk",
                        "--http1.1",
                        "--noproxy",
                        "*",
                        "--ciphers",
                        "DEFAULT:@SECLEVEL=0",
                        "--tls-max",
                        client.tlsVersion(),
                        "--interface",
                        client.hierarchy().address,
                        "--cert",
                        client.pem().toString(),
                        "--write-out",
                        "%{certs}",
                        "https://127.0.0.1:" + port(port) + path))
                .run("", TIMEOUT)
                .text();
    }

    /** Returns a command of {@code etcdctl} or {@code quoinctl} that uses the files of a case. */
    Command tool(Path executable, CertificateCase files, String... words) {
        Stream<String> flags = Stream.of(
                executable.toString(),
                "--endpoints=https://localhost:" + port(Port.CLIENT),
                "--cacert=" + files.authorities(),
                "--cert=" + files.pem(),
                "--key=" + files.pem());
        return new Command(Stream.concat(flags, Stream.of(words)).toList());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
