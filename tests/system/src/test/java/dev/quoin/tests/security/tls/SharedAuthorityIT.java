package dev.quoin.tests.security.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the peer port of a cluster whose members and applications have certificates from one CA, as under kubeadm. */
class SharedAuthorityIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String GET_MEMBERS = "GET /members HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";

    private final Authority authority = Authority.named("etcd-ca");
    private final ProcessCluster cluster = new ProcessCluster(ServerProgram.underTest(), "https", "https");

    @TempDir
    Path directory;

    @BeforeEach
    void writeCertificates() throws IOException {
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("root").forClients().issue().write(directory, "root");
        authority.certificate("server").hosts("127.0.0.1").issue().write(directory, "server");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    @Tag("gate")
    void peerPortRefusesApplicationsWhileAuthenticationIsEnabled() throws Exception {
        NodeSpec member = add("m0", "127.0.0.1");
        cluster.launch().awaitReady(TIMEOUT);
        List<IssuedCertificate> applications = List.of(
                authority.certificate("kube-apiserver-etcd-client").forClients().issue(),
                // This one passes etcd's check of the remote address.
                authority.certificate("app").hosts("localhost").issue(),
                authority.certificate("m0").issue());
        applications.forEach(application -> assertAdmission(member, application, true));
        try (Socket early = connect(member.ports().peer(), applications.getFirst())) {
            early.getOutputStream().write(GET_MEMBERS.getBytes(US_ASCII));
            assertThat(early.getInputStream().read()).isNotNegative();
            enableAuthentication(member);
            cluster.node("m0").log().awaitLine(line -> line.contains("--peer-cert-allowed-cn"), TIMEOUT, "the refusal");
            readToEnd(early);
        }
        for (IssuedCertificate application : applications) {
            assertAdmission(member, application, false);
            assertThat(Handshake.isAccepted(member.ports().client(), application, authority))
                    .isTrue();
        }
        assertAdmission(member, authority.certificate("m1").hosts("127.0.0.1").issue(), true);
        ctl(member, "auth", "disable");
        assertAdmission(member, applications.getFirst(), true);
    }

    /** The first member runs etcd if that is installed, so the absent member must ask an etcd member for the list. */
    @Test
    void absentMemberAdmitsLeaderThatJoinedMeanwhile() throws IOException {
        NodeSpec first = add("m0", "127.0.0.1");
        Peer.findNewest().ifPresent(etcd -> first.program(etcd.server()));
        NodeSpec absent = add("m1", "127.0.0.1");
        add("m2", "127.0.0.1");
        cluster.flag("--strict-reconfig-check", "false").launch().awaitReady(TIMEOUT);
        enableAuthentication(first);
        ctl(absent, "put", "a", "1");
        String initial = ProcessCluster.initialCluster(cluster.specs().stream());
        cluster.stop("m1");

        NodeSpec joiner = add("m3", "localhost").flag("--initial-cluster-state", "existing");
        joiner.flag("--initial-cluster", ProcessCluster.initialCluster(cluster.specs().stream()));
        awaitSuccess(first, "put", "a", "2");
        String id = ctl(first, "member", "add", "m3", "--peer-urls=" + joiner.advertisedPeerUrl())
                .split("\\s+")[1];
        cluster.launch(joiner).awaitReady(TIMEOUT);
        awaitSuccess(
                first,
                "--endpoints=https://" + cluster.spec("m2").ports().clientEndpoint(),
                "--endpoints=https://" + joiner.ports().clientEndpoint(),
                "move-leader",
                id);

        cluster.launch(absent.flag("--initial-cluster", initial)).awaitReady(TIMEOUT);
        assertThat(ctl(absent, "get", "a", "--print-value-only")).startsWith("2");
    }

    @Test
    @Tag("gate")
    void refusesHostlessClientCertificateOfSharedAuthority() throws IOException {
        authority.certificate("dial").hosts("127.0.0.1").forClients().issue().write(directory, "dial");
        NodeSpec member = add("m0", "127.0.0.1")
                .flag("--peer-client-cert-file", file("dial.crt"))
                .flag("--peer-client-key-file", file("dial.key"));
        cluster.launch().awaitReady(TIMEOUT);
        String refusal = "cannot tell members from applications";

        authority.certificate("dial").forClients().issue().write(directory, "dial");

        cluster.node("m0").log().awaitLine(line -> line.contains(refusal), TIMEOUT, "the refused reload");
        cluster.stop("m0");
        assertThat(member.command().run("", TIMEOUT).errors()).contains(refusal);
        // The stored member list replaces these flags.
        member.without("--initial-cluster").without("--initial-advertise-peer-urls");
        assertThat(member.command().run("", TIMEOUT).errors()).contains(refusal);
    }

    @Test
    void refusesReloadThatSharesThePeersAuthorityWithApplications() throws IOException {
        Authority peers = Authority.named("peer-ca");
        Files.writeString(directory.resolve("peer-ca.crt"), peers.pem());
        peers.certificate("dial").forClients().issue().write(directory, "dial");
        add("m0", "127.0.0.1")
                .flag("--peer-trusted-ca-file", file("peer-ca.crt"))
                .flag("--peer-client-cert-file", file("dial.crt"))
                .flag("--peer-client-key-file", file("dial.key"));
        cluster.launch().awaitReady(TIMEOUT);

        Files.writeString(directory.resolve("ca.crt"), authority.pem() + peers.pem());

        cluster.node("m0")
                .log()
                .awaitLine(line -> line.contains("cannot tell members from applications"), TIMEOUT, "the refusal");
        assertThat(Handshake.isAccepted(
                        cluster.spec("m0").ports().client(),
                        peers.certificate("app").forClients().issue(),
                        authority))
                .isFalse();
    }

    @Test
    void clusterWithListedHostlessCertificatesSurvivesAuthEnable() throws IOException {
        for (String name : List.of("m0", "m1", "m2")) {
            authority.certificate("dial-" + name).forClients().issue().write(directory, "dial-" + name);
            add(name, "127.0.0.1")
                    .flag("--peer-client-cert-file", file("dial-" + name + ".crt"))
                    .flag("--peer-client-key-file", file("dial-" + name + ".key"));
        }
        NodeSpec member = cluster.spec("m0");
        assertThat(check(member).errors()).contains("--peer-cert-allowed-cn");
        cluster.flag("--peer-cert-allowed-cn", "m0,m1,m2,dial-m0,dial-m1,dial-m2");
        cluster.launch().awaitReady(TIMEOUT);
        check(member).expectSuccess();
        enableAuthentication(member);

        cluster.stop("m0");
        cluster.launch(member).awaitReady(TIMEOUT);
        awaitSuccess(member, "put", "a", "1");
        assertAdmission(member, authority.certificate("app").forClients().issue(), false);
    }

    @Test
    void defaultPeerUrlDoesNotMakeLocalhostAMember() throws IOException {
        authority.certificate("dial").hosts("127.0.0.1").forClients().issue().write(directory, "dial");
        NodeSpec member = add("m0", "127.0.0.1")
                .flag("--peer-client-cert-file", file("dial.crt"))
                .flag("--peer-client-key-file", file("dial.key"));
        cluster.launch().awaitReady(TIMEOUT);
        enableAuthentication(member);
        cluster.stop("m0");
        cluster.launch(member.without("--initial-cluster").without("--initial-advertise-peer-urls"))
                .awaitReady(TIMEOUT);
        assertAdmission(member, authority.certificate("app").hosts("localhost").issue(), false);
    }

    @Test
    void revocationClosesDialedPeerConnection() throws IOException {
        Path list = Files.write(directory.resolve("revoked.crl"), authority.revocationList());
        add("m0", "127.0.0.1").flag("--peer-crl-file", list.toString());
        NodeSpec revoked = add("m1", "127.0.0.1");
        IssuedCertificate certificate =
                authority.certificate("m1").hosts("127.0.0.1").issue().write(directory, "m1");
        cluster.launch().awaitReady(TIMEOUT);
        Files.write(list, authority.revocationList(certificate));
        String closed = "closed the connection to " + revoked.advertisedPeerUrl();
        cluster.node("m0").log().awaitLine(line -> line.contains(closed), TIMEOUT, "the close");
    }

    @Test
    void revocationClosesOpenClientConnection() throws IOException {
        IssuedCertificate client = authority.certificate("app").issue();
        Path list = Files.write(directory.resolve("revoked.crl"), authority.revocationList());
        NodeSpec member = add("m0", "127.0.0.1").flag("--client-crl-file", list.toString());
        cluster.launch().awaitReady(TIMEOUT);
        try (Socket open = connect(member.ports().client(), client)) {
            open.getOutputStream().write(GET_MEMBERS.getBytes(US_ASCII));
            assertThat(open.getInputStream().read()).isNotNegative();
            Files.write(list, authority.revocationList(client));
            String refusal = "serial " + client.certificate().getSerialNumber().toString(16) + " revoked";
            cluster.node("m0").log().awaitLine(line -> line.contains(refusal), TIMEOUT, "the refusal");
            readToEnd(open);
        }
    }

    private NodeSpec add(String name, String host) throws IOException {
        authority.certificate(name).hosts(host).issue().write(directory, name);
        NodeSpec spec = cluster.add(name, directory.resolve("data-" + name));
        return spec.flag(
                        "--initial-advertise-peer-urls",
                        "https://" + host + ":" + spec.ports().peer())
                .flag("--cert-file", file("server.crt"))
                .flag("--key-file", file("server.key"))
                .flag("--trusted-ca-file", file("ca.crt"))
                .flag("--client-cert-auth", "true")
                .flag("--peer-cert-file", file(name + ".crt"))
                .flag("--peer-key-file", file(name + ".key"))
                .flag("--peer-trusted-ca-file", file("ca.crt"))
                .flag("--peer-client-cert-auth", "true");
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private CommandResult check(NodeSpec member) {
        // The wrapper puts the subcommand before the flags.
        Command check = member.command().through(List.of("sh", "-c", "exec \"$0\" config --check --strict \"$@\""));
        return check.run("", TIMEOUT);
    }

    private void enableAuthentication(NodeSpec member) {
        ctl(member, "user", "add", "root", "--no-password");
        ctl(member, "role", "add", "root");
        ctl(member, "user", "grant-role", "root", "root");
        ctl(member, "auth", "enable");
    }

    private void awaitSuccess(NodeSpec member, String... arguments) {
        Poll.untilSuccess(String.join(" ", arguments), TIMEOUT, () -> ctl(member, arguments));
    }

    private String ctl(NodeSpec member, String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                ServerProgram.underTest()
                        .executable()
                        .resolveSibling("quoinctl")
                        .toString(),
                "--endpoints=https://" + member.ports().clientEndpoint(),
                "--command-timeout=30s",
                "--cacert=" + file("ca.crt"),
                "--cert=" + file("root.crt"),
                "--key=" + file("root.key")));
        words.addAll(List.of(arguments));
        return new Command(words).run("", TIMEOUT).expectSuccess().text();
    }

    /** Tries HTTP/2, HTTP/1.1 and an unknown protocol, which gets an error response only after its admission. */
    private void assertAdmission(NodeSpec member, IssuedCertificate certificate, boolean admitted) {
        String subject = certificate.certificate().getSubjectX500Principal().getName();
        assertThat(Handshake.isAccepted(member.ports().peer(), certificate, authority))
                .as(subject)
                .isEqualTo(admitted);
        for (String request : List.of(GET_MEMBERS, "?".repeat(300))) {
            assertThat(responds(member, certificate, request))
                    .as("%s: %s", subject, request)
                    .isEqualTo(admitted);
        }
    }

    private boolean responds(NodeSpec member, IssuedCertificate certificate, String request) {
        try (Socket socket = connect(member.ports().peer(), certificate)) {
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private Socket connect(int port, IssuedCertificate certificate) throws IOException {
        Socket socket =
                Handshake.context(certificate, authority).getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    /** Fails with a timeout if the connection stays open. */
    private static void readToEnd(Socket socket) throws IOException {
        try {
            socket.getInputStream().readAllBytes();
        } catch (SSLException | SocketException closed) {
            // The member closes the connection without a TLS alert.
        }
    }
}
