package dev.quoin.tests.security.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.security.certificates.TlsMembers.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a reload, {@code config --check} and {@code quoinctl} report why a certificate does not work. */
class UnusableCertificatesIT {
    @TempDir
    private Path directory;

    private final ServerProgram quoin = ServerProgram.underTest();

    /** Only the native library has the second suite, so a trial with Java's TLS would refuse a working renewal. */
    @ParameterizedTest
    @ValueSource(strings = {"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_RSA_WITH_AES_128_GCM_SHA256"})
    void keepsOldCertificateUntilHandshakeSucceeds(String suite) throws IOException {
        CertificateCase rsa = CertificateCase.of(directory, Trait.RSA_KEY);
        try (TlsMembers member = member(rsa)) {
            member.flag("--tls-max-version", "TLS1.2")
                    .flag("--cipher-suites", suite)
                    .start();

            member.renew(CertificateCase.of(directory));
            CommandResult check = member.check();
            assertThat(check.errors()).contains("client port cannot complete a handshake", "--cipher-suites");
            assertThat(check.exitCode()).isOne();
            assertThat(member.get(Port.CLIENT, rsa, "/metrics"))
                    .contains(
                            "quoin_tls_files_faulty{listener=\"client\"} 1",
                            "quoin_tls_reloads_total{listener=\"client\"} 0");

            CertificateCase next = CertificateCase.of(directory, Trait.RSA_ENCIPHERMENT_ONLY);
            member.renew(next);
            assertThat(member.presents(Port.CLIENT, rsa, next)).isTrue();
        }
    }

    @Test
    void keepsOldCertificateIfClientsWouldRejectTheNewOne() throws IOException {
        CertificateCase working = CertificateCase.of(directory, Trait.ROOT_BEFORE_INTERMEDIATE);
        try (TlsMembers member = member(working)) {
            member.start();
            for (Trait defect : List.of(
                    Trait.MISSING_INTERMEDIATE, Trait.OTHER_HOST, Trait.CLIENT_ONLY, Trait.HOST_IN_COMMON_NAME)) {
                member.renew(CertificateCase.of(directory, defect));
                assertThat(member.presents(Port.CLIENT, working, working))
                        .as("%s", defect)
                        .isTrue();
            }
            CertificateCase serverOnly = CertificateCase.of(directory, Trait.SERVER_ONLY);
            member.renew(serverOnly);
            assertThat(member.presents(Port.CLIENT, working, serverOnly)).isTrue();
        }
    }

    @Test
    void checkNamesProblemAndRemedy() throws Exception {
        CertificateCase noSubject = CertificateCase.of(directory);
        String pem = noSubject.pem().toString();
        // Bouncy Castle does not issue such a certificate.
        new Command(List.of(
                        "openssl", "req", "-x509", "-newkey", "rsa", "-nodes", "-subj", "/", "-keyout", pem, "-out",
                        pem))
                .run("", TlsMembers.TIMEOUT)
                .expectSuccess();
        try (TlsMembers member = member(noSubject)) {
            assertThat(member.check().errors()).contains("--cert-file", "with a subject");
        }
        try (TlsMembers member = member(CertificateCase.of(directory, Trait.UNKNOWN_CA))) {
            assertThat(member.check().expectSuccess().errors())
                    .contains("warning", "unknown authority", "--peer-trusted-ca-file");
        }
    }

    @Test
    void quoinctlPrintsHandshakeError() throws IOException {
        try (TlsMembers member = member(CertificateCase.of(directory))) {
            member.start();
            Command get = member.tool(
                    quoin.executable().resolveSibling("quoinctl"),
                    CertificateCase.of(directory, Trait.UNKNOWN_CA),
                    "get",
                    "key");
            assertThat(get.run("", TlsMembers.TIMEOUT).errors())
                    .containsOnlyOnce("certificate signed by unknown authority")
                    .doesNotContain("did not respond");
        }
    }

    private TlsMembers member(CertificateCase own) throws IOException {
        return new TlsMembers(quoin, directory, 1, own, List.of(own));
    }
}
