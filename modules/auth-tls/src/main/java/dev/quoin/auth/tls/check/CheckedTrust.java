package dev.quoin.auth.tls.check;

import dev.quoin.api.support.EtcdTrust;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.LoggerFactory;

/** Verifies client and peer certificates, first against the trusted CAs and then against the certificate rules. */
public final class CheckedTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager authorities;
    private final CertificateRules rules;

    public CheckedTrust(List<X509Certificate> authorities, CertificateRules rules) {
        this(authorities, rules, false);
    }

    /** Creates a trust manager that accepts outdated forms with a warning, if {@code acceptsLegacy} is set. */
    public CheckedTrust(List<X509Certificate> authorities, CertificateRules rules, boolean acceptsLegacy) {
        this.authorities = acceptsLegacy
                ? EtcdTrust.acceptingLegacy(authorities, LoggerFactory.getLogger(CheckedTrust.class)::warn)
                : new EtcdTrust(authorities);
        this.rules = rules;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authorities.checkClientTrusted(chain, type);
        rules.check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authorities.checkServerTrusted(chain, type);
        rules.check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        authorities.checkClientTrusted(chain, type, socket);
        rules.check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        authorities.checkServerTrusted(chain, type, socket);
        rules.check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        authorities.checkClientTrusted(chain, type, engine);
        rules.check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        authorities.checkServerTrusted(chain, type, engine);
        rules.check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
