package dev.quoin.auth.tls.check;

import dev.quoin.api.support.HostNameTrust;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies client and peer certificates, first against the trusted CAs and then against the certificate rules. */
public final class CheckedTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager authorities;
    private final CertificateRules rules;

    public CheckedTrust(X509ExtendedTrustManager authorities, CertificateRules rules) {
        this.authorities = new HostNameTrust(authorities);
        this.rules = rules;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        judge(chain, () -> authorities.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        judge(chain, () -> authorities.checkServerTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        judge(chain, () -> authorities.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        judge(chain, () -> authorities.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        judge(chain, () -> authorities.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        judge(chain, () -> authorities.checkServerTrusted(chain, type, engine));
    }

    private void judge(X509Certificate[] chain, ChainValidation authority) throws CertificateException {
        try {
            authority.speak();
        } catch (CertificateException e) {
            throw GoErrorMessages.of(e, chain);
        }
        rules.check(chain);
    }

    /** A chain validation, which throws if the chain is not trusted. */
    @FunctionalInterface
    private interface ChainValidation {
        void speak() throws CertificateException;
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
