package dev.quoin.tests.security.tls;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/**
 * Three members that require certificates on both ports. All read the same files: {@code ca.crt}, {@code member.crt},
 * {@code member.key} and {@code revoked.crl}.
 */
final class SecureMembers implements AutoCloseable {
    static final String PEER_NAME = "member";
    static final String CLIENT_HOST = "client.example";
    private static final int COUNT = 3;
    private static final Duration START = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory;
    private final ProcessCluster members;

    SecureMembers(Path directory) {
        this.directory = directory;
        members = new ProcessCluster(ServerProgram.underTest(), "https", "https")
                .addMembers(COUNT, directory, "data-m")
                .flag("--cert-file", file("member.crt"))
                .flag("--key-file", file("member.key"))
                .flag("--trusted-ca-file", file("ca.crt"))
                .flag("--client-cert-auth", "true")
                .flag("--client-crl-file", file("revoked.crl"))
                .flag("--client-cert-allowed-hostname", CLIENT_HOST)
                .flag("--peer-cert-file", file("member.crt"))
                .flag("--peer-key-file", file("member.key"))
                .flag("--peer-trusted-ca-file", file("ca.crt"))
                .flag("--peer-client-cert-auth", "true")
                .flag("--peer-crl-file", file("revoked.crl"))
                .flag("--peer-cert-allowed-cn", PEER_NAME);
    }

    static String secure(String url) {
        return url.replace("http://", "https://");
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    /** Issues a member certificate for 127.0.0.1, valid for server and client authentication. */
    static IssuedCertificate member(Authority authority) {
        return authority.certificate(PEER_NAME).hosts("127.0.0.1").issue();
    }

    /** Issues a client certificate that the members accept. */
    static IssuedCertificate client(Authority authority) {
        return authority.certificate("root").hosts(CLIENT_HOST).forClients().issue();
    }

    /** Creates or replaces a file atomically. */
    void write(String name, byte[] content) {
        try {
            Path fresh = Files.write(directory.resolve(name + ".new"), content);
            Files.move(fresh, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    SecureMembers start() {
        members.launch().awaitReady(START);
        return this;
    }

    Node node(int number) {
        return members.node(number);
    }

    List<Node> all() {
        return members.nodes();
    }

    /** Waits until every member has loaded this version of the certificates on its client and peer listeners. */
    void awaitReloaded(int version) {
        for (Node node : all()) {
            for (String side : List.of("client", "peer")) {
                node.log()
                        .awaitLine(
                                line -> line.contains("loaded new TLS certificates")
                                        && line.contains("\"listener\":\"" + side + "\"")
                                        && line.contains("\"version\":" + version),
                                TIMEOUT,
                                "version " + version + " of the certificates of side " + side);
            }
        }
    }

    @Override
    public void close() {
        members.close();
    }
}
