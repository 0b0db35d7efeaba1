package dev.quoin.ctl.client;

import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.Trust;
import dev.quoin.api.support.EtcdTrust;
import dev.quoin.ctl.text.Reason;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Builds the TLS context for gRPC connections to members. */
final class Tls {
    private Tls() {}

    static SslContext context(TlsConfig config) throws TlsException {
        try {
            SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK);
            return builder.keyManager(keys(config)).trustManager(trust(config)).build();
        } catch (IOException e) {
            throw new TlsException("tls: " + Reason.of(e));
        }
    }

    /** Returns the key managers for the client certificate, or null if none is configured. */
    static @Nullable KeyManagerFactory keys(TlsConfig config) throws TlsException, IOException {
        if (config.certFile().isEmpty() && config.keyFile().isEmpty()) {
            return null;
        }
        if (config.certFile().isEmpty() || config.keyFile().isEmpty()) {
            throw new TlsException("KeyFile and CertFile must both be present[key: " + config.keyFile() + ", cert: "
                    + config.certFile() + "]");
        }
        List<X509Certificate> chain = Pem.certificates(config.certFile());
        if (chain.isEmpty()) {
            throw new TlsException("tls: failed to find any PEM data in certificate input");
        }
        PrivateKey key = Pem.privateKey(config.keyFile());
        if (!key.getAlgorithm().equals(chain.getFirst().getPublicKey().getAlgorithm())) {
            throw new TlsException("tls: private key type does not match public key type");
        }
        return new CertifiedKey(chain, key).keyManagers();
    }

    static TrustManager trust(TlsConfig config) throws TlsException {
        if (config.skipVerify()) {
            return new InsecureTrustManager();
        }
        List<X509Certificate> authorities = config.caFile().isEmpty()
                ? List.of(Trust.system().getAcceptedIssuers())
                : Pem.certificates(config.caFile());
        return config.acceptsLegacy()
                ? EtcdTrust.acceptingLegacy(authorities, warning -> System.err.println("Warning: " + warning))
                : new EtcdTrust(authorities);
    }
}
