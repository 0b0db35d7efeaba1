package dev.quoin.auth.tls.material;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.auth.tls.TlsAuthProvider;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests that TLS files are reloaded after the kinds of changes that operators and Kubernetes make. */
final class MaterialSourceTest {
    @TempDir
    private Path directory;

    private final SimHost host = SimHost.alone(1);
    private final Authority authority = Authority.named("ca");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private Authenticator opened;

    @BeforeEach
    void listen() {
        host.skewWallClock(System.currentTimeMillis() - host.clock().wallMillis());
        lines.start();
        ((Logger) LoggerFactory.getLogger(MaterialSource.class)).addAppender(lines);
        ((Logger) LoggerFactory.getLogger(MaterialSource.class)).setLevel(Level.INFO);
    }

    @AfterEach
    void close() {
        ((Logger) LoggerFactory.getLogger(MaterialSource.class)).detachAppender(lines);
        opened.close();
    }

    private void open(Path files) {
        TlsAuthProvider provider = new TlsAuthProvider();
        Map<String, String> configuration = Map.of(
                "cert-file", files.resolve("tls.crt").toString(),
                "key-file", files.resolve("tls.key").toString(),
                "trusted-ca-file", files.resolve("ca.crt").toString());
        opened = provider.open(
                provider.configSpec().read(configuration), new AuthContext(host, directory, List.of(), List.of()));
    }

    private void write(Path files, IssuedCertificate issued, String authorities) throws IOException {
        Files.createDirectories(files);
        issued.write(files, "tls");
        Files.writeString(files.resolve("ca.crt"), authorities);
    }

    private IssuedCertificate shown() {
        var own = opened.tls(Listener.CLIENT).orElseThrow().own();
        return new IssuedCertificate(own.chain().getFirst(), own.key());
    }

    @Test
    void reloadsKubernetesSecretAfterSymlinkSwap() throws IOException {
        IssuedCertificate first = authority.certificate("a").issue();
        IssuedCertificate second = authority.certificate("b").issue();
        write(directory.resolve("..v1"), first, authority.pem());
        write(directory.resolve("..v2"), second, authority.pem());
        Path data = Files.createSymbolicLink(directory.resolve("..data"), Path.of("..v1"));
        for (String name : List.of("tls.crt", "tls.key", "ca.crt")) {
            Files.createSymbolicLink(directory.resolve(name), Path.of("..data", name));
        }
        open(directory);
        assertThat(shown()).isEqualTo(first);
        Path fresh = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of("..v2"));
        Files.move(fresh, data, StandardCopyOption.ATOMIC_MOVE);
        host.simulation().runFor(Duration.ofSeconds(2));
        assertThat(shown()).isEqualTo(second);
    }

    @Test
    @Tag("full")
    void logsReloadFailureAndRecoveryOnce() throws IOException {
        IssuedCertificate first = authority.certificate("a").issue();
        write(directory, first, authority.pem());
        open(directory);
        authority.certificate("late").expired().issue().write(directory, "tls");
        host.simulation().runFor(Duration.ofMinutes(10));
        assertThat(shown()).isEqualTo(first);
        assertThat(lines.list)
                .extracting(ILoggingEvent::getMessage)
                .containsExactly("cannot load changed TLS files; the previous certificates stay in use");
        write(directory, first, authority.pem());
        host.simulation().runFor(Duration.ofMinutes(10));
        assertThat(lines.list).hasSize(2);
        assertThat(opened.tls(Listener.CLIENT).orElseThrow().version()).isEqualTo(1);
    }

    @Test
    void removesCaWhileRenewalIsRefused() throws IOException {
        IssuedCertificate first = authority.certificate("a").issue();
        write(directory, first, authority.pem() + Authority.named("removed").pem());
        open(directory);
        write(directory, authority.certificate("late").expired().issue(), authority.pem());
        host.simulation().runFor(Duration.ofSeconds(5));
        var material = opened.tls(Listener.CLIENT).orElseThrow();
        assertThat(shown()).isEqualTo(first);
        assertThat(material.clients().getAcceptedIssuers()).containsExactly(authority.certificate());
        assertThat(material.version()).isEqualTo(2);
    }

    @Test
    void removesCaWhileKeyIsMissing() throws IOException {
        IssuedCertificate first = authority.certificate("a").issue();
        write(directory, first, authority.pem() + Authority.named("removed").pem());
        open(directory);
        write(directory, first, authority.pem());
        Files.delete(directory.resolve("tls.key"));
        host.simulation().runFor(Duration.ofSeconds(5));
        assertThat(opened.tls(Listener.CLIENT).orElseThrow().clients().getAcceptedIssuers())
                .containsExactly(authority.certificate());
    }

    @Test
    void keepsCasIfNewOnesFailTheHandshake() throws IOException {
        IssuedCertificate first = authority.certificate("a").issue();
        write(directory, first, authority.pem());
        open(directory);
        opened.checkReloadsWith((_, _) -> {
            throw new SSLException("no cipher suite");
        });
        write(directory, first, authority.pem() + Authority.named("added").pem());
        host.simulation().runFor(Duration.ofSeconds(5));
        assertThat(opened.tls(Listener.CLIENT).orElseThrow().version()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-400, 1})
    void startsWithoutValidCaAndAdmitsNobodyUntilFileIsReplaced(int days) throws Exception {
        Authority invalid = Authority.validFrom("invalid", Instant.now().plus(Duration.ofDays(days)));
        write(directory, invalid.certificate("a").issue(), invalid.pem());
        open(directory);

        var material = opened.tls(Listener.CLIENT).orElseThrow();
        X509Certificate[] chain = {invalid.certificate("b").issue().certificate()};
        assertThat(material.clients().getAcceptedIssuers()).containsExactly(invalid.certificate());
        assertThat(material.servers().getAcceptedIssuers()).containsExactly(invalid.certificate());
        assertThatThrownBy(() -> material.clients().checkClientTrusted(chain, "EC"))
                .hasMessageContaining("has expired or is not yet valid");
        assertThatThrownBy(() -> material.servers().checkServerTrusted(chain, "EC"))
                .hasMessageContaining("has expired or is not yet valid");
        assertThat(lines.list).anyMatch(line -> line.getMessage().startsWith("no CA certificate is valid"));

        write(directory, authority.certificate("a").issue(), authority.pem());
        host.simulation().runFor(Duration.ofSeconds(5));
        write(directory, shown(), invalid.pem());
        host.simulation().runFor(Duration.ofSeconds(5));
        assertThat(opened.tls(Listener.CLIENT).orElseThrow().clients().getAcceptedIssuers())
                .containsExactly(authority.certificate());
    }

    @Test
    void reevaluatesCaValidityWithoutFileChange() throws Exception {
        Authority later = Authority.named("later");
        write(
                directory,
                authority.certificate("a").issue(),
                authority.pem() + later.pem() + Authority.expired("old").pem());
        open(directory);
        assertThat(opened.tls(Listener.CLIENT).orElseThrow().clients().getAcceptedIssuers())
                .containsExactlyInAnyOrder(authority.certificate(), later.certificate());
        host.skewWallClock(Duration.ofDays(-2).toMillis());
        host.simulation().runFor(Duration.ofSeconds(5));
        var material = opened.tls(Listener.CLIENT).orElseThrow();
        assertThat(material.clients().getAcceptedIssuers()).hasSize(1);
        assertThat(material.version()).isEqualTo(2);
    }
}
