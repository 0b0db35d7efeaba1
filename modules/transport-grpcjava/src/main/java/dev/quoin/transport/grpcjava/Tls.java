package dev.quoin.transport.grpcjava;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.auth.TlsVersion;
import dev.quoin.api.transport.TransportException;
import io.grpc.netty.GrpcSslContexts;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;

/** A JDK TLS context that asks the authenticator for the current certificates and key on each handshake. */
final class Tls extends SslContext {
    private static final List<String> TLS_1_3 =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    private final Authenticator authenticator;
    private SslContext context;
    private long version;

    /**
     * Creates the context.
     *
     * @throws TransportException if the TLS material is missing or unusable
     */
    Tls(Authenticator authenticator) {
        this.authenticator = authenticator;
        TlsMaterial material = authenticator
                .tls(Authenticator.Listener.CLIENT)
                .orElseThrow(() -> new TransportException("the URL requires TLS but no certificate is configured"));
        try {
            context = make(material);
        } catch (SSLException e) {
            Throwable reason = e.getCause() == null ? e : e.getCause();
            throw new TransportException(String.valueOf(reason.getMessage()), e);
        }
        version = material.version();
    }

    private synchronized SslContext current() {
        TlsMaterial material = authenticator.tls(Authenticator.Listener.CLIENT).orElse(null);
        if (material != null && material.version() != version) {
            try {
                context = make(material);
                version = material.version();
            } catch (SSLException e) {
                throw new IllegalStateException("the new certificate cannot be used", e);
            }
        }
        return context;
    }

    private static SslContext make(TlsMaterial material) throws SSLException {
        SslContextBuilder builder = SslContextBuilder.forServer(material.own().keyManagers())
                .trustManager(material.clients())
                .clientAuth(wanted(material.certificates()));
        TlsRules rules = material.rules();
        SslContext made = GrpcSslContexts.configure(builder, SslProvider.JDK)
                .protocols(Arrays.stream(TlsVersion.values())
                        .filter(v -> v.compareTo(rules.least()) >= 0 && v.compareTo(rules.most()) <= 0)
                        .map(TlsVersion::protocol)
                        .toList())
                .ciphers(suites(rules), SupportedCipherSuiteFilter.INSTANCE)
                .build();
        if (!rules.cipherSuites().isEmpty() && rules.cipherSuites().stream().noneMatch(made.cipherSuites()::contains)) {
            throw new SSLException(
                    "none of the cipher suites is supported: " + String.join(", ", rules.cipherSuites()));
        }
        return made;
    }

    private static List<String> suites(TlsRules rules) {
        return rules.cipherSuites().isEmpty()
                ? Http2SecurityUtil.CIPHERS
                : Stream.concat(TLS_1_3.stream(), rules.cipherSuites().stream()).toList();
    }

    private static ClientAuth wanted(ClientCertificates wanted) {
        return switch (wanted) {
            case NONE -> ClientAuth.NONE;
            case OPTIONAL -> ClientAuth.OPTIONAL;
            case REQUIRED -> ClientAuth.REQUIRE;
        };
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return current().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // Netty requires it of every context
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator memory) {
        return current().newEngine(memory);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator memory, String host, int port) {
        return current().newEngine(memory, host, port);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current().sessionContext();
    }
}
