package dev.quoin.api.support;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.auth.TlsVersion;
import dev.quoin.api.transport.TransportException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * The server side of TLS for client connections, on the JDK's implementation. Each handshake uses the authenticator's
 * current certificate, CAs, versions, cipher suites and client certificate policy. Thread-safe.
 *
 * <p>After a handshake with a client certificate, the transport must still call {@link Authenticator#admit}.
 */
public final class ServerTls {
    /** Authenticated encryption with forward secrecy. */
    private static final String DEFAULT_SUITES = "TLS_ECDHE_.*_(GCM|POLY1305)_.*";

    /** Resumption skips the trust manager, so an expired client certificate stays usable for this long. */
    private static final int SESSION_SECONDS = 300;

    static {
        // The JDK would otherwise let TLS 1.2 clients renegotiate without limit.
        System.getProperties().putIfAbsent("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    }

    private final Authenticator authenticator;
    private Setup setup;

    /** Each version has its own context, so that no session is resumed across versions. */
    private record Setup(long version, SSLContext context, SSLParameters parameters) {}

    /**
     * Loads the current TLS material.
     *
     * @throws TransportException if the material is missing or unusable
     */
    public ServerTls(Authenticator authenticator) {
        this.authenticator = authenticator;
        setup = load(material(authenticator));
    }

    /** Returns an engine in server mode for one connection. */
    public SSLEngine newEngine() {
        Setup now = current();
        SSLEngine engine = now.context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(now.parameters);
        return engine;
    }

    /** Layers TLS over an accepted socket, without starting the handshake. Closing the result closes that socket. */
    public SSLSocket wrap(Socket accepted) throws IOException {
        Setup now = current();
        SSLSocket socket = (SSLSocket) now.context.getSocketFactory().createSocket(accepted, null, true);
        socket.setSSLParameters(now.parameters);
        return socket;
    }

    /** Returns the client's verified certificates, leaf first, or an empty list if it presented none. */
    public static List<X509Certificate> certificates(SSLSession session) {
        try {
            return Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    private synchronized Setup current() {
        TlsMaterial material = material(authenticator);
        if (material.version() != setup.version) {
            setup = load(material);
        }
        return setup;
    }

    private static TlsMaterial material(Authenticator authenticator) {
        return authenticator
                .tls(Authenticator.Listener.CLIENT)
                .orElseThrow(() -> new TransportException("the URL requires TLS but no certificate is configured"));
    }

    private static Setup load(TlsMaterial material) {
        try {
            KeyManagerFactory keys = material.own().keyManagers();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[] {material.clients()}, null);
            context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
            return new Setup(material.version(), context, parameters(material, context));
        } catch (GeneralSecurityException | IOException e) {
            throw new TransportException("the certificate cannot be used: " + e.getMessage(), e);
        }
    }

    private static SSLParameters parameters(TlsMaterial material, SSLContext context) {
        TlsRules rules = material.rules();
        List<String> chosen = rules.cipherSuites();
        // Only the names of TLS 1.2 suites contain "WITH". TLS 1.3 suites are not configurable.
        String[] suites = Stream.of(context.getSupportedSSLParameters().getCipherSuites())
                .filter(name -> !name.contains("_WITH_")
                        || (chosen.isEmpty() ? name.matches(DEFAULT_SUITES) : chosen.contains(name)))
                .toArray(String[]::new);
        if (!chosen.isEmpty() && Stream.of(suites).noneMatch(chosen::contains)) {
            throw new TransportException("none of the cipher suites is supported: " + String.join(", ", chosen));
        }
        SSLParameters parameters = new SSLParameters(
                suites,
                EnumSet.range(rules.least(), rules.most()).stream()
                        .map(TlsVersion::protocol)
                        .toArray(String[]::new));
        switch (material.certificates()) {
            case NONE -> {}
            case OPTIONAL -> parameters.setWantClientAuth(true);
            case REQUIRED -> parameters.setNeedClientAuth(true);
        }
        return parameters;
    }
}
