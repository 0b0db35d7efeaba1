package dev.quoin.tests.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a cluster of three members. Each member has a different key type, which its certificates use on both the client
 * port and the peer port. Clients connect with every key type that Go supports.
 */
class KeyKindsIT {
    private static final List<String> KINDS = List.of("P-256", "P-521", "Ed25519");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration START = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private final Authority authority = Authority.named("ca");
    private final ProcessCluster members = new ProcessCluster(ServerProgram.underTest(), "https", "https");

    private static KeyPair keys(String kind) throws GeneralSecurityException {
        if (kind.startsWith("P-")) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp" + kind.substring(2) + "r1"));
            return generator.generateKeyPair();
        }
        return KeyPairGenerator.getInstance(kind).generateKeyPair();
    }

    private void start(String version) throws Exception {
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        for (int i = 0; i < KINDS.size(); i++) {
            add("m" + i, KINDS.get(i), version);
        }
        members.launch().awaitReady(START);
    }

    @AfterEach
    void close() {
        members.close();
    }

    private void add(String name, String kind, String version) throws IOException, GeneralSecurityException {
        authority.certificate(name).hosts("127.0.0.1").with(keys(kind)).issue().write(directory, name);
        NodeSpec spec = members.add(name, directory.resolve("data-" + name)).flag("--tls-max-version", version);
        for (String side : List.of("--", "--peer-")) {
            spec.flag(side + "cert-file", directory.resolve(name + ".crt").toString())
                    .flag(side + "key-file", directory.resolve(name + ".key").toString())
                    .flag(side + "trusted-ca-file", directory.resolve("ca.crt").toString())
                    .flag(side + "client-cert-auth", "true");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS1.2", "TLS1.3"})
    void everyMemberAcceptsEveryClientKeyType(String version) throws Exception {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        start(version);
        Map<String, String> refused = new LinkedHashMap<>();
        for (String kind : List.of("P-256", "P-384", "P-521", "Ed25519", "RSA")) {
            authority.certificate("client").with(keys(kind)).issue().write(directory, "client");
            for (int i = 0; i < KINDS.size(); i++) {
                CommandResult put = put(Peer.require().etcdctl(), i);
                if (put.exitCode() != 0) {
                    refused.put(kind + " by " + KINDS.get(i), put.errors());
                }
            }
            // The first two members use the native library.
            CommandResult put = put(ServerProgram.underTest().executable().resolveSibling("quoinctl"), 1);
            if (put.exitCode() != 0) {
                refused.put(kind + " from quoinctl", put.errors());
            }
        }
        assertThat(refused).isEmpty();
        for (int i = 0; i < KINDS.size(); i++) {
            assertThat(members.node(i).log().soFar()).noneMatch(line -> line.contains("tls: "));
        }
    }

    private CommandResult put(Path program, int member) {
        return new Command(List.of(
                        program.toString(),
                        "--endpoints="
                                + SecureMembers.secure(
                                        members.node(member).ports().clientUrl()),
                        "--cacert=" + directory.resolve("ca.crt"),
                        "--cert=" + directory.resolve("client.crt"),
                        "--key=" + directory.resolve("client.key"),
                        "put",
                        "key",
                        "value"))
                .with("ETCDCTL_API", "3")
                .run("", TIMEOUT);
    }
}
