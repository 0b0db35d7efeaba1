package dev.quoin.auth.tls.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.host.SimHost;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the check of remote addresses against the hosts in a certificate. */
final class OriginsTest {
    @TempDir
    private Path directory;

    private final Authority authority = Authority.named("ca");
    private final SimHost host = SimHost.alone(1);
    private final RemoteAddressCheck origins = new RemoteAddressCheck(host);

    private Optional<String> asked(String... hosts) {
        return asked(origins, hosts);
    }

    private Optional<String> asked(RemoteAddressCheck of, String... hosts) {
        CompletableFuture<Optional<String>> answer = of.check(
                        authority.certificate("m").hosts(hosts).issue().certificate(),
                        InetAddress.ofLiteral("127.0.0.1"))
                .toCompletableFuture();
        host.simulation().runUntilIdle();
        return answer.getNow(null);
    }

    @Test
    void acceptsCertificateWithoutHostsFromAnyAddress() {
        assertThat(asked()).isEmpty();
    }

    @Test
    void acceptsMatchingAddressOrNameThatResolvesToIt() {
        assertThat(asked("192.0.2.1", "127.0.0.1")).isEmpty();
        assertThat(asked("192.0.2.1", "localhost")).isEmpty();
        assertThat(asked("nobody.invalid", "localhost")).isEmpty();
    }

    @Test
    void rejectsOtherHostsWithGoErrorMessages() {
        assertThat(asked("192.0.2.1", "::1"))
                .contains("x509: certificate is valid for 192.0.2.1, 0:0:0:0:0:0:0:1, not 127.0.0.1");
        assertThat(asked("nobody.invalid", "*.else.invalid").orElseThrow())
                .startsWith("tls: \"127.0.0.1\" does not match any of DNSNames [\"nobody.invalid\" \"*.else.invalid\"]"
                        + " (DNS lookup failed: nobody.invalid");
    }

    /** A pod that belongs to two Kubernetes services has two names, which DNS returns in varying order. */
    @Test
    void acceptsAnyReverseDnsName() throws Exception {
        try (NameServer names = new NameServer("one.other.test", "m1.Cluster.test", "three.test")) {
            RemoteAddressCheck asking =
                    new RemoteAddressCheck(host, new AddressNames(directory.resolve("none"), names.url()));
            assertThat(asked(asking, "*.cluster.test")).isEmpty();
            assertThat(asked(asking, "three.test")).isEmpty();
            assertThat(names.lastQueriedName()).isEqualTo("1.0.0.127.in-addr.arpa.");
            assertThat(asked(asking, "*.else.test"))
                    .contains("tls: \"127.0.0.1\" does not match any of DNSNames [\"*.else.test\"]");
        }
        assertThat(AddressNames.reversed(InetAddress.ofLiteral("2001:db8::567:89ab")))
                .isEqualTo("b.a.9.8.7.6.5.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.8.b.d.0.1.0.0.2.ip6.arpa.");
    }

    @Test
    void acceptsAnyNameFromHostsFile() throws Exception {
        Path hosts = Files.writeString(
                directory.resolve("hosts"), "::1 six.test\n127.0.0.1 other.test m1.cluster.test # m2.else.test\n");
        RemoteAddressCheck asking = new RemoteAddressCheck(host, new AddressNames(hosts, "dns://127.0.0.1:1"));
        assertThat(asked(asking, "*.cluster.test")).isEmpty();
        assertThat(asked(asking, "*.else.test")).isPresent();
    }

    /** The simulation does not run the lookup thread here, as if it were waiting for a silent name server. */
    @Test
    void hostsFileDoesNotWaitForDnsLookups() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "# comment\n\n192.0.2.1\tnode.invalid\n");
        RemoteAddressCheck asking = new RemoteAddressCheck(host, new AddressNames(hosts, "dns://127.0.0.1:1"));
        var certificate = authority
                .certificate("m")
                .hosts("service.invalid", "node.invalid")
                .issue()
                .certificate();

        assertThat(asking.check(certificate, InetAddress.ofLiteral("192.0.2.2")).toCompletableFuture())
                .isNotDone();
        assertThat(asking.check(certificate, InetAddress.ofLiteral("192.0.2.1")).toCompletableFuture())
                .isCompletedWithValue(Optional.empty());
    }

    @Test
    void rejectsLookupsIfQueueIsFull() {
        var certificate = authority.certificate("m").hosts("m.invalid").issue().certificate();
        CompletableFuture<Optional<String>> last = new CompletableFuture<>();
        for (int i = 0; i < 1_000; i++) {
            last = origins.check(certificate, InetAddress.ofLiteral("127.0.0.1"))
                    .toCompletableFuture();
        }
        assertThat(last.getNow(Optional.empty())).contains("too many pending DNS lookups");
    }
}
