package dev.quoin.tests.security.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the system's CAs, which {@code SSL_CERT_FILE} selects, verify servers but no clients. Each case for
 * quoinctl also runs with etcdctl, if that is installed.
 */
class SystemAuthoritiesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Authority SITE = Authority.named("site");
    private static final Authority OTHER = Authority.named("other");

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        String malformed = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        Files.writeString(directory.resolve("site.pem"), SITE.pem());
        Files.writeString(directory.resolve("other.pem"), OTHER.pem());
        Files.writeString(directory.resolve("mixed.pem"), "text\n" + malformed + OTHER.pem() + SITE.pem());
        Files.createDirectory(directory.resolve("empty"));
        Files.createDirectories(directory.resolve("nested/below"));
        Files.writeString(directory.resolve("nested/below/site.pem"), SITE.pem());
        Files.createDirectory(directory.resolve("links"));
        Files.createSymbolicLink(directory.resolve("links/any-name"), directory.resolve("site.pem"));
        Files.createSymbolicLink(directory.resolve("links/a-broken-one"), directory.resolve("missing"));
        SITE.certificate("member").hosts("127.0.0.1").issue().write(directory, "member");
        cluster = new ProcessCluster(ServerProgram.underTest(), "https", "https").addMembers(2, directory, "m");
        for (String side : List.of("--", "--peer-")) {
            cluster.flag(side + "cert-file", file("member.crt")).flag(side + "key-file", file("member.key"));
        }
        cluster.flag("--client-cert-auth", "true").flag("--trusted-ca-file", file("site.pem"));
        cluster.specs().forEach(spec -> spec.environment("SSL_CERT_FILE", file("mixed.pem")));
        cluster.launch().awaitReady(TIMEOUT);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String file(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    @Tag("gate")
    void membersVerifyPeersButNoClientsWithTheSystemAuthorities() {
        int port = cluster.node(0).ports().client();
        assertThat(Handshake.isAccepted(port, SITE.certificate("a").issue(), SITE))
                .isTrue();
        assertThat(Handshake.isAccepted(port, OTHER.certificate("a").issue(), SITE))
                .isFalse();
    }

    @ParameterizedTest
    @Tag("gate")
    @CsvSource({
        "--, false, --client-cert-auth needs --trusted-ca-file",
        "--peer-, false, --peer-client-cert-auth needs --peer-trusted-ca-file",
        "--, true, --client-cert-auth has no effect with --auto-tls",
        "--peer-, true, --peer-client-cert-auth has no effect with --peer-auto-tls"
    })
    void refusesToRequireCertificatesWithoutCaFile(String side, boolean selfSigned, String error, @TempDir Path data) {
        NodeSpec member = new ProcessCluster(ServerProgram.underTest(), "https", "https").add("m", data);
        for (String each : List.of("--", "--peer-")) {
            if (selfSigned) {
                member.flag(each + "auto-tls", "true");
            } else {
                member.flag(each + "cert-file", file("member.crt")).flag(each + "key-file", file("member.key"));
            }
        }

        CommandResult result =
                member.flag(side + "client-cert-auth", "true").command().run("", TIMEOUT);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains(error);
    }

    @ParameterizedTest
    @CsvSource({
        "DIR/site.pem, '', true",
        "DIR/mixed.pem, DIR/empty, true",
        "'', DIR/links, true",
        "DIR/missing, DIR/missing::DIR/empty:DIR/links, true",
        "DIR/other.pem, DIR/links, true",
        "DIR/other.pem, DIR/nested, false",
        "DIR/missing, DIR/empty, false",
        "'', '', false"
    })
    void clientFindsTheSystemAuthorities(String bundle, String directories, boolean trusts) {
        for (Path client : clients()) {
            CommandResult result = put(client, "member", trusts ? "60s" : "1s")
                    .with("SSL_CERT_FILE", bundle.replace("DIR", directory.toString()))
                    .with("SSL_CERT_DIR", directories.replace("DIR", directory.toString()))
                    .run("", TIMEOUT);
            assertThat(result.exitCode() == 0).as("%s: %s", client, result).isEqualTo(trusts);
        }
    }

    @ParameterizedTest
    @EnumSource
    void clientReadsEachKeyUnderEachLabel(KeyFile format) throws Exception {
        for (String label : List.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY")) {
            format.write(SITE, label, directory);
            for (Path client : clients()) {
                CommandResult result = put(client, "client", "60s", "--cacert=" + file("site.pem"))
                        .run("", TIMEOUT);
                assertThat(result.exitCode())
                        .as("%s, %s: %s", client, label, result)
                        .isZero();
            }
        }
    }

    private static List<Path> clients() {
        Path own = ServerProgram.underTest().executable().resolveSibling("quoinctl");
        return Stream.concat(Stream.of(own), Peer.findNewest().map(Peer::etcdctl).stream())
                .toList();
    }

    private static Command put(Path client, String certificate, String timeout, String... flags) {
        List<String> words = new ArrayList<>(List.of(
                client.toString(),
                "--endpoints=https://" + cluster.node(0).ports().clientEndpoint(),
                "--cert=" + file(certificate + ".crt"),
                "--key=" + file(certificate + ".key"),
                "--dial-timeout=" + timeout,
                "--command-timeout=" + timeout));
        words.addAll(List.of(flags));
        words.addAll(List.of("put", "a", "1"));
        return new Command(words);
    }
}
