package dev.quoin.tests.security.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.security.certificates.TlsMembers.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code --tls-accept-legacy} on members, {@code config --check} and {@code quoinctl}. */
class LegacyCertificatesIT {
    private static final String FLAG = "--tls-accept-legacy";

    @TempDir
    private Path directory;

    private final ServerProgram quoin = ServerProgram.underTest();

    @Test
    void checkFailsUntilTheFlagIsSet() throws IOException {
        CertificateCase sha1 = CertificateCase.of(directory, Trait.SHA1);
        try (TlsMembers members = new TlsMembers(quoin, directory, 2, sha1, List.of(sha1))) {
            CommandResult check = members.check();
            assertThat(check.errors()).contains("peer certificate", FLAG);
            assertThat(check.exitCode()).isOne();

            members.flag(FLAG, "true").check().expectSuccess();
            members.start();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EXPIRED", "OTHER_HOST"})
    void checkFailsForUnusablePeerCertificateDespiteTheFlag(Trait defect) throws IOException {
        CertificateCase own = CertificateCase.of(directory, defect);
        try (TlsMembers members = new TlsMembers(quoin, directory, 2, own, List.of(own))) {
            CommandResult check = members.check(FLAG);

            assertThat(check.errors()).contains("peer certificate").doesNotContain(FLAG);
            assertThat(check.exitCode()).isOne();
        }
    }

    @Test
    void flagAdmitsOutdatedFormsButNoChainWithoutAuthority() throws IOException {
        CertificateCase own = CertificateCase.of(directory, Trait.HOST_IN_COMMON_NAME);
        try (TlsMembers member = new TlsMembers(quoin, directory, 1, own, List.of(own))) {
            member.flag(FLAG, "true").start();

            // curl does not load a certificate that is signed with SHA-1, so quoinctl presents that one.
            for (Trait form : List.of(Trait.SHA224, Trait.NEGATIVE_SERIAL)) {
                assertThat(member.admits(Port.CLIENT, CertificateCase.of(directory, form)))
                        .as("%s", form)
                        .isTrue();
            }
            for (Trait defect : List.of(Trait.SIGNED_BY_LEAF, Trait.VERSION_1_INTERMEDIATE, Trait.EXPIRED)) {
                assertThat(member.admits(Port.CLIENT, CertificateCase.of(directory, Trait.SHA224, defect)))
                        .as("%s", defect)
                        .isFalse();
            }

            Path quoinctl = quoin.executable().resolveSibling("quoinctl");
            assertThat(member.tool(quoinctl, own, "get", "key")
                            .run("", TlsMembers.TIMEOUT)
                            .errors())
                    .contains("only in the common name", FLAG);
            assertThat(member.tool(quoinctl, CertificateCase.of(directory, Trait.SHA1), FLAG, "get", "key")
                            .run("", TlsMembers.TIMEOUT)
                            .expectSuccess()
                            .errors())
                    .containsOnlyOnce("Warning: accepted an outdated certificate");
        }
    }
}
