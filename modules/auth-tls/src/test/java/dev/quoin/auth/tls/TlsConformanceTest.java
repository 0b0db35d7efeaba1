package dev.quoin.auth.tls;

import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.api.auth.Credentials;
import dev.quoin.testkit.auth.AuthProviderConformance;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the conformance tests with certificates required from both clients and peers. */
final class TlsConformanceTest extends AuthProviderConformance {
    private final Authority authority = Authority.named("ca");
    private final IssuedCertificate server =
            authority.certificate("server").hosts("127.0.0.1").issue();

    private final byte[] revoked = authority.revocationList();

    @Override
    public AuthProvider provider() {
        return new TlsAuthProvider();
    }

    @Override
    public Map<String, String> configuration(Path directory) throws IOException {
        server.write(directory, "server");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        Files.write(directory.resolve("revoked.crl"), revoked);
        return Map.of(
                "cert-file", directory + "/server.crt",
                "key-file", directory + "/server.key",
                "trusted-ca-file", directory + "/ca.crt",
                "client-cert-auth", "true",
                "client-crl-file", directory + "/revoked.crl",
                "peer-cert-file", directory + "/server.crt",
                "peer-key-file", directory + "/server.key",
                "peer-trusted-ca-file", directory + "/ca.crt",
                "peer-client-cert-auth", "true");
    }

    private Credentials shown(Listener listener, String commonName) {
        return new Credentials(
                listener, List.of(authority.certificate(commonName).issue().certificate()), null);
    }

    @Override
    public Map<Credentials, String> known(Path directory) {
        return Map.of(shown(Listener.CLIENT, "alice"), "alice", shown(Listener.METRICS, "b\\, c"), "b, c");
    }

    @Override
    public List<Credentials> strangers(Path directory) {
        return List.of(shown(Listener.CLIENT, ""), shown(Listener.PEER, "alice"));
    }

    @Override
    public Optional<FileChange> renewal(Path directory) {
        return Optional.of(() ->
                authority.certificate("renewed").hosts("127.0.0.1").issue().write(directory, "server"));
    }

    @Override
    public List<FileChange> damages(Path directory) {
        return List.of(
                () -> Files.writeString(directory.resolve("server.key"), ""),
                () -> Files.writeString(
                        directory.resolve("server.key"),
                        authority.certificate("other").issue().keyPem()),
                () -> Files.writeString(
                        directory.resolve("ca.crt"), authority.pem().substring(0, 100)),
                () -> Files.delete(directory.resolve("server.crt")),
                () -> authority.certificate("late").expired().issue().write(directory, "server"),
                () -> Files.writeString(directory.resolve("ca.crt"), authority.pem()),
                () -> server.write(directory, "server"),
                () -> Files.write(directory.resolve("revoked.crl"), new byte[] {1, 2, 3}),
                () -> Files.write(directory.resolve("revoked.crl"), revoked));
    }

    @Override
    public Map<Map<String, String>, String> mistakes(Path directory) throws IOException {
        Map<String, String> good = configuration(directory);
        authority.certificate("other").issue().write(directory, "other");
        Files.writeString(directory.resolve("text"), "not a certificate\n");
        Map<Map<String, String>, String> mistakes = new LinkedHashMap<>();
        mistakes.put(
                with(good, "cert-file", directory + "/none.crt"), directory + "/none.crt (--cert-file): no such file");
        mistakes.put(with(good, "cert-file", directory.toString()), directory + " (--cert-file): is a directory");
        mistakes.put(
                with(good, "cert-file", directory + "/text"),
                directory + "/text (--cert-file): tls: failed to find any PEM");
        mistakes.put(
                with(good, "cert-file", directory + "/server.key"),
                "/server.key (--cert-file): tls: failed to find \"CERTIFICATE\" PEM block");
        mistakes.put(
                with(good, "key-file", directory + "/other.key"),
                "/other.key (--key-file): tls: private key does not match public key");
        mistakes.put(
                with(good, "key-file", directory + "/ca.crt"), "/ca.crt (--key-file): tls: failed to find PEM block");
        for (String kind : List.of("Ed448", "DSA")) {
            other(kind).write(directory, kind);
            Map<String, String> unusable = with(good, "cert-file", directory + "/" + kind + ".crt");
            mistakes.put(
                    with(unusable, "key-file", directory + "/" + kind + ".key"),
                    kind + ".crt (--cert-file): tls: unsupported key type: " + kind);
        }
        mistakes.put(with(good, "peer-key-file", ""), "KeyFile and CertFile must both be present");
        mistakes.put(with(good, "peer-client-key-file", "x"), "must both be present or both absent");
        mistakes.put(
                with(good, "client-crl-file", directory + "/text"),
                "/text (--client-crl-file): x509: malformed certificate revocation list");
        mistakes.put(
                with(good, "cipher-suites", "TLS_RSA_WITH_AES_128_GCM_SHA256,ROT13"),
                "unexpected TLS cipher suite \"ROT13\"");
        mistakes.put(with(good, "tls-min-version", "TLS1.1"), "unexpected TLS version \"TLS1.1\"");
        Map<String, String> wrongOrder = with(good, "tls-min-version", "TLS1.3");
        mistakes.put(
                with(wrongOrder, "tls-max-version", "TLS1.2"),
                "min version (TLS1.3) is greater than max version (TLS1.2)");
        mistakes.put(
                with(wrongOrder, "cipher-suites", "TLS_RSA_WITH_AES_128_GCM_SHA256"),
                "cipher suites cannot be configured when only TLS1.3 is enabled");
        Map<String, String> names = with(good, "peer-cert-allowed-cn", "a,b");
        mistakes.put(with(names, "peer-cert-allowed-hostname", "c"), "mutually exclusive (cns=[\"a\" \"b\"]");
        mistakes.put(Map.of("auto-tls", "true", "self-signed-cert-validity", "0"), "it should be greater than 0");
        return mistakes;
    }

    private IssuedCertificate other(String kind) {
        try {
            return authority
                    .certificate("other")
                    .with(KeyPairGenerator.getInstance(kind).generateKeyPair())
                    .issue();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static Map<String, String> with(Map<String, String> good, String key, String value) {
        Map<String, String> changed = new HashMap<>(good);
        changed.put(key, value);
        return changed;
    }
}
