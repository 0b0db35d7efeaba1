package dev.quoin.ctl.client;

import dev.quoin.api.support.HostNameTrust;
import dev.quoin.ctl.text.Reason;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;

/** Builds the TLS context for gRPC connections to members. */
final class Tls {
    private Tls() {}

    static SslContext context(TlsConfig config) throws TlsException {
        try {
            SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK);
            identity(config, builder);
            return builder.trustManager(trust(config)).build();
        } catch (IOException | GeneralSecurityException e) {
            throw new TlsException("tls: " + Reason.of(e));
        }
    }

    private static void identity(TlsConfig config, SslContextBuilder builder)
            throws TlsException, IOException, GeneralSecurityException {
        if (config.certFile().isEmpty() && config.keyFile().isEmpty()) {
            return;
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
        builder.keyManager(keys(key, chain));
    }

    /**
     * Returns key managers that present one certificate. The key store never leaves memory and has no password, so it
     * derives its key in 1 iteration. The default of 10,000 would cost CPU time for each connection and protect
     * nothing.
     */
    static KeyManagerFactory keys(PrivateKey key, List<X509Certificate> chain)
            throws IOException, GeneralSecurityException {
        char[] noPassword = new char[0];
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try {
            store.setEntry(
                    "client",
                    new KeyStore.PrivateKeyEntry(key, chain.toArray(X509Certificate[]::new)),
                    new KeyStore.PasswordProtection(
                            noPassword, "PBEWithHmacSHA256AndAES_256", new PBEParameterSpec(new byte[16], 1)));
        } catch (IllegalArgumentException mismatch) {
            throw new KeyStoreException(mismatch.getMessage(), mismatch);
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, noPassword);
        return factory;
    }

    static TrustManager trust(TlsConfig config) throws TlsException, IOException, GeneralSecurityException {
        if (config.skipVerify()) {
            return new InsecureTrustManager();
        }
        if (config.caFile().isEmpty()) {
            return HostNameTrust.of(null);
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        int number = 0;
        for (X509Certificate certificate : Pem.certificates(config.caFile())) {
            store.setCertificateEntry("ca" + number++, certificate);
        }
        return HostNameTrust.of(store);
    }
}
