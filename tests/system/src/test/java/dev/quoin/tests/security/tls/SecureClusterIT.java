package dev.quoin.tests.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.CertificateRequest;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Etcdctl;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Peer;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three members that require certificates on both ports. The tests check which connections the members accept,
 * and which reasons they log for rejections. The tests also rotate the certificates under load.
 *
 * <p>{@code -Dquoin.tls.writers=100} sets the number of writers during the rotation.
 */
@Tag("gate")
class SecureClusterIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final Authority authority = Authority.named("ca");
    private final IssuedCertificate revoked = SecureMembers.client(authority);
    private final IssuedCertificate revokedMember = SecureMembers.member(authority);
    private SecureMembers members;

    @BeforeEach
    void start() {
        members = new SecureMembers(directory);
        write(SecureMembers.member(authority));
        members.write("ca.crt", text(authority.pem()));
        members.write("revoked.crl", authority.revocationList(revoked, revokedMember));
        members.start();
    }

    @AfterEach
    void close() {
        members.close();
    }

    private void write(IssuedCertificate member) {
        members.write("member.crt", text(member.pem()));
        members.write("member.key", text(member.keyPem()));
    }

    private static byte[] text(String pem) {
        return pem.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void acceptsOnlyValidClientCertificates() throws Exception {
        put(SecureMembers.client(authority));
        Map<String, IssuedCertificate> wrong = new LinkedHashMap<>();
        wrong.put("tls: client didn't provide a certificate", null);
        wrong.put("x509: certificate signed by unknown authority", SecureMembers.client(Authority.named("other")));
        wrong.put(
                "x509: certificate has expired or is not yet valid",
                authority
                        .certificate("root")
                        .hosts(SecureMembers.CLIENT_HOST)
                        .expired()
                        .issue());
        wrong.put("transport: certificate serial " + serial(revoked) + " revoked", revoked);
        wrong.put(
                "certificate is not valid for any of the allowed hosts",
                authority.certificate("root").hosts("other.example").issue());
        wrong.put(
                "x509: certificate specifies an incompatible key usage",
                authority
                        .certificate("root")
                        .hosts(SecureMembers.CLIENT_HOST)
                        .forServers()
                        .issue());
        wrong.forEach(this::awaitRefusedClient);
        put(SecureMembers.client(authority));
        etcdctl();
    }

    private void etcdctl() throws Exception {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        SecureMembers.client(authority).write(directory, "client");
        Etcdctl etcdctl = new Etcdctl(
                Peer.require(), SecureMembers.secure(members.node(0).ports().clientUrl()));
        CommandResult healthy = etcdctl.run(
                "--cacert=" + directory.resolve("ca.crt"),
                "--cert=" + directory.resolve("client.crt"),
                "--key=" + directory.resolve("client.key"),
                "endpoint",
                "health",
                "--cluster");
        assertThat(healthy.expectSuccess().text() + healthy.errors()).contains("is healthy");
        CommandResult refused =
                etcdctl.run("--cacert=" + directory.resolve("ca.crt"), "--command-timeout=2s", "get", "key");
        assertThat(refused.exitCode()).isNotZero();
    }

    @Test
    void acceptsOnlyValidPeerCertificates() {
        int port = members.node(0).ports().peer();
        awaitAccepted(port);
        Map<String, IssuedCertificate> wrong = BadPeers.of(authority, revokedMember, CertificateRequest::forServers);
        wrong.put("tls: client didn't provide a certificate", null);
        wrong.put(
                "does not match any of DNSNames",
                authority
                        .certificate(SecureMembers.PEER_NAME)
                        .hosts("nobody.invalid")
                        .issue());
        wrong.forEach((reason, shown) -> awaitRefusedMember(port, reason, shown));
        awaitAccepted(port);
    }

    @Test
    void rotatesCertificatesAndCaUnderLoad() {
        Authority next = Authority.named("next");
        try (SecureWriters writers =
                new SecureWriters(members, Handshake.grpc(SecureMembers.client(authority), authority, next))) {
            writers.awaitMore();
            members.write("ca.crt", text(authority.pem() + next.pem()));
            members.awaitReloaded(2);
            writers.awaitMore();
            write(SecureMembers.member(next));
            members.awaitReloaded(3);
            writers.awaitMore();
            writers.show(Handshake.grpc(SecureMembers.client(next), next));
            writers.awaitMore();
            members.write("ca.crt", text(next.pem()));
            members.awaitReloaded(4);
            writers.awaitMore();
            assertThat(writers.failures()).isEmpty();
        }
        assertThatThrownBy(() -> put(SecureMembers.client(authority)))
                .extracting(error -> Status.fromThrowable(error).getCode())
                .isEqualTo(Status.Code.UNAVAILABLE);
        for (Node node : members.all()) {
            assertThat(node.isAlive()).isTrue();
        }
    }

    private void put(IssuedCertificate shown) {
        try (ApiClient client = new ApiClient(members.node(0).ports(), TIMEOUT, Handshake.grpc(shown, authority))) {
            PutRequest request = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key"))
                    .setValue(ByteString.copyFromUtf8("value"))
                    .build();
            client.call(EtcdMethods.KV_PUT, request, PutResponse.class);
        }
    }

    /** Retries until the handshake is accepted, because a valid handshake can time out on a busy machine. */
    private void awaitAccepted(int port) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        boolean accepted = false;
        while (!accepted && System.nanoTime() < deadline) {
            accepted = Handshake.isAccepted(port, SecureMembers.member(authority), authority);
        }
        assertThat(accepted).as("a valid peer certificate is accepted").isTrue();
    }

    /**
     * Retries the connection until the member logs its reason for refusing the connection. One attempt may not be
     * enough, because the member does not log that reason if the handshake times out.
     */
    private void awaitRefusedMember(int port, String reason, IssuedCertificate shown) {
        awaitRefusal(
                "refused a peer",
                reason,
                () -> assertThat(Handshake.isAccepted(port, shown, authority))
                        .as(reason)
                        .isFalse());
    }

    /** Retries until the reason is logged, because the node logs at most one rejection per second. */
    private void awaitRefusedClient(String reason, IssuedCertificate shown) {
        awaitRefusal(
                "rejected connection on client endpoint",
                reason,
                () -> assertThatThrownBy(() -> put(shown))
                        .as(reason)
                        .extracting(error -> Status.fromThrowable(error).getCode())
                        .isEqualTo(Status.Code.UNAVAILABLE));
    }

    private void awaitRefusal(String message, String reason, Runnable refusedAttempt) {
        String quoted = reason.replace("\"", "\\\"");
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        boolean told = false;
        while (!told && System.nanoTime() < deadline) {
            refusedAttempt.run();
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            told = members.node(0).log().soFar().stream()
                    .anyMatch(line -> line.contains(message) && line.contains(quoted));
        }
        assertThat(told).as("a refusal in the log: " + reason).isTrue();
    }

    private static String serial(IssuedCertificate issued) {
        return issued.certificate().getSerialNumber().toString(16);
    }
}
