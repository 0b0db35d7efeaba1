package dev.quoin.auth.tls.check;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A trust manager that checks the extended key usage of a whole certificate chain. The JDK checks that usage only on
 * the leaf certificate. A chain is accepted only if it leads to a trusted CA and every certificate permits the required
 * usage.
 */
public final class Authorities extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager lenient;
    private final @Nullable X509ExtendedTrustManager forClients;
    private final @Nullable X509ExtendedTrustManager forServers;

    /**
     * Creates a strict trust manager.
     *
     * @param lenient the JDK's trust manager for the same CAs. It supplies the error if a chain is rejected for a
     *     reason other than its key usage.
     */
    public Authorities(X509ExtendedTrustManager lenient) {
        this.lenient = lenient;
        forClients = strict(Purpose.CLIENT);
        forServers = strict(Purpose.SERVER);
    }

    /** Returns a trust manager for the purpose, or null if no CA permits that purpose. */
    private @Nullable X509ExtendedTrustManager strict(Purpose purpose) {
        Set<TrustAnchor> anchors = Arrays.stream(lenient.getAcceptedIssuers())
                .filter(purpose::isAllowedBy)
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toSet());
        if (anchors.isEmpty()) {
            return null;
        }
        try {
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
            parameters.setRevocationEnabled(false);
            parameters.addCertPathChecker(purpose);
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(new CertPathTrustManagerParameters(parameters));
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot validate certificates", e);
        }
    }

    /** A check to run on a trust manager. */
    @FunctionalInterface
    private interface TrustCheck {
        void runOn(X509ExtendedTrustManager judge) throws CertificateException;
    }

    private void judge(
            @Nullable X509ExtendedTrustManager strict, Purpose purpose, X509Certificate[] chain, TrustCheck trustCheck)
            throws CertificateException {
        if (strict != null) {
            try {
                trustCheck.runOn(strict);
                return;
            } catch (CertificateException e) {
                // Continue below to find out why the chain was rejected. If the lenient check also throws, the reason
                // is something other than the key usage.
            }
        }
        trustCheck.runOn(lenient);
        X509Certificate culprit = Arrays.stream(chain)
                .filter(certificate -> !purpose.isAllowedBy(certificate))
                .findFirst()
                .orElse(chain[chain.length - 1]);
        throw new CertificateException(Purpose.refusal(culprit));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        judge(forClients, Purpose.CLIENT, chain, judge -> judge.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        judge(forServers, Purpose.SERVER, chain, judge -> judge.checkServerTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        judge(forClients, Purpose.CLIENT, chain, judge -> judge.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        judge(forServers, Purpose.SERVER, chain, judge -> judge.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        judge(forClients, Purpose.CLIENT, chain, judge -> judge.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        judge(forServers, Purpose.SERVER, chain, judge -> judge.checkServerTrusted(chain, type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return lenient.getAcceptedIssuers();
    }
}
